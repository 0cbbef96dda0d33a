using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Federated;

/// <summary>The sentences and pictures of a run with servers.</summary>
internal sealed class FederatedDescription(FederatedSetup setup) : RunDescription
{
    public override string Ending(Outcome run, Summary summary)
    {
        LocalUpdate local = setup.Federation.Method.Local;
        string other = setup.Federation.Method is { KeepsLatestModels: true, Momentum: > 0 } ? "method.momentum" : "server-step-size";
        string ofWeights = OvershootCheck.Cure(setup.Experiment, setup.Federation) is { } key ? $"; {key}" : "";
        string cure = $" (a local.step-size below {NumberFormat.Number(local.Rate)} or a smaller {other} may help)";
        if (setup.Experiment.Profile.Local is { Rate: null })
            cure = Divergence.OfGivenL(setup.Experiment, setup.Problem) ?? cure;
        string advice = BatchBound.Advice(setup.Problem, local.Optimizer.IsNormalised ? double.NaN : local.Rate, cure);
        return Endings.Of(run, summary, setup.Experiment.Stop, advice + ofWeights);
    }

    public override string Subtitle(Summary summary)
    {
        IEnumerable<string> ofPlugins = setup
            .Experiment.Source.Chosen.Where(IsPartOfPlugin)
            .Select(part => $", with {Catalogue.NameOf(part)}");
        return $"{setup.Experiment.Problem.Loss ?? "data"} on {summary.Nodes} clients, by {summary.Method}{string.Concat(ofPlugins)}";
    }

    public override IEnumerable<ReportEntry> Facts(Outcome run, Summary summary) => FederatedReport.Facts(setup, summary);

    public override RunFigures Figures(Outcome run, Summary summary) =>
        FederatedReport.Figures(run.Shown, Summaries.Quality(summary), summary.Staleness);

    private static bool IsPartOfPlugin(object chosen) => chosen is not MethodOptions && Catalogue.AddedBy(chosen.GetType()) is not null;
}
