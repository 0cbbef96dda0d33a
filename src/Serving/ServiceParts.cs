using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Inputs;
using Gossip.Topology;

namespace Gossip.Serving;

/// <summary>The learners of one process of a service on a graph, before they have their checkpoints.</summary>
internal sealed class ServiceParts
{
    /// <summary>The seconds of a unit of time, where only the rates are given.</summary>
    private const double UsualUnit = 0.1;

    private readonly Experiment _experiment;
    private readonly LinkClocks? _clocks;

    /// <summary>Makes the learners of the nodes that a function chooses, among so many.</summary>
    public ServiceParts(Experiment experiment, Func<int, IReadOnlyList<int>> ownOf, TimeProvider wall, SetupOptions options)
    {
        GraphFile file = Networks.Graphs(experiment)[0];
        IReadOnlyList<int> own = ownOf(file.Graph.Nodes);
        ServiceModel model = new(experiment);
        LackOfRoom = model.LackOfRoom(own.Count);
        (_experiment, Graph, Digest) = (experiment, file.Graph, model.Digest);
        Learners = [.. own.Select(node => model.Service(node, wall, options.Stop))];
        LearnerGraph? paced = RateUse.IsPaced(experiment) ? LearnerGraph.Of(experiment, options) : null;
        _clocks = paced is null ? null : new(paced.Schedule.Graphs[0], UnitOf(experiment.Cluster), experiment.Seed);
        Notes = [.. model.Notes, .. paced?.Notes ?? file.Notes];
    }

    public Graph Graph { get; }

    /// <summary>Why full tables would not fit; null if they would.</summary>
    public Core.InputException? LackOfRoom { get; }

    /// <inheritdoc cref="ServiceModel.Digest"/>
    public byte[] Digest { get; }

    public IReadOnlyList<LearnerService> Learners { get; }

    /// <summary>What the user should know, a sentence each.</summary>
    public IReadOnlyList<string> Notes { get; }

    /// <summary>How its nodes work with the others. Replicas are as many as there are, whatever the graph says.</summary>
    public ServiceTopology TopologyOf(NodeAssignment? replicas, bool isInvited) =>
        new(replicas?.Replicas ?? Graph.Nodes, replicas is null ? Graph : null)
        {
            SharesIds = !isInvited,
            Clocks = _clocks,
            LeastPause = _experiment.Cluster.MinTimeScale is var least and not ClusterSettings.UsualMinTimeScale ? least : 0,
        };

    private static double UnitOf(ClusterSettings cluster) =>
        Math.Max(cluster.HasTimeScale ? cluster.TimeScale : UsualUnit, cluster.MinTimeScale);
}
