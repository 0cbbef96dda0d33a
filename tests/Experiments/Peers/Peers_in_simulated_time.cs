using Gossip.Peers;
using static Gossip.Experiments.Tests.Peers.SimulatedPeers;

namespace Gossip.Experiments.Tests.Peers;

public class Peers_in_simulated_time
{
    [Fact]
    public void Begin_with_the_oldest_weights_and_end_with_the_exact_mean()
    {
        SimulatedPeers world = Unlike(seed: 1, peers: 4, steps: 800);
        world.RunToEnd();
        foreach (Loop loop in world.Loops)
            loop.AtStart.ShouldAllBe(x => x == 10);
        float[] mean =
        [
            .. Enumerable.Range(0, Weights + Statistics).Select(k => (float)world.Loops.Average(loop => (double)loop.Frozen![k])),
        ];
        foreach (Loop loop in world.Loops)
            loop.X.ShouldBe(mean);
        // The optima are 0, 1, 2 and 3.
        mean[..Weights].Average().ShouldBe(1.5f, 0.05f);
    }

    [Theory]
    [InlineData(2, 6)]
    [InlineData(4, 6)]
    [InlineData(8, 6)]
    [InlineData(4, 40)]
    public void Exchange_the_whole_model_once_in_H_steps(int peers, double every)
    {
        SimulatedPeers world = new(2);
        for (int k = 0; k < peers; k++)
            world.Add(1, peers, steps: 2000, every: every);
        world.RunToEnd();
        world.Loops.Average(loop => loop.Node.Every).ShouldBe(every, 0.1 * every);
    }

    [Fact]
    public void Take_nothing_from_a_newcomer()
    {
        SimulatedPeers world = new(3);
        Loop[] first = [world.Add(1, 2, steps: 2000), world.Add(1, 2, steps: 2000)];
        world.RunUntil(() => first[0].Node.Steps > 500);
        Loop late = world.Add(-100, 2, steps: 100);
        world.RunUntil(() => late.Node.Steps > 0);
        late.Node.Clock.ShouldBeInRange(480, 620);
        world.RunToEnd();
        world.Loops.ShouldAllBe(loop => loop.X.All(x => x == 1));
    }

    [Fact]
    public void Replace_the_model_of_a_seed_that_restarts_alone()
    {
        SimulatedPeers world = new(4);
        Loop old = world.Add(1, 1, steps: 2000);
        world.RunUntil(() => old.Node.Steps > 100);
        world.Reaches = (_, _) => false;
        Loop restarted = world.Add(-100, 1, steps: 1000);
        world.RunUntil(() => restarted.Node.Steps > 100);
        world.Reaches = (_, _) => true;
        world.RunToEnd();
        world.Loops.ShouldAllBe(loop => loop.X.All(x => x == 1));
    }

    [Fact]
    public void Share_a_clock_that_is_the_mean_of_their_steps()
    {
        SimulatedPeers world = new(5);
        Loop[] loops = [world.Add(1, 2, 0, seconds: 0.01), world.Add(1, 2, 0, seconds: 0.05)];
        Array.ForEach(loops, loop => loop.GoesOn = () => loop.Node.Clock < 600);
        world.RunToEnd();
        loops[0].Node.Steps.ShouldBeInRange(960, 1040);
        loops[1].Node.Steps.ShouldBeInRange(190, 215);
    }

    /// <summary>Replies take many steps here, so some arrive after the end of a loop.</summary>
    [Fact]
    public void Keep_the_clock_at_which_their_loop_has_ended()
    {
        for (ulong seed = 0; seed < 100; seed++)
        {
            SimulatedPeers world = new(seed) { Latency = 0.05 };
            Loop[] loops = [.. Enumerable.Range(1, 3).Select(k => world.Add(1, 3, 0, seconds: 0.001 * k))];
            Array.ForEach(loops, loop => loop.GoesOn = () => GoesOn(loop));

            world.RunToEnd();

            loops.Min(loop => loop.Node.Clock).ShouldBeGreaterThanOrEqualTo(300, $"seed {seed}");
        }

        // As in a cluster, a loop at its end takes no step while it waits for a reply that may move its clock.
        static bool GoesOn(Loop loop)
        {
            loop.PausedUntil = loop.Node.Clock < 300 ? 0 : double.PositiveInfinity;
            return loop.Node.Clock < 300 || loop.Node.IsClockProposed;
        }
    }

    [Theory]
    [InlineData(float.NaN)]
    [InlineData(float.PositiveInfinity)]
    public void Are_not_infected_by_weights_that_are_not_finite(float bad)
    {
        SimulatedPeers world = Unlike(seed: 6, peers: 3, steps: 400);
        world.RunUntil(() => world.Loops[0].Node.Steps > 100);
        world.Loops[0].Train = x => x[1234] = bad;
        world.RunToEnd();
        world.Loops.ShouldAllBe(loop => loop.X.SequenceEqual(world.Loops[1].X) && loop.Failure == null);
        world.Loops[0].X[..Weights].ShouldAllBe(x => Math.Abs(x - 1.5) < 0.2);
        world.Loops[1].Notices.ShouldContain(line => line.Contains("weights of p0 are not finite"));
    }

    [Fact]
    public void Fail_where_no_peer_has_finite_weights()
    {
        SimulatedPeers world = Unlike(seed: 7, peers: 2, steps: 50);
        world.Loops.ForEach(loop => loop.Train = x => Array.Fill(x, float.NaN));
        world.RunToEnd();
        world.Loops.ShouldAllBe(loop => loop.Failure!.Contains("no peer has finite weights"));
    }

