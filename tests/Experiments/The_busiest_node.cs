using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Experiments.Tests;

/// <summary>The smallest rates of a star are 1, so the load of its hub is the sum of the times.</summary>
public sealed class The_busiest_node : IDisposable
{
    private readonly TempFolder _temp = new();

    public The_busiest_node()
    {
        File.WriteAllText(_temp["q.csv"], "1,0,1\n2,1,0\n1.5,3,1\n1,0,0\n");
        File.WriteAllText(_temp["star.edges"], "0 2\n1 2\n2 3\n");
        File.WriteAllText(_temp["star.txt"], "0 2 1\n1 2 2\n2 3 4\n");
        File.WriteAllText(_temp["ring.txt"], "0 1 1\n1 2 1\n2 3 1\n0 3 9\n");
    }

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData(3, 1)]
    [InlineData(3, 4, "nodes.overlap=false")]
    [InlineData(0.75, 1.75, "nodes.overlap=false", "links.gradient-ms=4")]
    [InlineData(1.5, 2.5, "nodes.overlap=false", "links.latency=0.25")]
    [InlineData(14, 15, "nodes.overlap=false", "links.latencies=star.txt")]
    [InlineData(3, 4, "edge-rates={ kind: optimal, objective: time }")]
    [InlineData(3, 1, "edge-rates={ kind: optimal, objective: time }", "nodes.overlap=true")]
    public void Is_in_the_summary_and_sets_the_simulated_time_without_overlap(double load, double unit, params string[] changes)
    {
        Summary summary = Run(changes);
        summary.BusiestNodeId.ShouldBe(2);
        summary.BusiestNode!.Value.ShouldBe(load, 1e-6);
        summary.SimulatedTime!.Value.ShouldBe(10 * unit, 1e-5);
    }

    [Fact]
    public void Has_less_to_do_at_rates_for_time_wherever_the_times_come_from()
    {
        double ofLinks = Run("graph=ring:4", "links.latencies=ring.txt", "edge-rates={ kind: optimal, objective: time }").BusiestNode!.Value;
        ofLinks.ShouldBe(2 * Run("graph=ring:4", "edge-rates={ kind: optimal, objective: time, costs: ring.txt }").BusiestNode!.Value, 1e-6);
        ofLinks.ShouldBeLessThan(0.9 * Run("graph=ring:4", "links.latencies=ring.txt").BusiestNode!.Value);
    }

    [Theory]
    [InlineData("some exchanges take no time", "links.latency=0", "edge-rates={ kind: optimal, objective: time }")]
    [InlineData("nodes.overlap: false as well", "links.gradient-ms=4")]
    [InlineData("one partner at a time", "method=allreduce-gd", "links.latency=1", "nodes.overlap=false")]
    public void What_has_no_effect_is_refused(string expected, params string[] changes) => Should.Throw<InputException>(() => Run(changes)).Message.ShouldContain(expected);

    [Fact]
    public void On_a_cluster_pairs_without_a_link_take_as_long_as_their_processes_or_the_way_over_others()
    {
        // the path 0 - 1 | 2 | 3 over three processes
        ProcessReport[] reports = [Process(Node(0, (1, 2, 0.001)), Node(1, (2, 1, 0.02))), Process(Node(2, (3, 3, 0.05))), Process(Node(3))];
        MeasuredLinks links = MeasuredLinks.Of(reports).ShouldNotBeNull();
        links.TimesOf(Topology.GraphSpec.Parse("complete:4", 0)).ShouldBe([0.1, 2, 7, 2, 7, 5], 1e-12);
        links.InForce.Rates.ShouldBe([2, 1, 3]);
        links.Busiest.Node.ShouldBe(2);
        links.Busiest.Load.ShouldBe(17, 1e-12);
        MeasuredLinks.Of(reports[..2]).ShouldBeNull();
        MeasuredLinks.Of([reports[0], Process(Node(2, (3, 3, 0))), reports[2]]).ShouldBeNull();

        static ProcessReport Process(params NodeReport[] nodes) => new("", 0, 1, 4, "", 0, 1, 1, 0, [], [.. nodes]) { AllNodes = 4 };
        static NodeReport Node(int node, params (int Peer, double Rate, double Seconds)[] edges) => new(node, 0, 9, 9, 0.01, 0, [.. edges.Select(e => new EdgeReport(e.Peer, e.Rate, 9, e.Seconds, 0))], []);
    }

    private Summary Run(params string[] changes) =>
        Runner.Run(Experiment.Parse("problem: { data: q.csv, loss: quadratic }\ngraph: star.edges\nstop: { time: 10 }\n", _temp["run.yaml"], changes), new() { Folder = _temp["out"], Predicts = false }).Summary;
}
