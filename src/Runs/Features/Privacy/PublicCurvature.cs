using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Privacy;

namespace Gossip.Runs.Features.Privacy;

/// <summary>
/// μ and L of a run with secret noise. Default step sizes follow from them, so they come from the experiment and the dimension, never from rows.
/// </summary>
internal static class PublicCurvature
{
    /// <summary>The same problem with public step sizes, where the noise is secret. Its own μ and L remain for reports and the optimum.</summary>
    public static Problem For(Experiment experiment, Problem problem) =>
        experiment.HasSecretNoise ? problem.WithCurvature(Of(experiment, problem.Objectives)) : problem;

    /// <summary>
    /// A stand-in for the smoothness of a loss of rows whose features have about the size 1, so that a row has the length √d.
    /// With clipped rows it is C√d: a step of 1/L then changes the prediction for a row by at most 1.
    /// Protected clients clip only their updates, so it is d, the largest eigenvalue that the covariance of such features can have.
    /// </summary>
    public static double Smoothness(Experiment experiment, int dimension) =>
        experiment.ProtectsRows ? experiment.Privacy!.Clip * Math.Sqrt(dimension) : dimension;

    /// <summary>A stand-in for the size of one entry of the first gradient.</summary>
    public static double Slope(Experiment experiment, int dimension) =>
        experiment.ProtectsRows ? experiment.Privacy!.Clip / Math.Sqrt(dimension) : 1;

    private static Curvature Of(Experiment experiment, IReadOnlyList<IObjective> objectives)
    {
        double l2 = PrivateGradient.L2Of(objectives[0]);
        double mu = experiment.Problem.Mu ?? l2;
        double l = experiment.Problem.L ?? Math.Max(mu, l2) + Smoothness(experiment, objectives[0].Dimension);
        return new(mu, l);
    }
}
