using Gossip.Experiments;
using Gossip.Runs.Families;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;

namespace Gossip.Serving;

/// <summary>Builds the learners that serve, or hash their features.</summary>
internal sealed class ServiceBuilder : IFamilyBuilder
{
    public Setup InOneProcess(Experiment experiment, SetupOptions? options) => ServiceSetup.Of(experiment, options ?? new());

    /// <summary>Only a <see cref="ServiceRole"/> takes requests in a cluster, and it builds its own nodes.</summary>
    public NodeSetup InCluster(Experiment experiment, NodeSetup.OwnOf ownOf, SetupOptions options) =>
        experiment.Serves ? throw ServiceSetup.NotServed(experiment) : NodeSetup.OfLearners(experiment, ownOf, options);
}
