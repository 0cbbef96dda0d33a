using Gossip.Peers;
using static Gossip.Experiments.Tests.Peers.SimulatedPeers;

namespace Gossip.Experiments.Tests.Peers;

/// <summary>Peers whose clock is the sum of all steps, in simulated time.</summary>
public class Peers_of_a_pool
{
    [Theory]
    [InlineData(1ul, 0)]
    [InlineData(2ul, 0.05)]
    [InlineData(3ul, 0.2)]
    public void Count_each_step_once_whoever_comes_and_goes(ulong seed, double losses)
    {
        SimulatedPeers world = new(seed) { Losses = losses };
        Loop first = world.AddToPool(0, end: 20_000);
        world.After(1, () => world.AddToPool(0, end: 20_000));
        world.After(2, () => world.AddToPool(0, end: 20_000));
        world.After(40, () => first.IsDead = true);
        world.After(45, () => world.AddToPool(0, end: 20_000));

        world.RunToEnd();

        long taken = world.Loops.Sum(loop => loop.Node.Steps);
        // Only the last steps of the dead peer may have gone unheard.
        world.Loops.Skip(1).ShouldAllBe(loop => loop.Node.Clock <= taken && loop.Node.Clock >= taken - 5);
        taken.ShouldBeInRange(20_000, 20_010);
    }

    [Fact]
    public void End_sooner_with_a_slow_machine_than_without()
    {
        SimulatedPeers world = new(1);
        Loop fast = world.AddToPool(0, end: 2200, seconds: 0.01);
        Loop slow = world.AddToPool(0, end: 2200, seconds: 0.1);

        world.RunToEnd();

        // Together they take 110 steps a second, and the fast one alone would need 22 s.
        world.Now.ShouldBe(20, tolerance: 1);
        ((double)fast.Node.Steps / slow.Node.Steps).ShouldBe(10, tolerance: 0.5);
        slow.X.ShouldBe(fast.X);
    }

    [Fact]
    public void Are_not_moved_by_the_first_steps_of_a_newcomer()
    {
        SimulatedPeers world = new(1);
        Loop settled = world.AddToPool(1, end: 3000);
        world.RunUntil(() => settled.Node.Steps == 500);
        Loop newcomer = world.AddToPool(7, end: 3000);
        newcomer.Train = x => Shift(x, newcomer.Node.Steps < 3 ? 1 : 0);
        double furthest = 0;

        world.RunUntil(() => (furthest = Math.Max(furthest, Math.Abs(settled.X[..Weights].Average() - 1))) < 0 || settled.HasEnded);

        newcomer.AtStart.ShouldAllBe(number => number == 1);
        // A plain mean would move the settled peer by half of the three steps.
        furthest.ShouldBeLessThan(0.01);
    }

    [Fact]
    public void Do_not_repeat_what_one_has_learned_alone()
    {
        SimulatedPeers world = new(1);
        Loop settled = world.AddToPool(1, end: 9000);
        Loop lost = world.AddToPool(1, end: 9000);
        world.RunUntil(() => settled.Node.Steps == 500);
        lost.IsDead = true;
        settled.Train = x => Shift(x, settled.Node.Steps is >= 3000 and < 3010 ? 1 : 0);
        world.RunUntil(() => settled.Node.Steps == 4000);

        world.AddToPool(7, end: 9000);
        world.RunToEnd();

        settled.X[..Weights].Average().ShouldBe(11, tolerance: 0.1);
    }

    [Theory]
    [InlineData(0, 5000, 2)]
    [InlineData(5000, 0, 1)]
    public void Go_on_from_the_further_model_when_two_parts_meet(long ofOlder, long ofYounger, float further)
    {
        SimulatedPeers world = new(1);
        world.Reaches = (_, _) => world.Now > 5;
        Loop older = world.AddToPool(1, end: 8000, before: ofOlder);
        Loop younger = world.AddToPool(2, end: 8000, before: ofYounger);

        world.RunToEnd();

        older.X.Concat(younger.X).ShouldAllBe(number => number == further);
        // The parts meet within six seconds. Until then, the steps of the other part are not in that model, and do not count.
        (older.Node.Steps + younger.Node.Steps).ShouldBeInRange(3500, 3600);
    }

