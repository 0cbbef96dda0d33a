using Gossip.Objectives;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>
/// Node 0 has the row y = 3, node 1 has two rows y = 6, and node 2 is lost; the one feature is 1. With l2 = 2 and l1 = 2, the pooled rows
/// have the slope 2(x − 5) + 2x + 2, which is zero at x = 2.
/// </summary>
public sealed class Weighted_nodes_that_remain : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("samples", 30), InlineData("samples", 1), InlineData("[0.1, 0.2, 0.7]", 4)]
    public void Are_measured_against_the_fit_of_their_pooled_rows(string weights, int lostRows)
    {
        string tables = Directory.CreateDirectory(_folder["tables"]).FullName;
        foreach ((int node, (int rows, int y)) in new[] { (1, 3), (2, 6), (lostRows, -9) }.Index())
            File.WriteAllLines(Path.Combine(tables, $"{node}.csv"), ["x,y", .. Enumerable.Repeat($"1,{y}", rows)]);
        string file = $$"""
            problem: { data: tables, target: y, loss: least-squares, l2: 2, regulariser: { kind: l1, l1: 2 } }
            graph: complete:3
            clients: { weights: {{weights}} }
            """;
        using GossipSetup setup = (GossipSetup)Setup.Of(Experiment.Parse(Paper.Of(file), _folder["run.yaml"]));
        Problem remaining = setup.PartOf([0, 1]);
        remaining.Optimum.Point[0].ShouldBe(2, 1e-9);
    }
}
