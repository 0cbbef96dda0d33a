using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>r(x) = c Σ |x_G|₂ over disjoint groups G of features, with all outputs together (Yuan and Lin, 2006). Sizes of groups are not weighted.</summary>
/// <param name="Weight">c.</param>
/// <param name="Groups">Columns or features by the name of their group. Every other column, or gate, is a group of its own.</param>
[Choice("group", "the group lasso: sets whole columns, gates or named groups to zero")]
internal sealed record GroupLasso(
    [Key("c in c Σ|x_G|₂", Name = "group", Least = 0)] double Weight,
    [Key("columns that stay or go together, as { size: [radius, area_*] }; any other column with its categories, or gate, is one group")] IReadOnlyDictionary<string, IReadOnlyList<string>>? Groups = null) : Regulariser
{
    /// <inheritdoc/>
    public override IProximal On(Coefficients coefficients)
    {
        (IReadOnlyList<string> features, IReadOnlyList<string> sources, int p) = (coefficients.Features, coefficients.Sources, coefficients.Features.Count);
        string?[] named = new string?[p];
        foreach ((string group, string pattern) in Groups?.SelectMany(each => each.Value.Select(pattern => (each.Key, pattern))) ?? [])
            foreach (int k in coefficients.Find(pattern, $"groups.{group}"))
                if ((named[k] ??= group) != group) throw InputException.At($"{coefficients.Place}.groups.{group}", $"{features[k]}, which is in {named[k]} too", "each feature in one group");
        return new Norms(Weight, [.. Enumerable.Range(0, coefficients.Count).GroupBy(k => (named[k % p] is null, named[k % p] ?? sources[k % p])).Select(group => group.ToArray())]);
    }

    private sealed class Norms(double c, int[][] groups) : IProximal
    {
        public void Prox(Span<double> x, double t)
        {
            foreach (int[] group in groups)
            {
                double norm = Norm(x, group), kept = 1 - t * c / norm;
                foreach (int k in group) x[k] = norm <= t * c ? 0 : kept * x[k];
            }
        }

        public double Value(ReadOnlySpan<double> x)
        {
            double sum = 0;
            foreach (int[] group in groups) sum += Norm(x, group);
            return c * sum;
        }

        private static double Norm(ReadOnlySpan<double> x, int[] group)
        {
            double square = 0;
            foreach (int k in group) square += x[k] * x[k];
            return Math.Sqrt(square);
        }
    }
}
