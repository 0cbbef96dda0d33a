using System.Collections.Concurrent;
using Gossip.Dashboard.Feeds;
using Gossip.Dashboard.Views;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Cluster.Tests;

/// <summary>
/// The page and the status ask a process over TCP, which notes what they want. Its two nodes have 1 and 3 in their first entries, so
/// their consensus distance is 1. The members' last measurement of it was 0.25.
/// </summary>
public sealed class Onlookers_fetch_no_large_model : IAsyncDisposable
{
    private const int Small = 10;
    private const int Large = 500_000;

    private readonly Transport _process = TcpTransport.Start(new() { Identity = "process" }, HandshakeFrame.ThisVersion);
    private readonly ClusterClient _client = new(new() { Identity = "onlooker" });
    private readonly ConcurrentQueue<Detail> _asked = [];
    private readonly DashboardState _board = new();

    public ValueTask DisposeAsync() => _process.DisposeAsync();

    [Fact]
    public async Task A_page_that_nobody_watches_fetches_none_and_still_feeds_the_metrics()
    {
        Answer(Small);
        ConcurrentDictionary<string, double> gauges = [];
        ClusterFeed feed = new(_board, "run") { Measured = cells => cells.ToList().ForEach(cell => gauges[cell.Column] = cell.Value) };
        await using ClusterSource source = new(_client, [_process.Address], feed);

        await Probes.Until(() => Task.FromResult(gauges.GetValueOrDefault("consensus_distance") == 0.25));
        int before = _asked.Count;
        await Probes.Until(() => Task.FromResult(_asked.Count > before));

        _asked.ShouldAllBe(detail => detail == Detail.Counts);
    }

    [Fact]
    public async Task An_open_page_shades_the_nodes_of_a_small_run()
    {
        Answer(Small);
        await using ClusterSource source = new(_client, [_process.Address], new(_board, "run"));
        await Probes.Until(() => Task.FromResult(Read().Nodes.Select(node => node.Error).SequenceEqual(["1", "1"])));
        ConsensusOnThePage().ShouldBe("1");
    }

    [Fact]
    public async Task An_open_page_shows_what_the_members_of_a_large_run_have_measured()
    {
        Answer(Large);
        await using ClusterSource source = new(_client, [_process.Address], new(_board, "run"));

        await Probes.Until(() => Task.FromResult(ConsensusOnThePage() == "0.25"));
        int before = _asked.Count;
        await Probes.Until(() => Task.FromResult(_asked.Count > before + 2));

        _asked.ShouldAllBe(detail => detail == Detail.Counts);
    }

    [Theory]
    [InlineData(Small, 1, 1)]
    [InlineData(Large, 0.25, 0)]
    public async Task The_status_fetches_only_small_models_and_these_once(int dimension, double consensus, int fetches)
    {
        Answer(dimension);
        await using ClusterInspector visit = ClusterInspector.Through(_client, _process.Address, new() { Name = "status", Nodes = [] });
        ClusterStatus status = await visit.Look(TimeSpan.Zero, TestContext.Current.CancellationToken);
        status.ConsensusDistance.ShouldBe(consensus);
        _asked.Count(detail => detail != Detail.Counts).ShouldBe(fetches);
    }

    private RunStatus Read()
    {
        Cursor start = default;
        return _board.Read(ref start).Present;
    }

    private string? ConsensusOnThePage() => Read().Tiles.SingleOrDefault(tile => tile.Name == "consensus distance")?.Value;

    private void Answer(int dimension)
    {
        _ = new ReportHandler(_process, detail => Task.FromResult(Report(detail)), _ => { });

        ProcessReport Report(Detail detail)
        {
            _asked.Enqueue(detail);
            double time = _asked.Count;
            NodeReport Node(int node) =>
                new(node, time, 0, 0, 0, 0, [], detail == Detail.Counts ? [] : [1 + 2 * node, .. new double[dimension - 1]]);
            return new("process", 1, Epoch: 1, Members: 2, "", time, Unit: 1, Margin: 1, 0, [], [Node(0), Node(1)])
            {
                Lane = _process.Address,
                AllNodes = 2,
                Dimension = dimension,
                Measured = new Dictionary<string, double> { ["time"] = time, ["consensus_distance"] = 0.25 },
            };
        }
    }
}
