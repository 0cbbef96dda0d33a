namespace Gossip.Core;

/// <summary>y = Mx, M symmetric.</summary>
internal delegate void LinearMap(ReadOnlySpan<double> x, Span<double> y);

/// <summary>
/// Lanczos' method. Each step adds a row to a tridiagonal matrix, whose extreme eigenvalues approach those of a symmetric map.
/// The caller decides when they are near enough.
/// </summary>
/// <param name="map">M.</param>
/// <param name="start">The first direction, which is overwritten.</param>
/// <param name="keepsBasis">
/// Whether each direction is made orthogonal to all earlier ones. Else only three vectors are kept: lost orthogonality repeats
/// eigenvalues, but does not move the extreme ones (Paige, 1976).
/// </param>
internal sealed class Lanczos(LinearMap map, double[] start, bool keepsBasis = true)
{
    private readonly List<double[]> _basis = [];
    private readonly List<double> _alpha = [];
    private readonly List<double> _beta = [];

    /// <summary>The part of the last product that lies outside the basis. The next step goes in its direction.</summary>
    public double[] Rest { get; private set; } = start;

    /// <summary>β, the length of <see cref="Rest"/> after a step.</summary>
    public double RestLength => _beta[^1];

    /// <summary>α, the last entry on the diagonal.</summary>
    public double LastDiagonal => _alpha[^1];

    public int Steps => _alpha.Count;

    /// <summary>M in the basis of the steps so far.</summary>
    public Tridiagonal Projection => new([.. _alpha], [.. _beta]);

    /// <summary>A random direction, which has a part of every eigenvector.</summary>
    public static double[] Noise(int size, int id = 0)
    {
        Draws draws = new CounterStream(0, RandomStreamId.Solver, id).From();
        double[] noise = new double[size];
        for (int i = 0; i < size; i++)
            noise[i] = draws.Normal();
        return noise;
    }

    public void Step()
    {
        double[] q = Rest;
        Reals.Scale(1 / Reals.Norm(q), q);
        Rest = keepsBasis || _basis.Count < 2 ? new double[q.Length] : TakeOldest();
        _basis.Add(q);
        map(q, Rest);
        _alpha.Add(Reals.Dot(q, Rest));
        Orthogonalise();
        _beta.Add(Reals.Norm(Rest));
    }

    /// <summary>Goes on in a random direction, after a product that has left nothing new. It needs the basis.</summary>
    public void Restart()
    {
        Rest = Noise(Rest.Length, Steps);
        Orthogonalise();
        _beta[^1] = 0;
    }

    /// <summary>The vector that has these coordinates in the basis, which it needs.</summary>
    public double[] Combine(ReadOnlySpan<double> coordinates)
    {
        double[] v = new double[Rest.Length];
        for (int k = 0; k < coordinates.Length; k++)
            Reals.Add(coordinates[k], _basis[k], v);
        return v;
    }

    private void Orthogonalise()
    {
        // Twice is enough (Kahan and Parlett).
        for (int pass = 0; pass < (keepsBasis ? 2 : 1); pass++)
            foreach (double[] earlier in _basis)
                Reals.Add(-Reals.Dot(earlier, Rest), earlier, Rest);
    }

    private double[] TakeOldest()
    {
        double[] oldest = _basis[0];
        _basis.RemoveAt(0);
        return oldest;
    }
}
