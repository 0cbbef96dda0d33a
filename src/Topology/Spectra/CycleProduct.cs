using Gossip.Core;

namespace Gossip.Topology.Spectra;

/// <summary>The product P = W_r ⋯ W₁ of one cycle of rounds, on vectors that sum to zero. It is never formed.</summary>
internal static class CycleProduct
{
    /// <summary>What is smaller comes from rounded weights.</summary>
    private const double Zero = 1e-9;

    private const int MostRepeats = 32;

    /// <summary>The cycle, repeated as often as it takes to shrink every disagreement.</summary>
    /// <exception cref="InputException">the rounds never do</exception>
    public static MixingRounds Contracting(MixingRounds rounds, string place) => Enumerable.Range(1, MostRepeats).Select(rounds.Repeated).FirstOrDefault(cycles => cycles.Left < 1 - Zero)
        ?? throw InputException.At(place, FormattableString.Invariant($"rounds that leave {rounds.Left:G4} of a disagreement after a cycle"), "weights with which the nodes reach consensus");

    /// <summary>Whether P is symmetric, judged by two random vectors.</summary>
    public static bool IsSymmetric(MixingRounds rounds)
    {
        (double[] x, double[] y) = (Random(rounds.Nodes, 0), Random(rounds.Nodes, 1));
        return Math.Abs(Reals.Dot(x, Apply(rounds, y)) - Reals.Dot(y, Apply(rounds, x))) <= Zero;
    }

    /// <summary>The eigenvalues of I − P, for a symmetric P that contracts.</summary>
    public static LaplacianRange Range(MixingRounds rounds)
    {
        return rounds.Left == 0 ? new(1, 1) : new(2 - Largest(1), Largest(-1));

        double Largest(double sign) => Eigenpair.Largest((x, y) =>
        {
            x.CopyTo(y);
            Reals.Add(sign, Apply(rounds, x), y);
        }, rounds.Nodes, 1e-11).Value;
    }

    /// <summary>‖P‖₂.</summary>
    internal static double Left(MixingRounds rounds)
    {
        double[] image = Apply(rounds, Random(rounds.Nodes, 0));
        double square = Reals.Dot(image, image) / rounds.Nodes;
        if (!(square < 1e100)) return double.PositiveInfinity;
        if (square <= Zero * Zero) return 0;
        MixingRounds both = rounds.ThereAndBack();
        return Math.Sqrt(Eigenpair.Largest((x, y) => Apply(both, x).CopyTo(y), rounds.Nodes, 1e-8).Value);
    }

    private static double[] Apply(MixingRounds rounds, ReadOnlySpan<double> start)
    {
        double[] x = [.. start], change = new double[x.Length];
        foreach (Laplacian round in rounds.Laplacians)
        {
            round.Multiply(x, change);
            Reals.Add(-1, change, x);
            Reals.Centre(x);
        }
        return x;
    }

    private static double[] Random(int nodes, int number)
    {
        Draws draws = new CounterStream(0, RandomStreamId.Solver, 1 + number).From();
        double[] x = new double[nodes];
        for (int i = 0; i < nodes; i++) x[i] = draws.Normal();
        Reals.Centre(x);
        return x;
    }
}
