using System.Diagnostics;
using Gossip.Methods.Linear;
using Gossip.Nodes;
using Gossip.Nodes.Cluster.Node;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Running;
using Gossip.Topology;
using Gossip.Torch.Devices;
using static System.FormattableString;

namespace Gossip.Experiments.Doctor;

/// <summary>The checks of the rows that the nodes of a cluster keep on their devices.</summary>
internal static class RowTrials
{
    private static readonly TimeSpan s_timed = TimeSpan.FromSeconds(1);

    /// <summary>
    /// DADAO between a node on a device and a node on the host. They reach the optimum only if both compute w from the same bits, with whole
    /// messages and with codes.
    /// </summary>
    public static IEnumerable<Finding> Agreement(string device, CancellationToken stop)
    {
        const double Goal = 1e-10;
        foreach ((string keys, string messages) in ((string, string)[])[("", "float32"), (", exchange: { bits: 4 }", "4 bits")])
        {
            const string Problem = "problem: { data: rows.csv, loss: least-squares, l2: 4, dtype: float32 }";
            using Setup setup = RunTrials.OfMadeRows($"graph: 'complete:2', {Problem}{keys}", 64, device, stop);
            RunDefinition definition = setup.OnClocks!;
            IObjective[] objectives = [definition.Objectives[0], DeviceObjective.OnHost(definition.Objectives[1])];
            using LiveRehearsal run = new(definition.Method, objectives, definition.Schedule.Graphs[0], []);
            if (run.Nodes[0].Rows.Store is HostRows)
                continue;
            run.Advance(400, stop);
            double error = RunTrials.ErrorOf(run.Nodes[0].Estimate(), setup);
            string told = Invariant(
                $"rows on {device} and on the host exchange {messages}, and reach a relative squared distance of {error:0.0e0}, of {Goal:0e0} allowed"
            );
            yield return new("rows", told, error <= Goal ? null : Examination.SendUs) { Value = error };
        }
    }

    /// <summary>
    /// Two nodes exchange while other threads compute their gradients, on a device and then on the CPU. Both runs have the same events, so
    /// they differ by more than rounding only if one of the device's streams has overtaken the other.
    /// </summary>
    public static IEnumerable<Finding> BothActors(string device, CancellationToken stop)
    {
        const double Tolerance = 1e-9;
        const string Linear = "problem: { data: rows.csv, loss: softmax, l2: 4 }";
        const string Network = "problem: { data: rows.csv, loss: torch, model: mlp, hidden: [256, 256], batch: 16, dtype: float64 }";
        // Apple's devices keep no rows, and have no float64.
        if (device == "mps")
            yield break;
        foreach ((string name, string problem) in ((string, string)[])[("dadao", Linear), ("a2cid2", Network)])
        {
            string keys = $"graph: 'complete:2', method: {name}, {problem}";
            (double[] found, string? note) = RowsAfterOverlap(keys, device, stop);
            double[] expected = RowsAfterOverlap(keys, "cpu", stop).Rows;
            double difference = Math.Sqrt(found.Zip(expected, (x, y) => (x - y) * (x - y)).Sum() / expected.Sum(y => y * y));
            string told = Invariant(
                $"{name} on {device} exchanges during gradients, and differs from the CPU by {difference:0.0e0}, of {Tolerance:0e0} allowed"
            );
            string? cure = difference <= Tolerance ? null : Examination.SendUs;
            yield return new("actors", note is null ? told : $"{told}; {note}", cure) { Value = difference };
        }
    }

    /// <summary>
    /// The share of a node's time that its gradients take on a cluster, if the network costs nothing. Two nodes exchange as often as the
    /// experiment's nodes do. There is no finding for an experiment whose rows stay on the host.
    /// </summary>
    public static IEnumerable<Finding> BusyShare(Setup setup, string name, CancellationToken stop)
    {
        if (setup.OnClocks is not { Nodes: > 1, Method.IsDual: false } definition)
            yield break;
        double exchanges = 2 * definition.Schedule.Graphs[0].TotalRate / definition.Nodes;
        RatedGraph pair = RatedGraph.Uniform(GraphSpec.Parse("complete:2", seed: 0), exchanges);
        using LiveRehearsal run = new(definition.Method, [.. definition.Objectives.Take(2)], pair, setup.Data?.Start?[0] ?? []);
        if (run.Nodes[0].Rows.Store is HostRows)
            yield break;
        // The first events load the kernels.
        double time = 2;
        run.Advance(time, stop);
        (long began, TimeSpan before, long gradients) = (Stopwatch.GetTimestamp(), BusyClock.Busy, run.Nodes[0].Gradients);
        BusyClock.IsOn = true;
        while (Stopwatch.GetElapsedTime(began) < s_timed || run.Nodes[0].Gradients == gradients)
            run.Advance(++time, stop);
        BusyClock.IsOn = false;
        double share = (BusyClock.Busy - before) / Stopwatch.GetElapsedTime(began);
        string told = Invariant(
            $"{name} on a cluster: gradients take {100 * share:0} % of the device's time; the rest is the rows and the copies of messages, without the network"
        );
        yield return new("busy rows", told) { Value = share };
    }

    /// <summary>The rows of all nodes after a short run with both actors, and the device's note on them.</summary>
    private static (double[] Rows, string? Note) RowsAfterOverlap(string keys, string device, CancellationToken stop)
    {
        using Setup setup = RunTrials.OfMadeRows(keys, 64, device, stop);
        RunDefinition definition = setup.OnClocks!;
        double[] start = setup.Data?.Start?[0] ?? [];
        using LiveRehearsal run = new(definition.Method, definition.Objectives, definition.Schedule.Graphs[0], start) { Overlaps = true };
        run.Advance(12, stop);
        return ([.. run.Nodes.SelectMany(node => node.Rows.ToArray())], DeviceRows.NoteOf(definition.Objectives[0], definition.Method));
    }
}
