using Gossip.Cli.Commands;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Cluster.Tests;

public sealed class Launched_nodes_that_are_excluded
{
    /// <summary>All rows of a node are equal, so any two may be held out. Only those of node 3 lie off the line y = a.</summary>
    [Theory]
    [InlineData("dadao")]
    [LongData("async-fedavg")]
    public void Count_with_none_of_their_held_out_rows(string method)
    {
        using Lab lab = new();
        foreach (int node in Enumerable.Range(0, 4))
            lab.Write($"nodes/node-{node}.csv", "a,y\n" + string.Concat(Enumerable.Repeat(node == 3 ? "1,9\n" : "1,1\n", 10)));
        string yaml = $$"""
            problem: { loss: least-squares, data: nodes, target: y, test: 0.2 }
            {{(method == "dadao" ? "graph: complete:4" : "")}}
            method: {{method}}
            stop: { test-loss: 1e-6, time: 20000 }
            runtime: { kind: cluster, time: real, processes: 1 }
            cluster: { min-time-scale: 0.005 }
            """;
        Task? order = null;
        ClusterLaunch launch = new()
        {
            Command = Execution.OwnCommand(),
            Seen = sight => order ??= sight.Point?.Time > 0 ? sight.Tell!(OperatorCommand.Exclude([3]), CancellationToken.None) : null,
        };

        Summary run = Runner
            .Run(Experiment.Parse(Paper.Of(yaml), lab["run.yaml"]), new() { Folder = lab["out"], Cluster = launch })
            .Summary;

        run.StopReason.ShouldBe(StopReason.Goal);
    }
}
