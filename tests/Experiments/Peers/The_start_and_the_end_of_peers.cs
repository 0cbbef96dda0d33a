using Gossip.Peers;
using static Gossip.Experiments.Tests.Peers.Peers_in_simulated_time;
using static Gossip.Experiments.Tests.Peers.SimulatedPeers;

namespace Gossip.Experiments.Tests.Peers;

public class The_start_and_the_end_of_peers
{
    private const double Model = sizeof(float) * (Weights + Statistics);

    [Fact]
    public void Send_no_fragment_that_is_equal()
    {
        SimulatedPeers world = new(1);
        Loop[] loops = [.. Enumerable.Range(0, 4).Select(_ => world.Add(1, 4, 50))];
        world.RunToEnd();
        loops.ShouldAllBe(loop => loop.Uploaded == 0);
    }

    [Fact]
    public void Serve_a_newcomer_from_all_peers()
    {
        SimulatedPeers world = new(1) { Rate = Model / 60 };
        Loop[] first = [.. Enumerable.Range(0, 3).Select(_ => world.Add(1, 3, 500, seconds: 0.1))];
        world.RunUntil(() => first[0].Node.Steps > 10);
        Loop late = world.Add(5, 1, 1);
        world.RunUntil(() => late.Node.Steps > 0);
        late.AtStart.ShouldAllBe(x => x == 1);
        first.Sum(loop => loop.Uploaded).ShouldBe((long)Model + sizeof(float));
        first.ShouldAllBe(loop => loop.Uploaded > Model / 5);
    }

    /// <summary>A fragment needs 40 s, and so four times the patience with a source that is quiet.</summary>
    [Theory]
    [InlineData(2)]
    [InlineData(4)]
    [LongData(8)]
    public void Share_the_final_mean_and_send_nothing_twice_on_slow_links(int peers)
    {
        SimulatedPeers world = new(1) { Rate = Model / 320 };
        for (int k = 0; k < peers; k++)
            world.Add(1, peers, 50).Train = Towards(k);
        world.RunToEnd();
        double ring = 2 * Model * (peers - 1) / peers;
        ((double)world.Loops.Sum(loop => loop.Uploaded)).ShouldBe(peers * ring, 0.01 * Model);
        // The fragments have one or two blocks of 256 weights.
        world.Loops.Max(loop => loop.Uploaded).ShouldBeLessThan((long)(1.35 * ring));
    }

