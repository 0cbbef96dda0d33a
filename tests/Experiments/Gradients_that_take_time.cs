using Gossip.Nodes.Engines.Events;
using Gossip.Nodes.Engines.State;
using Gossip.Runs.Families.Graphs;

namespace Gossip.Experiments.Tests;

/// <summary>Four nodes with the objectives (x − i)², whose optimum is 1.5.</summary>
public sealed class Gradients_that_take_time : IDisposable
{
    private const string Slow = "nodes.speed={ 3: 0.2 }";
    private readonly Bench _bench = new(
        """
        problem: { loss: least-squares, data: nodes }
        graph: ring:4
        nodes: { timed-gradients: true }
        stop: { time: 50 }
        """
    );

    public Gradients_that_take_time()
    {
        for (int node = 0; node < 4; node++)
            _bench.Write(
                $"nodes/{node}.csv",
                [
                    [1, node],
                ]
            );
    }

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("nodes.speed={ 3: 1 }", 1.25, 1)]
    [InlineData("nodes.speed={ 3: 0.2 }", 1.25, 5)]
    [InlineData("nodes.speed={ 3: 0.1 }", 2.5, 10)]
    [InlineData("links.latency=0.5", 5, 1)]
    public void Are_as_many_as_a_queue_with_four_waiting_places_serves(string machines, double unit, double slowest)
    {
        const double Time = 20_000;
        using GossipSetup setup = GossipSetup.Of(_bench.Read(machines, "edge-rates.total=8"));
        using IRuntime run = setup.Runtime();

        run.Advance(Time);

        setup.Wall().At(1).ShouldBe(unit, 1e-12);
        (run.State.GradientsOf(0) / Time).ShouldBe(Served(1 / unit), 0.02);
        (run.State.GradientsOf(3) / Time).ShouldBe(Served(slowest / unit), 0.02);
        (run.Exchanges / Time).ShouldBe(8, 0.1);
    }

    /// <summary>Without exchanges between its start and end, a gradient would be that of the x which it changes.</summary>
    [Fact]
    public void Are_taken_at_the_x_of_their_start()
    {
        using GossipSetup setup = GossipSetup.Of(_bench.Read(Slow, "method={ name: ad-psgd, step-size: 0.1 }"));
        double[] x = new double[4];
        double?[] started = new double?[4];
        int stale = 0;
        foreach ((_, int i, int j) in EventLog.Of(setup.Definition, 50))
        {
            if (j >= 0)
            {
                x[i] = x[j] = (x[i] + x[j]) / 2;
                continue;
            }
            stale += started[i] is { } then && then != x[i] ? 1 : 0;
            (x[i], started[i]) = started[i] is { } at ? (x[i] - 0.1 * 2 * (at - i), null) : (x[i], (double?)x[i]);
        }
        using IRuntime run = setup.Runtime();

        run.Advance(50);

        stale.ShouldBeGreaterThan(20);
        for (int node = 0; node < 4; node++)
            run.State.Row(node, 0)[0].ShouldBe(x[node], 1e-12);
    }

    [Theory]
    [InlineData("method={ name: dadao, constants: tuned, falling-mu: true };problem.mu=0.01")]
    [InlineData("method=a2cid2;nodes.downtime.fraction=0.2")]
    [InlineData("method={ name: ad-psgd, memory: true };exchange.bits=4")]
    [InlineData("problem.regulariser.l1=0.1;graph={ schedule: [ring:4, star:4], every: 1 }")]
    public void Give_the_same_bits_on_actors_and_after_a_checkpoint(string changes)
    {
        string[] all = [Slow, .. changes.Split(';')];
        using GossipSetup oneLoop = GossipSetup.Of(_bench.Read(all));
        using GossipSetup actors = GossipSetup.Of(
            _bench.Read([.. all, "runtime={ kind: actors, threads: 2 }", "actors.nodes-per-actor=1"])
        );
        using IRuntime whole = oneLoop.Runtime();
        whole.Advance(30);
        foreach ((GossipSetup first, GossipSetup second, double cut) in new[] { (oneLoop, actors, 7.3), (actors, oneLoop, 12.0) })
        {
            using IRuntime before = first.Runtime();
            using IRuntime after = second.Runtime();
            using MemoryStream checkpoint = new();
            before.Advance(cut / 2);
            before.Advance(cut);
            before.Save(new(checkpoint));
            checkpoint.Position = 0;

            after.Load(new(checkpoint));
            after.Advance(30);

            after.State.Digest().ShouldBe(whole.State.Digest());
            after.Gradients.ShouldBe(whole.Gradients);
        }
    }

    [Theory]
    [InlineData("ad-psgd")]
    [InlineData("a2cid2")]
    public void Weigh_a_slow_node_by_its_count_where_a_note_says_so(string method)
    {
        string[] changes = [Slow, $"method={{ name: {method}, step-size: 0.001 }}", "stop.time=10000", "record.state=true"];
        double weighted = (3 * Served(0.8) + 3 * Served(4)) / (3 * Served(0.8) + Served(4));

        _bench.Run(changes);

        _bench.Estimates().Average(x => x[0]).ShouldBe(weighted, 0.05);
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("their data do not count equally");
    }

    [Theory]
    [InlineData("dadao")]
    [InlineData("{ name: ad-psgd, memory: true }")]
    public void Leave_exact_methods_exact(string method)
    {
        _bench.Run(Slow, $"method={method}", "stop.time=2000", "record.state=true");

        _bench.Estimates().ShouldAllBe(x => Math.Abs(x[0] - 1.5) < 1e-9);
        File.ReadAllText(_bench["out/report.html"]).ShouldNotContain("count more");
    }

    [Fact]
    public void Make_a_round_last_as_long_as_its_slowest() =>
        _bench.Run(Slow, "method=allreduce-nesterov").SimulatedTime!.Value.ShouldBe(50 * 5, 1e-9);

    /// <summary>
    /// Gradients per unit, if each takes d units: the queue M/D/1/5. Let πₖ be the chance that a gradient ends with k ticks waiting, and aₖ that of
    /// k ticks during a gradient. Then πₖ = π₀aₖ + Σ πⱼaₖ₊₁₋ⱼ over j = 1 to k + 1, and a node without a waiting tick rests for one unit on average.
    /// </summary>
    private static double Served(double d)
    {
        double[] a = [.. new[] { 1, 1, 2, 6 }.Select((factorial, k) => Math.Exp(-d) * Math.Pow(d, k) / factorial)];
        double[] π = [1, 0, 0, 0, 0];
        for (int k = 0; k < 4; k++)
            π[k + 1] = (π[k] - π[0] * a[k] - Enumerable.Range(1, k).Sum(j => π[j] * a[k + 1 - j])) / a[0];
        return 1 / (d + π[0] / π.Sum());
    }
}
