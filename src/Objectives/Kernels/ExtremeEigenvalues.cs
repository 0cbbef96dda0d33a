using Gossip.Core;
using Gossip.Core.Kernels;

namespace Gossip.Objectives.Kernels;

/// <summary>Extreme eigenvalues, of AᵀA and others, by Lanczos' method.</summary>
internal static class ExtremeEigenvalues
{
    /// <summary>Up to this size as many steps are made as there are eigenvalues, which gives them to rounding.</summary>
    private const int Exact = 1000;

    private const int Steps = 300;

    /// <summary>Up to this size, all steps cost less than asking whether they are needed.</summary>
    private const int Small = 100;

    /// <summary>A greatest value that so many steps have not raised is the eigenvalue.</summary>
    private const int Idle = 16;

    /// <summary>
    /// Least and greatest eigenvalue of AᵀA, d × d; the least is 0 where A has no full column rank. Where both sides of
    /// A exceed 1000 they are bounds, from below and above, whose distance to Lanczos' values is the expected error
    /// for a random start in the worst case, 0.103 (ln(n(k − 1)⁴)/(k − 1))² of the spectrum's width after k steps
    /// (Kuczyński and Woźniakowski, 1992).
    /// </summary>
    public static (double Least, double Greatest) OfGram(AlignedMatrix a)
    {
        bool wide = a.Columns > a.Rows;
        return Math.Min(a.Rows, a.Columns) <= Exact
            ? Exactly(wide ? Gram.OfRows(a) : Gram.OfColumns(a), wide)
            : Bounds(a.Columns, ByRows(a), wide);
    }

    /// <summary>The same from AᵀA itself, where A has no more columns than rows.</summary>
    public static (double Least, double Greatest) OfProducts(AlignedMatrix gram) =>
        gram.Rows <= Exact ? Exactly(gram, wide: false) : Bounds(gram.Rows, ByMatrix(gram), wide: false);

    /// <summary>The greatest alone. In large tables it often stands out, as in images, and a few steps find it to rounding.</summary>
    public static double GreatestOfGram(AlignedMatrix a)
    {
        int size = Math.Min(a.Rows, a.Columns);
        if (size is <= Small or > Exact) return OfGram(a).Greatest;
        if (size > Steps)
        {
            double rough = After(a.Columns, 10, ByRows(a)).Greatest, fine = After(a.Columns, 14, ByRows(a)).Greatest;
            if (fine - rough <= 1e-12 * fine) return fine;
        }
        AlignedMatrix gram = a.Columns > a.Rows ? Gram.OfRows(a) : Gram.OfColumns(a);
        return Math.Max(0, After(size, size, ByMatrix(gram), needsLeast: false).Greatest);
    }

    /// <summary>The greatest eigenvalue of a symmetric matrix of the given size that is known by its products.</summary>
    public static double Greatest(int size, LinearMap product) => After(size, Math.Min(size, Steps), product).Greatest;

    /// <summary>
    /// The greatest eigenvalue of a positive semidefinite matrix, up to 1 % too large. It keeps only three vectors, and ends when a step
    /// hardly raises the value. Fewer than eight steps could miss an eigenvector of which the random start has little.
    /// </summary>
    public static double RoughlyGreatest(int size, LinearMap product)
    {
        Lanczos lanczos = new(product, Lanczos.Noise(size), keepsBasis: false);
        double value = 0;
        while (lanczos.Steps < Math.Min(size, 100))
        {
            lanczos.Step();
            double before = value;
            value = lanczos.Projection.Largest();
            if (lanczos.RestLength <= 1e-14 * value || (lanczos.Steps >= 8 && value - before <= 1e-5 * value)) break;
        }
        return 1.01 * value;
    }

    private static (double Least, double Greatest) Exactly(AlignedMatrix gram, bool wide)
    {
        int size = gram.Rows;
        (double least, double greatest) = After(size, size, ByMatrix(gram));
        greatest = Math.Max(greatest, 0);
        return (wide || least <= size * 2.2e-16 * greatest ? 0 : least, greatest);
    }

    private static (double Least, double Greatest) Bounds(int d, LinearMap product, bool wide)
    {
        var (low, high) = After(d, Steps, product);
        double error = 0.103 * Math.Pow(Math.Log(d * Math.Pow(Steps - 1, 4)) / (Steps - 1), 2);
        return (wide ? 0 : Math.Max(0, low - error * high), high * (1 + error));
    }

    /// <summary>y ← Gx.</summary>
    private static LinearMap ByMatrix(AlignedMatrix gram) => (x, y) =>
    {
        for (int i = 0; i < gram.Rows; i++) y[i] = Reals.Dot(gram[i], x);
    };

    /// <summary>y ← AᵀAx.</summary>
    private static LinearMap ByRows(AlignedMatrix a) => (x, y) =>
    {
        y.Clear();
        for (int r = 0; r < a.Rows; r++) Reals.Add(Reals.Dot(a[r], x), a[r], y);
    };

    private static (double Least, double Greatest) After(int size, int steps, LinearMap product, bool needsLeast = true)
    {
        Lanczos lanczos = new(product, Lanczos.Noise(size));
        (double scale, double greatest) = (0, 0);
        for (lanczos.Step(); lanczos.Steps < steps; lanczos.Step())
        {
            scale = Math.Max(scale, Math.Max(Math.Abs(lanczos.LastDiagonal), lanczos.RestLength));
            if (lanczos.RestLength <= 1e-14 * scale) lanczos.Restart();
            if (needsLeast || lanczos.Steps % Idle != 0) continue;
            (double before, greatest) = (greatest, lanczos.Projection.Largest());
            if (greatest - before <= 1e-15 * greatest) break;
        }
        return (lanczos.Projection.Least(), lanczos.Projection.Largest());
    }
}