    [Theory]
    [InlineData(1, 0.0133, 1)]
    [InlineData(1, 0.008, 2)]
    [InlineData(1, 0.01, 1)]
    [LongData(2, 0.0133, 1)]
    [InlineData(2, 0.008, 2)]
    [LongData(2, 0.01, 1)]
    public void Count_only_the_steps_of_the_part_that_holds_after_a_cut(int size, double secondsOfSecond, int holds)
    {
        for (ulong seed = 0; seed < Effort.Of(2UL, 4UL); seed++)
        {
            SimulatedPeers world = new(seed);
            int end = 8000 * size;
            for (int k = 0; k < 2 * size; k++)
                world.AddToPool(0, end, seconds: PartOf(k) == 1 ? 0.01 : secondsOfSecond);
            Loop[] lost = [.. world.Loops.Where((_, k) => PartOf(k) != holds)];
            world.RunUntil(() => world.Loops[0].Node.Clock >= 1000);
            long atCut = lost.Sum(loop => loop.Node.Steps);
            world.Reaches = (from, to) => lost.Contains(from) == lost.Contains(to);
            double healed = world.Now + (seed == 0 ? 10 : 40) + world.Uniform();
            world.RunUntil(() => world.Now > healed);
            long dropped = lost.Sum(loop => loop.Node.Steps) - atCut;
            // Only an adoption and the final mean move the statistics.
            foreach ((int k, Loop loop) in world.Loops.Index())
                loop.X.AsSpan(Weights).Fill(PartOf(k));
            world.Reaches = (_, _) => true;

            world.RunToEnd();

            world.Loops.SelectMany(loop => loop.X[Weights..]).ShouldAllBe(number => number == holds);
            // The parts meet within a second.
            (world.Loops.Sum(loop => loop.Node.Steps) - dropped).ShouldBeInRange(end, end + 150 * size);
        }

        // The first part has the oldest peer and the youngest.
        static int PartOf(int peer) => peer is 0 or 3 ? 1 : 2;
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Keep_old_weights_out_of_the_final_mean_of_a_peer_that_has_finished(bool isCutOff)
    {
        SimulatedPeers world = new(1);
        Loop finished = world.AddToPool(0, end: 2000);
        Loop absent = world.AddToPool(0, end: 2000, seconds: 0.02);
        world.RunUntil(() => finished.Node.Clock >= 1200);
        double back = world.Now + 12;
        if (isCutOff)
            world.Reaches = (_, _) => world.Now > back;
        else
            absent.PausedUntil = back;
        world.RunUntil(() => finished.Node.Phase == PeerPhase.Finished);
        Array.Fill(finished.X, 1);

        world.RunToEnd();

        finished.X.Concat(absent.X).ShouldAllBe(number => number == 1);
        finished.Node.Clock.ShouldBeInRange(2000, 2005);
    }

    /// <summary>Each step of the other peer adds one, so the weights tell how many of them the model has.</summary>
    [Theory]
    [InlineData(4, false)]
    [InlineData(10, false)]
    [InlineData(4, true)]
    [InlineData(10, true)]
    public void Count_the_steps_during_a_freeze_only_with_their_weights(double seconds, bool doesOtherDie)
    {
        SimulatedPeers world = new(1);
        Loop sleeper = world.AddToPool(0, end: 5000);
        Loop other = world.AddToPool(0, end: 5000);
        world.RunUntil(() => sleeper.Node.Clock >= 500);
        double wakes = sleeper.FrozenUntil = world.Now + seconds;
        other.Train = x => Shift(x, world.Now < wakes ? 1 : 0);
        world.RunUntil(() => world.Now > wakes - 0.01);
        float learned = other.X[0];
        other.IsDead = doesOtherDie;

        world.RunToEnd();

        sleeper.X[0].ShouldBe(doesOtherDie ? 0 : learned, tolerance: 0.01 * learned);
        if (doesOtherDie)
            sleeper.Node.Steps.ShouldBeGreaterThan(4700);
    }

    /// <summary>The connection has ended during the freeze, so an exchange may come before the next greeting.</summary>
    [Fact]
    public void Take_the_model_after_a_freeze_in_which_messages_were_lost()
    {
        for (ulong seed = 0; seed < 5; seed++)
        {
            SimulatedPeers world = new(seed);
            Loop sleeper = world.AddToPool(0, end: 3000);
            Loop other = world.AddToPool(0, end: 3000);
            world.RunUntil(() => sleeper.Node.Clock >= 500);
            double wakes = sleeper.FrozenUntil = world.Now + 10 + world.Uniform();
            world.Reaches = (_, _) => world.Now > wakes;
            // Only an adoption and the final mean move the statistics.
            other.X.AsSpan(Weights).Fill(1);

            world.RunToEnd();

            sleeper.X[Weights..].ShouldAllBe(number => number == 1);
        }
    }

    [Fact]
    public void Take_a_snapshot_that_is_further_than_all_living_peers()
    {
        SimulatedPeers world = new(1);
        Loop first = world.AddToPool(1, end: 5000);
        Loop second = world.AddToPool(1, end: 5000);
        world.RunUntil(() => first.Node.Clock >= 500);
        Gossip.Core.Blob model = Gossip.Core.Blob.Of(to => Array.ForEach(first.X, _ => to.Write(2f)));

        first.Call(node => node.Restore(model, JobCounts.Of(520)));
        first.Node.Phase.ShouldBe(PeerPhase.Training);
        first.Call(node => node.Restore(model, JobCounts.Of(4000)));
        world.RunToEnd();

        first.X.Concat(second.X).ShouldAllBe(number => number == 2);
        (first.Node.Steps + second.Node.Steps).ShouldBeInRange(1500, 1600);
    }

    [Fact]
    public void Do_not_give_a_further_snapshot_up_for_a_living_peer()
    {
        SimulatedPeers world = new(1);
        Loop living = world.AddToPool(1, end: 8000);
        world.After(2, () => world.AddToPool(2, end: 8000, before: 5000));

        world.RunToEnd();

        living.X.ShouldAllBe(number => number == 2);
    }

    [Fact]
    public void End_without_a_loop_that_hangs()
    {
        SimulatedPeers world = new(1);
        Loop sound = world.AddToPool(0, end: 1000);
        Loop hung = world.AddToPool(0, end: 1000);
        world.After(1, () => hung.PausedUntil = double.PositiveInfinity);

        world.RunUntil(() => sound.HasEnded);

        sound.Failure.ShouldBeNull();
        world.Now.ShouldBeLessThan(80);
    }

    [Fact]
    public void Count_no_steps_of_weights_that_are_not_finite_and_copy_none()
    {
        SimulatedPeers world = new(1);
        Loop sound = world.AddToPool(1, end: 1000);
        Loop broken = world.AddToPool(1, end: 1000);
        broken.Train = x => Shift(x, float.NaN);
        world.RunUntil(() => sound.Node.Steps == 100);
        ModelCopy?[] copies = new ModelCopy?[2];
        sound.Call(node => copies[0] = node.CopyModel());
        broken.Call(node => copies[1] = node.CopyModel());

        world.RunToEnd();

        copies.Select(copy => copy!.Taken.IsCompletedSuccessfully ? copy.Taken.Result : (bool?)null).ShouldBe([true, false]);
        sound.Node.Steps.ShouldBeGreaterThan(980);
        broken.X.ShouldAllBe(number => number == 1);
    }

    private static void Shift(float[] x, float by)
    {
        for (int k = 0; k < Weights; k++)
            x[k] += by;
    }
}
