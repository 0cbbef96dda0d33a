using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Objectives.Programs;

namespace Gossip.Nodes.Engines.Online;

/// <summary>
/// Points that a learner's losses are compared with: one that stands still, and a sequence of points, each for an equal part of the
/// rounds. All are padded and lie in the domain.
/// </summary>
/// <param name="Fixed">u; null where nobody knows the losses beforehand.</param>
/// <param name="Sequence">u₁, u₂, …; empty where the environment's own minimisers are taken.</param>
/// <param name="Rounds">T, over which the sequence is spread.</param>
internal sealed record Comparators(double[]? Fixed, IReadOnlyList<double[]> Sequence, long Rounds)
{
    /// <summary>Of a stream that nobody knows beforehand.</summary>
    public static Comparators None { get; } = new(null, [], 0);

    /// <summary>The minimiser of Σ F_t over a domain, for a stream whose distributions are known; moves the stream back to its start.</summary>
    public static double[] Expected(LossStream stream, Domain domain, long rounds)
    {
        IEnvironment environment = stream.Environment ?? throw new ArgumentException("the distributions of this stream are unknown", nameof(stream));
        double[] sum = new double[Padding.Of(stream.Dimension)], u = new double[sum.Length];
        for (long t = 1; t <= rounds && stream.TryReturn(t); t++)
            for (int k = 0; k < stream.Dimension; k++) sum[k] += environment.Centre[k];
        stream.TryReturn(0);
        for (int k = 0; k < sum.Length; k++) sum[k] /= rounds;
        Minimise(environment.IsLinear, sum, domain, stream.Dimension, u);
        return u;
    }

    /// <summary>The point for a round, from 1.</summary>
    public double[] At(long round) => Sequence[(int)Math.Min(Sequence.Count - 1, (round - 1) * Sequence.Count / Rounds)];

    /// <summary>
    /// Where ⟨c, x⟩ or |x − c|² is least. Linear losses whose mean is nothing but rounding have no minimiser: the domain's centre
    /// stands for all points.
    /// </summary>
    internal static void Minimise(bool isLinear, ReadOnlySpan<double> centre, Domain domain, int dimension, Span<double> x)
    {
        const double Rounding = 1e-12;
        if (!isLinear)
        {
            centre.CopyTo(x);
            domain.Project(x, dimension);
            return;
        }
        bool isNothing = true;
        foreach (double each in centre) isNothing &= Math.Abs(each) <= Rounding;
        if (isNothing) domain.Centre(x, dimension);
        else domain.Minimise(centre, x, dimension);
    }
}