    [Fact]
    public void Mix_on_while_one_evaluates()
    {
        SimulatedPeers world = Unlike(seed: 8, peers: 3, steps: 6000);
        world.RunUntil(() => world.Loops[0].Node.Steps > 100);
        world.Loops[0].PausedUntil = world.Now + 50;
        // For two seconds, the pause looks like a long step, and holds fragments.
        world.RunUntil(() => world.Loops[1].Node.Steps == 500);
        double before = world.Loops[1].Node.Exchanges;
        world.RunUntil(() => world.Loops[1].Node.Steps == 5000);
        // One of its two edges is silent.
        (4500 / (world.Loops[1].Node.Exchanges - before)).ShouldBe(2 * 6, 1);
    }

    [Fact]
    public void Agree_on_one_model_whoever_dies_or_comes_at_whatever_moment()
    {
        for (ulong seed = 0; seed < (Effort.IsLong ? 3000ul : 60); seed++)
        {
            SimulatedPeers world = new(seed) { Latency = seed % 3 == 0 ? 0.05 : 0.002, Losses = seed % 2 == 0 ? 0.03 : 0 };
            for (int k = 0; k < 4; k++)
                world.Add(k, 4, steps: 60 + 10 * k, lead: seed % 5 < 3 ? 8 : null).Train = Towards(k);
            // Deaths fall into every phase, also into the final mean.
            PeerPhase phase = (PeerPhase)(3 + (int)(4 * world.Uniform()));
            world.RunUntil(() => world.Loops.Any(loop => loop.Node.Phase >= phase));
            for (int death = 0; death <= (int)(seed % 3); death++)
            {
                Loop victim = world.Loops[(int)(4 * world.Uniform())];
                world.After(world.Latency * 20 * world.Uniform(), () => victim.IsDead = true);
            }
            if (phase == PeerPhase.Training)
                world.Add(-100, 4, steps: 20).Train = Towards(1);
            world.RunToEnd();
            Loop[] survivors = [.. world.Loops.Where(loop => !loop.IsDead)];
            string story =
                $"seed {seed}: {string.Join("; ", survivors.SelectMany(loop => loop.Notices.Select(line => $"{loop.Name}: {line}")))}";
            survivors.Select(loop => string.Join(' ', loop.X)).Distinct().Count().ShouldBe(1, story);
            survivors.ShouldAllBe(loop => loop.Failure == null);
            survivors[0].X.ShouldAllBe(x => x > -1 && x < 4, $"seed {seed}");
        }
    }

    [Fact]
    public void Agree_on_one_model_whoever_pauses_or_loads_a_checkpoint_and_however_late_a_newcomer_is()
    {
        for (ulong seed = 0; seed < (Effort.IsLong ? 1500ul : 30); seed++)
        {
            SimulatedPeers world = new(seed)
            {
                Latency = seed % 3 == 0 ? 0.05 : 0.002,
                Losses = seed % 4 == 0 ? 0.03 : 0,
                Rate = seed % 2 == 0 ? double.PositiveInfinity : Weights,
            };
            double lead = seed % 5 < 3 ? 8 : double.PositiveInfinity;
            for (int k = 0; k < 3; k++)
                world.Add(k, 3, steps: 10 + (int)(150 * world.Uniform()), seconds: 0.03, lead: lead).Train = Towards(k);
            world.RunUntil(() => world.Loops.All(loop => loop.Node.Phase >= PeerPhase.Training));
            for (int events = 0; events < 5; events++)
                world.After(8 * world.Uniform(), () => Disturb(world, lead));
            world.RunToEnd();
            Loop[] survivors = [.. world.Loops.Where(loop => !loop.IsDead)];
            survivors.Select(loop => string.Join(' ', loop.X)).Distinct().Count().ShouldBeLessThan(2, $"seed {seed}");
            survivors.ShouldAllBe(loop => loop.Failure == null && loop.X.All(x => x > -1 && x < 4), $"seed {seed}");
        }
    }

    /// <summary>A newcomer comes, or a peer dies, pauses or loads a checkpoint. Once a peer has the mean, newcomers would begin a run of their own.</summary>
    private static void Disturb(SimulatedPeers world, double lead)
    {
        Loop loop = world.Loops[(int)(world.Loops.Count * world.Uniform())];
        switch (world.Uniform())
        {
            case < 0.3 when world.Loops.All(each => each.Node.Phase <= PeerPhase.Training || each.Node.Phase == PeerPhase.Finished):
                world.Add(3, 1, steps: 20, seconds: 0.03, lead: lead).Train = Towards(1);
                break;
            case < 0.4:
                loop.IsDead = true;
                break;
            case < 0.7:
                loop.PausedUntil = world.Now + 6 * world.Uniform();
                break;
            case < 1 when loop.Node.Phase == PeerPhase.Training:
                Array.Fill(loop.X, 3);
                loop.Call(node => node.Replace());
                break;
        }
    }

    private static SimulatedPeers Unlike(ulong seed, int peers, int steps)
    {
        SimulatedPeers world = new(seed);
        for (int k = 0; k < peers; k++)
            world.Add(10 + k, peers, steps).Train = Towards(k);
        return world;
    }

    internal static Action<float[]> Towards(float optimum) =>
        x =>
        {
            for (int k = 0; k < x.Length; k++)
                x[k] -= 0.02f * (x[k] - optimum);
        };
}
