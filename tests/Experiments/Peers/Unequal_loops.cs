using Gossip.Peers;
using static Gossip.Experiments.Tests.Peers.Peers_in_simulated_time;
using static Gossip.Experiments.Tests.Peers.SimulatedPeers;

namespace Gossip.Experiments.Tests.Peers;

/// <summary>Two loops pull the weights to 0 and to 2, so that a model with the data of both is near 1.</summary>
public class Unequal_loops
{
    private const double Lead = PeerSettings.UsualLead;

    [Fact]
    public void Stay_within_their_lead_and_take_no_longer_than_the_slower_one()
    {
        (SimulatedPeers world, Loop fast, Loop slow) = Pair(400, 400, slowSeconds: 0.02);
        long most = 0;
        world.RunUntil(() => (most = Math.Max(most, fast.Node.Steps - slow.Node.Steps)) < 0 || slow.Node.Steps == 400);
        most.ShouldBe((long)Lead);
        world.Now.ShouldBe(400 * 0.02, 0.5);
        world.RunToEnd();
        fast.X[..Weights].Average().ShouldBe(1, 0.1);
        fast.Notices.Concat(slow.Notices).ShouldAllBe(line => line.Contains("waiting") || line.Contains("has joined"));
    }

    [Fact]
    public void Never_wait_with_an_infinite_lead()
    {
        (SimulatedPeers world, Loop fast, Loop slow) = Pair(400, 400, slowSeconds: 0.02, lead: double.PositiveInfinity);
        world.RunUntil(() => fast.Node.Steps == 400);
        slow.Node.Steps.ShouldBeInRange(190, 210);
    }

    [Fact]
    public void Wait_for_steps_that_are_longer_than_a_pause()
    {
        (SimulatedPeers world, Loop fast, Loop slow) = Pair(100_000, 40, slowSeconds: 10);
        world.RunUntil(() => slow.Node.Steps == 10);
        long before = fast.Node.Steps;
        world.RunUntil(() => slow.Node.Steps == 30);
        (fast.Node.Steps - before).ShouldBe(20);
    }

    [Fact]
    public void Keep_the_data_of_a_loop_that_ends_early_and_say_so()
    {
        (SimulatedPeers world, Loop early, Loop late) = Pair(200, 800);
        world.RunUntil(() => late.Node.Steps == 220);
        float[] kept = [.. early.X];
        world.RunToEnd();
        early.Frozen.ShouldBe(kept);
        late.X[..Weights].Average().ShouldBe(1, 0.25);
        late.Notices.ShouldContain(line => line.StartsWith("p0 has ended its loop after 200 steps. Its weights hold"));
    }

