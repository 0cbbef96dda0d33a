using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>Ax = b. Equations may repeat each other, but not contradict.</summary>
/// <param name="File">A table of the rows of A, with b as its last column.</param>
[Choice("equality", "linear equations Ax = b")]
internal sealed record Equality(
    [Key("a table with a row per equation: the factors of the coefficients, then b. With a header, features that it does not name have "
        + "the factor 0", Name = "equality", Scope = KeyScope.Member)]
    string File) : ConvexSet
{
    private const double Rounding = 1e-10;

    /// <summary>Makes the equations orthonormal, by Gram and Schmidt's steps taken twice.</summary>
    public override IProximal On(Coefficients coefficients)
    {
        List<(double[] A, double B)> basis = [];
        foreach (NumberRow row in coefficients.Read(File))
        {
            double[] a = Factors(row, coefficients);
            double b = row.Values[^1], length = Vectors.Norm(a);
            foreach ((double[] q, double level) in basis.Concat(basis))
            {
                double along = Vectors.Dot(q, a);
                Vectors.Add(-along, q, a);
                b -= along * level;
            }
            double rest = Vectors.Norm(a);
            if (rest > Rounding * length) basis.Add(([.. a.Select(factor => factor / rest)], b / rest));
            else if (Math.Abs(b) > Rounding * length * basis.Sum(plane => Math.Abs(plane.B))) throw InputException.At(row.Place, "an equation that leaves no solution", "equations that can all hold");
        }
        return new Planes([.. basis]);
    }

    private static double[] Factors(NumberRow row, Coefficients coefficients)
    {
        double[] a = new double[Padding.Of(coefficients.Count)];
        if (row.Names is not { } names)
        {
            if (row.Values.Length != coefficients.Count + 1) throw InputException.At(row.Place, $"{row.Values.Length} numbers", $"{coefficients.Count + 1}: a factor for each coefficient, without the intercept, and b");
            row.Values.AsSpan(..^1).CopyTo(a);
            return a;
        }
        string[] features = [.. coefficients.Features];
        if (coefficients.Outputs > 1) throw InputException.At(row.Place, "named columns", $"no header, and {features.Length} factors for each of {coefficients.Outputs} outputs in turn");
        if (features.Contains(names[^1])) throw InputException.At(row.Place, $"the feature '{names[^1]}' as the last column", "the right-hand side, under another name");
        foreach ((int k, string name) in names.SkipLast(1).Index())
            a[Array.IndexOf(features, name) is >= 0 and var at ? at : throw InputException.At(row.Place, $"column '{name}'", $"one of {WordList.Of(features)}{Nearest.Hint(name, features)}")] += row.Values[k];
        return a;
    }

    private sealed class Planes((double[] A, double B)[] orthonormal) : IProximal
    {
        public void Prox(Span<double> x, double t)
        {
            foreach ((double[] a, double b) in orthonormal) Vectors.Add(b - Vectors.Dot(a, x), a, x);
        }
    }
}
