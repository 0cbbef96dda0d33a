using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Nodes;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Nodes.Engines.State;
using Gossip.Nodes.Engines.Timing;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Rounds.Tests;

/// <summary>Times on imagined machines against closed forms, and the events that slow and absent nodes leave.</summary>
public sealed class Simulated_machines
{
    private const int Nodes = 16;
    private static readonly Problem Linear = Counting.Problem("linear", Repository.Root);

    [Theory]
    [InlineData(1.0, 0.0, 50.0)]
    [InlineData(0.25, 0.0, 200.0)]
    [InlineData(1.0, 0.1, 50 * (1 + 2 * 4 * 0.1))] // up a binary tree of 16 nodes and down again
    public void Rounds_with_an_average_take_the_slowest_gradient_and_a_tree(double speed, double latency, double time)
    {
        RoundRunDefinition definition = Counting.Definition("allreduce-gd", Linear, Counting.Constant("ring:16"));
        Time(definition, Alike(definition.Weights) with { Speeds = Slow(speed), Latency = All(definition.Weights, latency) }, 50).ShouldBe(time, 1e-9);
    }

    [Fact]
    public void Rounds_with_neighbours_wait_for_them_and_so_in_time_for_the_slowest_of_all()
    {
        RoundRunDefinition definition = Counting.Definition("dgd", Linear, Counting.Constant("path:16"));
        Machines machines = Alike(definition.Weights) with { Speeds = Slow(0.5), Latency = All(definition.Weights, 0.25) };
        // node 0 takes 2 a round whatever the others do, and its neighbour waits for its message
        Time(definition, machines, 1).ShouldBe(2.25);
        Time(definition, machines, 100).ShouldBe(200.25);
        // where all are alike a round is a gradient and a message
        Time(definition, machines with { Speeds = Slow(1) }, 100).ShouldBe(125);
    }

    [Fact]
    public void Rounds_on_nodes_with_exponential_times_take_the_harmonic_number_on_average()
    {
        RoundRunDefinition definition = Counting.Definition("allreduce-gd", Linear, Counting.Constant("ring:16"));
        const int rounds = 4000;
        double harmonic = Enumerable.Range(1, Nodes).Sum(k => 1.0 / k), variance = Enumerable.Range(1, Nodes).Sum(k => 1.0 / (k * k));
        Time(definition, Alike(definition.Weights) with { Law = new ExponentialTime() }, rounds).ShouldBe(rounds * harmonic, 3.5 * Math.Sqrt(rounds * variance));
    }

    [Fact]
    public void Rounds_wait_until_who_is_away_is_back()
    {
        RoundRunDefinition definition = Counting.Definition("allreduce-gd", Linear, Counting.Constant("ring:16"));
        double all = Time(definition, Alike(definition.Weights), 2000), away = Time(definition, Alike(definition.Weights) with { AwayShare = 0.02, AwayFor = 3 }, 2000);
        // a node leaves after 147 units on average: sixteen nodes some 218 times, each to be waited for some three units
        (away - all).ShouldBeInRange(350, 1000);
    }

    [Fact]
    public void Without_rounds_time_is_the_walls_unless_links_are_slow()
    {
        RunDefinition definition = Decoupled();
        Machines machines = Alike(definition.Schedule);
        new EventTimingModel(definition, machines).At(7).ShouldBe(7);
        new EventTimingModel(definition, machines with { Latency = All(definition.Schedule, 0.05) }).At(7).ShouldBe(7);
        new EventTimingModel(definition, machines with { Latency = All(definition.Schedule, 0.5) }).At(7).ShouldBe(35, 1e-12);
    }

    [Fact]
    public void Without_overlap_the_busiest_node_computes_and_then_exchanges_with_one_neighbour_after_another()
    {
        RunDefinition ring = Decoupled();
        Machines machines = Alike(ring.Schedule) with { Overlap = false, ExchangeTimes = All(ring.Schedule, 0.5) };
        // χ₁ = 1/(λ(2 − 2 cos(2π/n))) and χ₂ = (n − 1)/(2nλ) have the product ½
        double rate = Math.Sqrt(15.0 / 16 / (2 - 2 * Math.Cos(Math.PI / 8)));
        new EventTimingModel(ring, machines).At(7).ShouldBe(7 * (1 + 2 * rate * 0.5), 1e-9);
        RoundRunDefinition star = Counting.Definition("dgd", Linear, Counting.Constant("star:16"));
        Time(star, machines with { ExchangeTimes = All(star.Weights, 0.5) }, 10).ShouldBe(10 * (1 + 15 * 0.5), 1e-9);
    }