    [Fact]
    public void Outrun_a_loop_that_ends_very_early_and_say_so()
    {
        (SimulatedPeers world, Loop early, Loop late) = Pair(10, 1000);
        world.RunToEnd();
        // The early model has the weight 5 · 10/1000.
        late.X[0].ShouldBe((float)((0.05 * early.Frozen![0] + late.Frozen![0]) / 1.05), 1e-6);
        late.Frozen[0].ShouldBe(2, 0.05);
        late.Notices.ShouldContain(line => line.Contains("the model forgets its data"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Are_held_for_two_seconds_by_a_peer_that_pauses_or_dies(bool dies)
    {
        (SimulatedPeers world, Loop runs, Loop stops) = Pair(3000, 3000);
        world.RunUntil(() => runs.Node.Steps == 100);
        (stops.IsDead, stops.PausedUntil) = (dies, world.Now + 10);
        world.RunUntil(() => runs.Node.Steps == 3000);
        world.Now.ShouldBe(3000 * 0.01 + 2, 1);
    }

    [Fact]
    public void Take_nothing_from_a_peer_that_returns_from_a_long_pause()
    {
        (SimulatedPeers world, Loop runs, Loop pauses) = Pair(2000, 2000);
        (runs.Train, pauses.Train) = (Towards(2), Towards(2));
        world.RunUntil(() => pauses.Node.Steps == 5);
        pauses.PausedUntil = world.Now + 10;
        world.RunUntil(() => runs.Node.Steps == 700);
        Lowest(world, runs).ShouldBeGreaterThan(1.98f);
        pauses.Notices.ShouldContain(line => line.Contains("steps in a pause; it takes the model of the others"));
    }

    [Fact]
    public void Take_nothing_from_a_newcomer_that_loads_an_old_checkpoint()
    {
        SimulatedPeers world = new(1);
        Loop runs = world.Add(2, 1, 1000, lead: Lead);
        world.RunUntil(() => runs.Node.Steps == 100);
        LoadsAtItsStart(world.Add(5, 1, 500, lead: Lead), 0);
        Lowest(world, runs).ShouldBe(2);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(0, 1)]
    public void Continue_from_a_checkpoint_that_is_loaded_before_anybody_has_trained(params int[] loading)
    {
        SimulatedPeers world = new(1);
        Loop[] loops = [world.Add(0, 2, 100, lead: Lead), world.Add(0, 2, 100, seconds: 0.05, lead: Lead)];
        Array.ForEach(loading, k => LoadsAtItsStart(loops[k], 7));
        world.RunToEnd();
        loops.ShouldAllBe(loop => loop.X.All(x => x == 7));
    }

    [Fact]
    public void Continue_with_the_weights_and_the_clock_that_have_the_most_steps()
    {
        SimulatedPeers world = new(1);
        Loop[] loops = [world.Add(0, 2, 100), world.Add(7, 2, 100, before: 5000)];
        world.RunToEnd();
        loops.ShouldAllBe(loop => loop.X.All(x => x == 7) && Math.Abs(loop.Node.Clock - 5100) < 5);
    }

    [Fact]
    public void Have_numbers_of_their_own_and_pass_on_that_of_a_dead_peer()
    {
        SimulatedPeers world = new(1) { Latency = 0.05 };
        Loop[] first = [.. Enumerable.Range(0, 4).Select(k => world.Add(k, 4, 5000))];
        world.RunUntil(() => first.All(loop => loop.Node.Steps > 0));
        first.Select(loop => loop.Node.Index).ShouldBe([0, 1, 2, 3]);
        first[1].IsDead = true;
        Loop[] later = [world.Add(9, 1, 10), world.Add(9, 1, 10)];
        world.RunUntil(() => later.All(loop => loop.Node.Steps > 0));
        later.Select(loop => loop.Node.Index).ShouldBe([1, 4]);
    }

    [Fact]
    public void Hear_that_their_links_are_too_slow()
    {
        SimulatedPeers world = new(1) { Latency = 0.5 };
        Loop[] loops = [world.Add(1, 2, 2000), world.Add(1, 2, 2000)];
        world.RunToEnd();
        loops.ShouldAllBe(loop => loop.Notices.Count(line => line.Contains("instead of 6, which makes the model worse")) == 1);
    }

    [Fact]
    public void Fail_where_their_frozen_weights_have_come_to_differ()
    {
        (SimulatedPeers world, Loop first, _) = Pair(50, 50);
        first.Unshared = "changed";
        world.RunToEnd();
        world.Loops.ShouldAllBe(loop => loop.Failure!.Contains("ends with other frozen weights"));
    }

    private static (SimulatedPeers World, Loop First, Loop Second) Pair(
        int steps,
        int others,
        double slowSeconds = 0.01,
        double lead = Lead
    )
    {
        SimulatedPeers world = new(1);
        (Loop first, Loop second) = (world.Add(1, 2, steps, lead: lead), world.Add(1, 2, others, slowSeconds, lead: lead));
        (first.Train, second.Train) = (Towards(0), Towards(2));
        return (world, first, second);
    }

    private static void LoadsAtItsStart(Loop loop, float checkpoint) =>
        loop.Train = x =>
        {
            if (loop.Node.Steps > 0)
                return;
            Array.Fill(x, checkpoint);
            loop.Call(node => node.Replace());
        };

    /// <summary>Runs to the end, and returns the smallest weight that a loop has had.</summary>
    private static float Lowest(SimulatedPeers world, Loop loop)
    {
        float lowest = float.PositiveInfinity;
        loop.Train += x => lowest = Math.Min(lowest, x.Take(Weights).Min());
        world.RunToEnd();
        return lowest;
    }
}
