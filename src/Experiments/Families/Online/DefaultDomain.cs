using Gossip.Core;
using Gossip.Methods.Online;

namespace Gossip.Experiments.Online;

/// <summary>Tells when the default domain of an online learner, and not its rows, decided the model.</summary>
internal static class DefaultDomain
{
    /// <summary>The share of the radius from which a point counts as held by the ball.</summary>
    private const double Edge = 0.999;

    /// <summary>The note for a last point on the edge of a ball that the user did not choose; else null.</summary>
    public static string? Note(Experiment experiment, Domain domain, ReadOnlySpan<double> point) =>
        domain is Ball ball
        && !experiment.Source.Root.Child("method").Has("domain")
        && Math.Sqrt(point.ToArray().Sum(x => x * x)) >= Edge * ball.Radius
            ? $"the model ends on the edge of the default domain, a ball of radius {Key.Text(ball.Radius)}, which may hold it back; method.domain: {{ ball: 100 }} allows larger coefficients"
            : null;
}
