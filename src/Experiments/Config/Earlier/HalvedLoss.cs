using Gossip.Objectives;
using Gossip.Objectives.Streams;

namespace Gossip.Experiments.Config.Earlier;

/// <summary>Half of a loss. In the first release, <c>least-squares</c> of a stream was ½(aᵀx − b)², and its stored runs keep that loss.</summary>
internal sealed class HalvedLoss(RowLoss whole) : RowLoss
{
    private const double Half = 0.5;

    /// <summary>The note for a run whose loss is halved; none for other runs.</summary>
    public static IEnumerable<string> Notes(Experiment experiment) =>
        AppliesTo(experiment) ? ["problem.stream.loss is half of the squared error, as in the release that wrote this file"] : [];

    /// <summary>The loss of an experiment's stream, from the loss that its file names.</summary>
    public static RowLoss Of(Experiment experiment, RowLoss named) => AppliesTo(experiment) ? new HalvedLoss(named) : named;

    public override double Value(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y) => Half * whole.Value(x, a, y);

    public override double AddGradient(
        ReadOnlySpan<double> x,
        ReadOnlySpan<double> a,
        ReadOnlySpan<double> y,
        double factor,
        Span<double> gradient
    ) => Half * whole.AddGradient(x, a, y, Half * factor, gradient);

    public override void Curvature(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, Span<double> to)
    {
        whole.Curvature(x, a, y, to);
        to[0] *= Half;
    }

    public override double Predict(ReadOnlySpan<double> x, ReadOnlySpan<double> a, int output) => whole.Predict(x, a, output);

    public override double Smoothness(double square) => Half * whole.Smoothness(square);

    public override double GradientBound(double size, double y, double reach) => Half * whole.GradientBound(size, y, reach);

    public override double ExpConcavity(double size, double largestTarget, double reach) =>
        whole.ExpConcavity(size, largestTarget, reach) / Half;

    public override double? Target(double given) => whole.Target(given);

    private static bool AppliesTo(Experiment experiment) =>
        experiment is { Source.IsResolvedByFirstRelease: true, Problem.Stream.OfRows: SquareLoss };
}