    [Fact]
    public void A_slow_node_takes_fewer_gradients_and_changes_nothing_for_the_others()
    {
        RunDefinition definition = Decoupled();
        RecordedEvent[] before = [.. EventLog.Of(definition, 2000)], after = [.. EventLog.Of(definition with { Machines = Alike(definition.Schedule) with { Speeds = Slow(0.25) } }, 2000)];
        after.Where(e => !IsGradientOf(e, 0)).ShouldBe(before.Where(e => !IsGradientOf(e, 0)));
        after.Count(e => IsGradientOf(e, 0)).ShouldBeInRange(500 - 90, 500 + 90);
    }

    [Fact]
    public void Nothing_happens_at_a_node_that_is_away()
    {
        RunDefinition definition = Decoupled();
        Machines machines = Alike(definition.Schedule) with { AwayShare = 0.3, AwayFor = 20 };
        RecordedEvent[] all = [.. EventLog.Of(definition, 4000)], there = [.. EventLog.Of(definition with { Machines = machines }, 4000)];
        there.ShouldBeSubsetOf(all);
        Share(e => e.J < 0).ShouldBe(0.7, 0.03);
        Share(e => e.J >= 0).ShouldBe(0.49, 0.03);
        // a spell is a long silence of a node that would have had an event every third of a unit
        double longest = there.Where(e => e.I == 3 || e.J == 3).Select(e => e.Time).Pairwise((a, b) => b - a).Max();
        longest.ShouldBeGreaterThan(20);

        double Share(Func<RecordedEvent, bool> kind) => (double)there.Count(kind) / all.Count(kind);
    }

    [FullTheory]
    [LongData(0.2, 0.0)]
    [LongData(1.0, 0.2)]
    [InlineData(0.5, 0.1)]
    public void Decoupled_gossip_reaches_the_optimum_of_all_on_slow_and_absent_nodes_with_the_same_bits_on_actors(double speed, double share)
    {
        // exchanges need both ends: rates that make up for those that do not happen keep the run where it is safe
        RunDefinition alike = Decoupled(1 / ((1 - share) * (1 - share))), definition = alike with { Machines = Alike(alike.Schedule) with { Speeds = Slow(speed), AwayShare = share, AwayFor = 2 } };
        using NodeStates one = NodeStates.Start(definition.Method, definition.Objectives, Linear.Start), other = NodeStates.Start(definition.Method, definition.Objectives, Linear.Start);
        using SequentialRuntime sequential = new(definition, one);
        using ActorRuntime actors = new(definition, other, new(2, 3));
        sequential.Advance(1500);
        actors.Advance(1500);
        other.Digest().ShouldBe(one.Digest());
        double[] x = new double[16];
        for (int i = 0; i < Nodes; i++)
        {
            one.Estimate(i, x);
            for (int k = 0; k < Linear.Dimension; k++) x[k].ShouldBe(Linear.Optimum.Point[k], 1e-7);
        }
    }

    private static RunDefinition Decoupled(double factor = 1)
    {
        TimeVaryingGraph schedule = TimeVaryingGraph.Constant(UniformRates.Smallest(GraphSpec.Parse("ring:16", 0)).Scale(factor));
        return new() { Method = Dadao.Create(Linear.Mu, Linear.L, schedule.Chi1), Objectives = Linear.Objectives, Schedule = schedule, Seed = 5 };
    }

    private static Machines Alike(TimeVaryingGraph schedule) => new() { Speeds = Slow(1), Latency = All(schedule, 0), Seed = 11 };

    private static double[] Slow(double first) => [first, .. Enumerable.Repeat(1.0, Nodes - 1)];

    private static System.Collections.Immutable.ImmutableArray<double> All(TimeVaryingGraph schedule, double latency) => [.. Enumerable.Repeat(latency, schedule.Union.Edges.Length)];

    private static double Time(RoundRunDefinition definition, Machines machines, int rounds) => new RoundTimingModel(definition, machines).At(rounds);

    private static bool IsGradientOf(RecordedEvent e, int node) => e.I == node && e.J < 0;
}

internal static class Pairs
{
    public static IEnumerable<TTo> Pairwise<TFrom, TTo>(this IEnumerable<TFrom> all, Func<TFrom, TFrom, TTo> of) => all.Zip(all.Skip(1), of);
}
