using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Methods.Fits;
using Gossip.Methods.Online;
using Gossip.Methods.Peers;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.Federated;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Families;

/// <summary>The one list of all families. An experiment belongs to the first that has it, and their rules are asked in this order.</summary>
internal static class FamilyList
{
    private static readonly Family[] s_all =
    [
        new(e => e.Method is FitOptions || e.EachModel.Count > 0, FitRules.All, FitAlone, FitInCluster)
        {
            RefusesFirst = true,
            Read = (document, path) => document.Has(SeveralModels.Key) ? SeveralModels.Read(document, path) : null,
            Alternative = (e, dimension) => FitRules.CouldFit(e) ? FitOptions.NameFor(dimension) : null,
        },
        Family.BuiltAbove(e => e.Method is PeerMethod, PeerRules.All, "Gossip.Peers.PeerBuilder, Gossip.Peers") with
        {
            RefusesFirst = true,
        },
        new(
            e => e.Method is ServerOptions,
            [.. ServerRules.All, .. LatestModelsRules.All],
            (e, options) => FederatedSetup.Of(e, options),
            NodeSetup.OfFederated
        ),
        Family.BuiltAbove(
            e => e is { Method: LearnerOptions, Problem.Stream: { IsServed: true } or { IsHashed: true } },
            ServiceRules.All,
            "Gossip.Serving.ServiceBuilder, Gossip.Serving"
        ),
        new(e => e.Method is LearnerOptions, LearnerRules.All, (e, options) => OnlineSetup.Of(e, options), NodeSetup.OfLearners),
        new(_ => true, GraphRules.All, (e, options) => GossipSetup.Of(e, options), NodeSetup.OnGraph),
    ];

    public static Family Of(Experiment experiment) => s_all.First(family => family.Has(experiment));

    /// <summary>The rules of all families, with the common ones in their place.</summary>
    public static IEnumerable<Rule> RulesAround(IEnumerable<Rule> common) =>
        [
            .. s_all.Where(family => family.RefusesFirst).SelectMany(family => family.Rules),
            .. common,
            .. s_all.Where(family => !family.RefusesFirst).SelectMany(family => family.Rules),
        ];

    /// <inheritdoc cref="Family.Read"/>
    public static Experiment? Read(Document document, string path) =>
        s_all.Select(family => family.Read?.Invoke(document, path)).FirstOrDefault(read => read is not null);

    /// <inheritdoc cref="Family.Alternative"/>
    public static string? Alternative(Experiment experiment, int dimension) =>
        s_all.Select(family => family.Alternative?.Invoke(experiment, dimension)).FirstOrDefault(name => name is not null);

    private static SumSetup FitAlone(Experiment experiment, SetupOptions? options) =>
        experiment.EachModel.Count > 0 ? throw SeveralModels.NotHere(experiment) : SumSetup.For(experiment, options);

    private static NodeSetup FitInCluster(Experiment experiment, NodeSetup.OwnOf ownOf, SetupOptions options)
    {
        if (experiment.EachModel.Count > 0)
        {
            ModelsSetup models = new(experiment, options, all => ownOf(all, null));
            return new(models, models.Own);
        }
        SumSetup fit = SumSetup.For(experiment, options, all => ownOf(all, null));
        return new(fit, fit.Parts.Own);
    }
}