    /// <summary>The newcomer comes around the end of the others, and one of them hears of it later, but before its loop ends.</summary>
    [Fact]
    public void Lose_the_training_of_nobody_however_late_a_newcomer_is()
    {
        HashSet<(bool HasMet, bool IsOneModel)> outcomes = [];
        for (ulong seed = 0; seed < (Effort.IsLong ? 2000ul : 60); seed++)
        {
            SimulatedPeers world = new(seed) { Latency = seed % 3 == 0 ? 0.05 : 0.002, Rate = seed % 2 == 0 ? Model / 5 : Model };
            Loop[] first = [world.Add(1, 2, 50), world.Add(1, 2, 50)];
            (first[0].Train, first[1].Train) = (Towards(0), Towards(2));
            world.RunUntil(() => first[0].Node.Steps > 0);
            double comesAt = world.Now + 1.5 * world.Uniform();
            world.RunUntil(() => world.Now >= comesAt);
            Loop late = world.Add(1, 1, 250);
            late.Train = Towards(100);
            double linkedAt = world.Now + 2 * world.Uniform();
            world.Reaches = (from, to) => world.Now > linkedAt || from == first[1] || to == first[1];
            world.RunToEnd();

            bool isOneModel = late.X.SequenceEqual(first[0].X);
            bool hasMet = late.Notices.Any(line => line.StartsWith("took the model"));
            outcomes.Add((hasMet, isOneModel));
            // Without the newcomer, no number is above 2.
            late.X.Min().ShouldBeGreaterThan(2, $"seed {seed}");
            first[0].X.ShouldBe(first[1].X, $"seed {seed}");
            late.Notices.Any(line => line.StartsWith("the others have ended their run")).ShouldBe(hasMet && !isOneModel, $"seed {seed}");
            if (!isOneModel)
                first[0].X[^1].ShouldBe((first[0].Frozen![^1] + first[1].Frozen![^1]) / 2, 1e-6, $"seed {seed}");
        }
        outcomes.ShouldBe([(true, true), (true, false), (false, false)], ignoreOrder: true);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Say_so_where_a_newcomer_loses_its_last_donor_and_begins_anew(bool hasHeardIt)
    {
        SimulatedPeers world = new(1) { Rate = Model, Latency = 0.05 };
        Loop first = world.Add(1, 1, 1000);
        world.RunUntil(() => first.Node.Steps > 10);
        Loop late = world.Add(5, 1, 10);
        double metAt = world.Now;
        world.RunUntil(() => world.Now > metAt && (!hasHeardIt || late.Node.Phase == PeerPhase.Adopting));
        first.IsDead = true;
        world.RunToEnd();
        late.AtStart.ShouldAllBe(x => x == 5);
        late.Notices.ShouldContain(line => line.Contains("a new run begins, from this peer's own weights"));
        first.Notices.ShouldNotContain(line => line.Contains("a new run begins"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Keep_all_their_own_weights_where_the_donor_dies_half_way(bool hasTrained)
    {
        SimulatedPeers world = new(1) { Rate = Model / 8 };
        Loop donor = world.Add(1, 1, 100_000);
        world.RunUntil(() => donor.Node.Steps > 10);
        Loop late = world.Add(hasTrained ? 1 : 5, 1, 4000);
        if (hasTrained)
        {
            world.RunUntil(() => late.Node.Steps > 10);
            Array.Fill(late.X, 5);
            late.Call(node => node.Replace());
        }
        world.RunUntil(() => donor.Uploaded > Model / 2);
        donor.IsDead = true;
        world.RunToEnd();
        // Before it took the donor's model, a running exchange may have moved one fragment.
        late.X.ShouldAllBe(x => x > 2);
        late.Notices.ShouldContain(line => line.Contains("own weights"));
    }

    /// <summary>Peer k ends with 2ᵏ in all places, so a number of the mean tells whose weights are in it.</summary>
    [Fact]
    public void End_with_the_mean_of_one_set_of_peers_whoever_dies_stalls_or_is_not_finite()
    {
        for (ulong seed = 0; seed < (Effort.IsLong ? 3000ul : 60); seed++)
        {
            SimulatedPeers world = new(seed)
            {
                Latency = 0.05,
                Rate = Model / 2,
                Losses = seed % 4 == 0 ? 0.03 : 0,
            };
            Loop[] loops = [.. Enumerable.Range(0, 4).Select(_ => world.Add(0, 4, 5, every: 1e9))];
            foreach ((int k, Loop loop) in loops.Index())
                loop.Train = x => Array.Fill(x, 1 << k);
            Loop victim = loops[(int)(4 * world.Uniform())];
            if (seed % 3 == 0)
                victim.Train += x => x[1234] = float.NaN;
            world.RunUntil(() => loops.Any(loop => loop.Node.Phase >= PeerPhase.Finished));
            (double from, double length) = (world.Now + 4 * world.Uniform(), 30 * world.Uniform());
            if (seed % 3 == 1)
                world.After(from - world.Now, () => victim.IsDead = true);
            if (seed % 3 == 2)
                world.Reaches = (a, b) => world.Now < from || world.Now > from + length || (a != victim && b != victim);
            world.RunToEnd();

            float own = 1 << Array.IndexOf(loops, victim);
            foreach (Loop loop in loops.Where(loop => !loop.IsDead))
                loop.X.Distinct().ShouldHaveSingleItem($"seed {seed}").ShouldBeOneOf([15f / 4, (15 - own) / 3, own], $"seed {seed}");
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Tell_of_a_newcomer_that_begins_its_schedule_anew(bool followsClock)
    {
        SimulatedPeers world = new(1);
        Loop first = Add();
        world.RunUntil(() => first.Node.Steps > 320);
        Add();
        world.RunToEnd();
        world.Loops.ShouldAllBe(loop => loop.Notices.Any(line => line.Contains("learning rate")) != followsClock);

        Loop Add()
        {
            Loop loop = world.Add(1, 1, 0, seconds: 0.05, lead: 8);
            loop.GoesOn = () => loop.Node.Clock < 400;
            loop.Train = _ => loop.Node.UseRate(1 + Math.Cos(Math.PI * (followsClock ? loop.Node.Clock : loop.Node.Steps) / 400));
            return loop;
        }
    }

    [Fact]
    public void Reach_one_model_where_two_peers_do_not_reach_each_other()
    {
        for (int apart = 0; apart < 3; apart++)
        {
            SimulatedPeers world = new(1);
            for (int k = 0; k < 3; k++)
                world.Add(1, 3, 50).Train = Towards(k);
            world.RunUntil(() => world.Loops[0].Node.Steps > 10);
            Loop between = world.Loops[apart];
            world.Reaches = (from, to) => from == between || to == between;
            world.RunToEnd();
            world.Loops.ShouldAllBe(loop => loop.Failure == null && loop.X.SequenceEqual(between.X));
        }
    }
}
