using System.ComponentModel;
using Gossip.Experiments.Federated;
using Gossip.Nodes;
using Gossip.Nodes.Rounds;
using Gossip.Nodes.Simulated;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Experiments.Running;

/// <summary>Earlier members of setups. <see cref="Setup"/> used to be what <see cref="GossipSetup"/> is.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierSetupMembers
{
    extension(Setup setup)
    {
        public double Chi1 => ((GossipSetup)setup).Chi1;

        public Forecast? Forecast => ((GossipSetup)setup).Forecast;

        public Machines Machines => ((GossipSetup)setup).Machines;

        public double[][]? Points => ((GossipSetup)setup).Points;

        public Problem Problem => ((GossipSetup)setup).Problem;

        public RoundSwarm? Rounds => ((GossipSetup)setup).Rounds;

        public Schedule Schedule => ((GossipSetup)setup).Schedule;

        public Swarm Swarm => ((GossipSetup)setup).Definition;

        public Theory Theory => ((GossipSetup)setup).Theory;

        public IRuntime Runtime() => ((GossipSetup)setup).Runtime();

        public NodeRows StartState() => ((GossipSetup)setup).StartState();

        public WallClock Wall() => ((GossipSetup)setup).Wall();
    }

    extension(Forecasts)
    {
        public static Forecast Of(Setup setup) => Forecasts.Of((GossipSetup)setup);

        public static double PlanRatio(Setup setup, Action<string>? told = null, CancellationToken stop = default) =>
            Forecasts.PlanRatio((GossipSetup)setup, told, stop);

        public static double PlannedThreshold(Setup setup) => Forecasts.PlannedThreshold((GossipSetup)setup);

        public static double Threshold(Setup setup) => Forecasts.Threshold((GossipSetup)setup);
    }

    extension(Fingerprint)
    {
        public static Fingerprint Of(Setup setup, NodeRows start) => Fingerprint.Of((GossipSetup)setup, start);
    }

    extension(StateFile)
    {
        public static void Write(TextWriter text, NodeRows state, IReadOnlyList<int>? nodes = null) =>
            StateFile.Write(text, state, new Graph(nodes is null ? state.Nodes : nodes.Max() + 1, []), nodes);
    }

    extension(RunFolder folder)
    {
        public void Open() => Directory.CreateDirectory(folder.Path);

        public void WriteModel(IObjective objective, ReadOnlySpan<double> x) => folder.WriteModel(new Problem([objective]), x);
    }

    extension(Replay)
    {
        public static ReplayVerdict Of(string path, Action<Progress>? progress, CancellationToken stop) =>
            Replay.Of(path, progress, told: null, stop);
    }

    extension(FederatedSetup)
    {
        public static FederatedSetup Of(Experiment experiment, Func<int, IReadOnlyList<int>>? own) =>
            FederatedSetup.Of(experiment, options: null, own);
    }
}
