using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Families.Graphs;
using Gossip.Topology;

namespace Gossip.Experiments.Tests;

public sealed class Graphs_drawn_anew : IDisposable
{
    private readonly Bench _bench = new(
        $"problem: {{ data: {Repository.Data("linear_n16_s0")} }}\nstop: {{ error: 1.0e-4, time: 5000 }}\n"
    );

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Differ_and_begin_with_the_fixed_graph()
    {
        using GossipSetup drawn = SetupOf("{ spec: 'regular:16,3', draws: 50, every: 1 }");
        using GossipSetup one = SetupOf("regular:16,3");

        drawn.Schedule.Graphs.Select(rated => string.Join(' ', rated.Graph.Edges)).Distinct().Count().ShouldBe(50);
        drawn.Schedule.Graphs[0].Graph.Edges.ShouldBe(one.Schedule.Graphs[0].Graph.Edges);
    }

    [Theory]
    [InlineData("{ schedule: ['regular:16,3', 'regular:16,3'], every: 1 }", true)]
    [InlineData("{ spec: ring:16, draws: 3, every: 1 }", true)]
    [InlineData("{ schedule: [ring:16, ring:16, star:16], every: 1 }", false)]
    [InlineData("{ schedule: ['regular:16,3', 'regular:16,3'], draws: 1, every: 1 }", false)]
    public void Get_a_note_where_they_only_seem_to_differ(string graph, bool hasNote)
    {
        using GossipSetup setup = SetupOf(graph);
        setup.Warnings.Any(note => note.Contains("same graph", StringComparison.Ordinal)).ShouldBe(hasNote);
    }

    [Fact]
    public void Lose_links_by_their_probability_and_the_others_keep_their_rates()
    {
        using GossipSetup failing = SetupOf("{ spec: complete:16, link-failure: 0.3, every: 1 }", "method=ad-psgd");
        using GossipSetup whole = SetupOf("complete:16", "method=ad-psgd");

        // of 6000 links, 4200 are up on average, with a deviation of 35
        failing.Schedule.Graphs.Sum(rated => rated.Graph.Edges.Length).ShouldBeInRange(4080, 4320);
        failing
            .Schedule.Graphs.SelectMany(rated => rated.Rates)
            .Distinct()
            .ShouldHaveSingleItem()
            .ShouldBe(whole.Schedule.Graphs[0].Rates[0], 1e-12);
    }

    [Theory]
    [InlineData("method=dadao")]
    [InlineData("edge-rates=optimal")]
    [InlineData("method=gradient-tracking")]
    public void Converge_although_failures_cut_a_ring(string change) =>
        _bench
            .Run("graph={ spec: ring:16, link-failure: 0.3, every: 1 }", change, "stop={ error: 0.01, time: 50000 }")
            .StopReason.ShouldBe(StopReason.Error);

    [Fact]
    public void Have_no_exchange_over_a_link_that_is_down()
    {
        const string Graph = "{ spec: ring:16, link-failure: 0.5, every: 2 }";
        _bench.Run($"graph={Graph}", "stop.time=20", "record.events=true");
        using GossipSetup setup = SetupOf(Graph);

        Dictionary<string, string>[] exchanges = [.. Reference.Rows(_bench["out"], "events.csv").Where(row => row["event"] == "exchange")];
        exchanges.Length.ShouldBeGreaterThan(100);
        foreach (Dictionary<string, string> row in exchanges)
            setup
                .Schedule.Graphs[(int)(Reference.Number(row["time"]) / 2)]
                .Graph.Edges.ShouldContain(Edge.Between((int)Reference.Number(row["i"]), (int)Reference.Number(row["j"])));
    }

    [Theory]
    [InlineData("{ spec: ring:16, draws: 5 }", "method=dadao", "graph.every")]
    [InlineData("{ spec: ring:16, link-failure: 0.99, draws: 2, every: 1 }", "method=dadao", "cut off in every draw")]
    [InlineData("{ spec: ring:16, link-failure: 0.3, every: 1 }", "method=adom-plus", "a connected graph in every draw")]
    [InlineData("{ spec: ring:16, link-failure: 0.3, every: 1 }", "method=fedavg", "one graph of servers")]
    public void Are_refused_where_they_cannot_work(string graph, string method, string expected) =>
        Should.Throw<InputException>(() => _bench.Run($"graph={graph}", method)).Message.ShouldContain(expected);

    private GossipSetup SetupOf(string graph, params string[] changes) => GossipSetup.Of(_bench.Read([$"graph={graph}", .. changes]));
}
