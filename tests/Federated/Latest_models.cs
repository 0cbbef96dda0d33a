using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Proximal;
using Gossip.Nodes.Engines.Federated;
using Gossip.Objectives;
using Gossip.Objectives.Programs;

namespace Gossip.Federated.Tests;

/// <summary>The table of latest models under hostile schedules, and on processes whose clocks, network and deaths are simulated.</summary>
public sealed class Latest_models
{
    private static readonly FederatedMethod s_method = FederatedMethod.AsyncFedAvg(new() { Rate = 0.1 }) with
    {
        Combine = CombineRule.LatestModels,
    };
    private static readonly ClientDurations s_times = new([1, .9, .7, .5, .2], new FixedTime(), 0.1);

    /// <summary>This cycle diverges where ages are capped at twice their mean, and the momentum never restarts.</summary>
    [Fact]
    public void Converge_on_the_worst_known_cycle_at_twice_the_default_step() =>
        Growth([0.33, 0.29, 0.38], [1, 0, 0], [(2, 8), (1, 8), (2, 23), (1, 30), (0, 2), (1, 4)]).ShouldBeLessThan(0.1);

    [Fact]
    public void Converge_on_the_cycles_of_a_hostile_search() => Effort.Seeds(100, seed =>
        {
            Random random = new((int)seed);
            int clients = random.Next(2, 5);
            double[] p = Surrogate.Normalised([.. Enumerable.Range(0, clients).Select(_ => 0.2 + random.NextDouble())]);
            double[] shares = [.. p.Select((_, i) => i == 0 ? 0.5 : 0.5 * random.Next(2))];
            (int, int)[] worst = [.. Enumerable.Range(0, 8).Select(Burst)];
            double most = 0;
            for (int trial = 0; trial < 100; trial++)
            {
                int changed = random.Next(worst.Length);
                (int, int)[] cycle = [.. worst[..changed], Burst(changed), .. worst[(changed + 1)..]];
                if (Growth(p, shares, cycle) is var growth && !(growth < most))
                    (worst, most) = (cycle, growth);
            }
            most.ShouldBeLessThan(1);

            (int, int) Burst(int place) => (place < clients ? place : random.Next(clients), (int)Math.Exp(3.5 * random.NextDouble()));
        });

    [Fact]
    public void Reach_the_optimum_on_random_schedules() => Effort.Seeds(300, seed =>
        {
            Random random = new((int)seed);
            double[] p = Surrogate.Normalised([.. Toy.Centres.Select(_ => Math.Pow(30, random.NextDouble()))]);
            DurationDistribution law = seed % 2 == 0 ? new FixedTime() : new ExponentialTime();
            ClientDurations times = new([.. p.Select(_ => Math.Pow(100, -random.NextDouble()))], law);
            using SequentialFederation run = Toy.Run(Toy.Different.Federation(Method(seed), times, 400, seed, p));

            run.Advance(400);

            run.State.MeanModel().ShouldBe(Toy.Mean(p.Zip(Toy.Different.Curvatures, (each, a) => each * a)), 1e-7);
        });

    [Fact]
    public void Reach_the_optimum_of_whoever_is_present_after_leaders_die_and_return() => Effort.Seeds(100, seed =>
        {
            using LiveSimulation run = new(
                Method(seed),
                s_times,
                processes: 5,
                seed,
                trouble: 0.05,
                isMeasured: seed % 2 == 0,
                bits: seed % 5 == 4 ? 4 : null
            );
            run.Run(3);
            run.KillHolder();
            run.Run(100);
            Model(run).ShouldBe(Toy.Mean([0, 2, 3, 4, 5]), 1e-7);

            run.Restart();
            run.Run(106);
            run.Suspect();
            run.Split();
            run.Run(220);
            Model(run).ShouldBe(Toy.Different.Optimum, 1e-7);
        });

    [Theory]
    [InlineData(0), InlineData(2)]
    public void Stay_where_they_have_settled_when_the_table_is_lost(double penalty)
    {
        Coefficients two = new(["a", "b"], ["a", "b"], 1, "", _ => []);
        FederatedMethod method = s_method with { Term = penalty > 0 ? new Lasso(penalty).On(two) : null };
        using SequentialFederation run = Toy.Run(Toy.Different.Federation(method, s_times, 300));
        // The mean curvature is 3, so the penalty moves each coordinate by a third of its size.
        double[] optimum = [.. Toy.Different.Optimum.Select(x => x - Math.Sign(x) * penalty / 3)];
        run.Advance(200);

        run.State.Server.Latest!.Refill(run.State.Server.Model);

        run.Closed = (_, _) => run.State.MeanModel().ShouldBe(optimum, 1e-12);
        run.Advance(220);
    }

    [Fact]
    public void Name_a_client_that_falls_silent_once_and_only_while_it_is()
    {
        using LiveSimulation run = new(s_method, s_times, processes: 5, seed: 1, trouble: 0, isMeasured: true);
        run.RoundSeconds = client => client == 3 && run.Now is > 5 and < 10 ? 30 : 0.02;

        run.Run(25);
        run.Server!.Silent.ShouldBe([3]);
        Model(run).ShouldBe(Toy.Mean([1, 2, 3, 0, 5]), 1e-7);
        run.Run(55);

        Model(run).ShouldBe(Toy.Different.Optimum, 1e-7);
        run.Server.Silent.ShouldBeEmpty();
        run.Notices.Where(line => line.Contains("silent", StringComparison.Ordinal)).ShouldHaveSingleItem().ShouldContain("client 3");
    }

    [Fact]
    public void Are_refused_where_their_table_cannot_fit()
    {
        IObjective[] clients = [.. Enumerable.Repeat(new RemoteObjective(1_000_000_000), 1000)];
        Federation federation = Federation.ForHorizon(s_method, clients, ClientDurations.Spread(1000, 0), 1);

        Should.Throw<InputException>(federation.RequireRoomForTable).Message.ShouldContain("table of 1000 clients");
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public void Spend_no_rounds_while_a_new_leader_waits_and_go_on_without_a_client_that_hangs(bool dies)
    {
        using LiveSimulation run = new(s_method, s_times, processes: 5, seed: 1, trouble: 0, isMeasured: true);
        run.RoundSeconds = client => client == 3 && run.Now > 2 ? 1000 : 0.02;
        run.Run(3);
        long rounds = run.Server!.State.Rounds;

        run.KillHolder();
        run.Run(12);
        run.Server!.State.Rounds.ShouldBeLessThanOrEqualTo(rounds + 4);

        if (dies)
            run.Kill(3);
        run.Run(40);
        run.Server.Silent.ShouldBe(dies ? [] : [3]);
        Model(run).ShouldBe(Toy.Mean([0, 2, 3, 0, 5]), 1e-7);
    }

    [Fact]
    public void Let_a_new_leader_wait_for_a_client_that_is_as_slow_as_usual()
    {
        using LiveSimulation run = new(s_method, s_times, processes: 5, seed: 1, trouble: 0, isMeasured: true);
        run.RoundSeconds = client => client == 3 ? 20 : 1;
        run.Run(62);
        run.Notices.ShouldContain(line =>
            line.Contains("client 3 is", StringComparison.Ordinal) && line.Contains("slower", StringComparison.Ordinal)
        );

        run.KillHolder();
        run.Run(78);

        run.Server!.State.Latest!.IsRefilling.ShouldBeTrue();
        run.Server.Silent.ShouldBeEmpty();
    }

    [Fact]
    public void Give_the_share_back_to_a_client_that_slows_down_for_good()
    {
        (double[] x, double[] δ) = (Padding.Copy([0]), Padding.Copy([0]));
        using LatestModels table = new(s_method, [0.5, 0.3, 0.2], x);
        Array.ForEach([0, 1, 2], table.HandOut);

        Answer([0, 1, 2], times: 200);
        x[0].ShouldBe(0.7, 1e-9);
        Answer([0, 1], times: 200);
        x[0].ShouldBe(0.3 / 0.8, 1e-9);
        Answer([2, .. Enumerable.Range(0, 200).Select(k => k % 2)], times: 100);
        x[0].ShouldBe(0.7, 1e-9);

        // Client i goes half of the way to i.
        void Answer(int[] clients, int times)
        {
            foreach (int client in Enumerable.Repeat(clients, times).SelectMany(each => each))
            {
                δ[0] = (client - table.HandedTo(client)[0]) / 2;
                table.Replace(client, δ, stride: 0);
                table.WriteModel(x);
                table.HandOut(client);
            }
        }
    }

    /// <summary>Client i goes a hundredth of the way to i. From the tenth round on, the last of them is eight times slower.</summary>
    [Fact]
    public void Are_not_held_back_by_a_client_that_slows_down()
    {
        ErrorAfter(rounds: 200).ShouldBeLessThan(1e-5);

        static double ErrorAfter(int rounds)
        {
            (double[] x, double[] δ) = (Padding.Copy([0]), Padding.Copy([0]));
            using LatestModels table = new(s_method, [0.2, 0.2, 0.2, 0.2, 0.2], x);
            Array.ForEach([0, 1, 2, 3, 4], table.HandOut);
            for (int round = 0; round < rounds; round++)
            {
                foreach (int client in Enumerable.Range(0, round < 10 || round % 8 == 0 ? 5 : 4))
                {
                    δ[0] = (client - table.HandedTo(client)[0]) / 100;
                    table.Replace(client, δ, stride: 0);
                    table.WriteModel(x);
                    table.HandOut(client);
                }
            }
            return Math.Abs(x[0] - 2);
        }
    }

    /// <summary>Some clients go half of the way to 0, as with the default step size, and the others do not see that direction.</summary>
    [Fact]
    public void Never_diverge_with_a_sample_of_unequal_clients() => Effort.Seeds(1000, seed =>
        {
            Random random = new((int)seed);
            (int places, int clients) = (1 + random.Next(seed % 2 == 0 ? 50 : random.Next(24)), 100);
            (double skew, double spread, double seeing) = (random.Next(3), 2 * random.NextDouble(), Math.Pow(random.NextDouble(), 2));
            double[] p = Surrogate.Normalised([.. Enumerable.Range(1, clients).Select(rank => Math.Pow(rank, -skew))]);
            double[] times = [.. p.Select(_ => Math.Pow(10, spread * random.NextDouble()))];
            double[] shares = [.. p.Select((_, i) => i == 0 || random.NextDouble() < seeing ? 0.5 : 0)];
            (double[] x, double[] δ) = (Padding.Copy([1]), Padding.Copy([0]));
            FederatedMethod method = s_method with { Trigger = new BufferTrigger(1) { Concurrency = places } };
            using LatestModels table = new(method, p, x);
            double total = 0;
            double[] sums = [.. method.OddsOfDraws(p).Select(odds => total += odds)];
            PriorityQueue<int, double> atWork = new();
            HashSet<int> idle = [.. Enumerable.Range(0, clients)];
            double now = 0;
            for (int update = 0; update < 20_000; update++)
            {
                while (atWork.Count < places)
                {
                    int drawn = Draw();
                    idle.Remove(drawn);
                    table.HandOut(drawn);
                    atWork.Enqueue(drawn, now + times[drawn]);
                }
                atWork.TryDequeue(out int client, out now);
                δ[0] = -shares[client] * table.HandedTo(client)[0];
                table.Replace(client, δ, stride: 0);
                table.WriteModel(x);
                idle.Add(client);
            }
            Math.Abs(x[0]).ShouldBeLessThan(0.01, $"{places} places, skew {skew}, spread {spread}, seeing {seeing}");

            int Draw()
            {
                int found = Array.BinarySearch(sums, random.NextDouble() * sums[^1]);
                int client = found < 0 ? ~found : found;
                return idle.Contains(client) ? client : Draw();
            }
        });

    [Fact]
    public void Go_on_from_a_saved_table()
    {
        FederatedMethod sampled = s_method with { Trigger = new BufferTrigger(1) { Concurrency = 1 } };
        using SequentialFederation first = Toy.Run(Toy.Different.Federation(sampled, s_times, 20));
        using SequentialFederation second = Toy.Run(Toy.Different.Federation(sampled, s_times, 20));
        using MemoryStream saved = new();
        first.Advance(10);
        first.Save(new(saved));
        saved.Position = 0;

        second.Load(new(saved));
        first.Advance(20);
        second.Advance(20);

        second.State.Digest().ShouldBe(first.State.Digest());
    }

    /// <summary>Such a table also lacks the stretches, and leaves the server's row of x empty. This row is the last but one.</summary>
    [Theory]
    [InlineData(3), InlineData(2), InlineData(1)]
    public void Know_the_model_and_who_is_overdue_from_a_table_without_influences(int atWork)
    {
        Coefficients one = new(["a"], ["a"], 1, "", _ => []);
        FederatedMethod method = s_method with
        {
            Trigger = new BufferTrigger(1) { Concurrency = atWork },
            Term = new Lasso(1).On(one),
        };
        (double[] x, double[] δ) = (Padding.Copy([0]), Padding.Copy([0]));
        using LatestModels earlier = new(method with { Trigger = new BufferTrigger(1) }, [0.5, 0.3, 0.2], x);
        using LatestModels later = new(method, [0.5, 0.3, 0.2], x);
        // Clients 0 and 1 go half of the way to 1. Client 2 hangs if all are at work, and otherwise is not drawn.
        Array.ForEach([.. Enumerable.Range(0, Math.Max(2, atWork))], earlier.HandOut);
        for (int update = 0; update < 20; update++)
        {
            δ[0] = (1 - earlier.HandedTo(update % 2)[0]) / 2;
            earlier.Replace(update % 2, δ, stride: 0.1);
            earlier.WriteModel(x);
            earlier.HandOut(update % 2);
        }
        using MemoryStream saved = new();
        earlier.Save(new(saved));
        byte[] table = saved.ToArray()[(sizeof(double) + earlier.Influences.Bytes.Length)..^(4 * sizeof(double))];
        int row = x.Length * sizeof(double);
        table.AsSpan(^(2 * row)..^row).Clear();

        later.Load(new(new MemoryStream(table)));

        Enumerable.Range(0, 3).Where(later.IsOverdue).ShouldBe(atWork == 3 ? [2] : []);
        later.IsSampled.ShouldBeFalse();
        later.Influences.Staleness(0, now: 20).ShouldBe(1);
        later.HandOut(0);
        x[0].ShouldBePositive();
        later.HandedTo(0)[0].ShouldBe(x[0]);
    }

    [Fact]
    public void Accuse_nobody_when_a_slow_client_returns_to_a_settled_model()
    {
        using LiveSimulation run = new(Method(3), s_times, processes: 5, seed: 1, trouble: 0, isMeasured: true);
        run.RoundSeconds = client => client == 0 ? 5 : 0.02;
        run.Run(2);
        run.KillHolder();
        run.Run(20);

        run.Restart();
        run.Run(45);

        run.Server!.State.Updates[0].ShouldBePositive();
        run.Accused.ShouldBeEmpty();
    }

    private static double[] Model(LiveSimulation run) => run.Server!.State.Model[..2].ToArray();

    /// <summary>Every third seed has SCAFFOLD, at its default step.</summary>
    private static FederatedMethod Method(ulong seed) =>
        seed % 3 > 0
            ? s_method
            : s_method with
            {
                Local = new()
                {
                    Steps = 5,
                    Rate = 0.012,
                    Correction = new Scaffold().With(0),
                },
            };

    /// <summary>Clients answer in bursts, and each goes a share of the way to 0. The largest |x| of the last ten cycles, over that twenty cycles before.</summary>
    private static double Growth(double[] p, double[] shares, (int Client, int Updates)[] cycle)
    {
        (double[] x, double[] δ) = (Padding.Copy([1]), Padding.Copy([0]));
        using LatestModels table = new(s_method, p, x);
        Array.ForEach([.. Enumerable.Range(0, p.Length)], table.HandOut);
        double[] largest = new double[4];
        int[] order = [.. cycle.SelectMany(burst => Enumerable.Repeat(burst.Client, burst.Updates))];
        for (int turn = 0; turn < 40; turn++)
            foreach (int client in order)
            {
                δ[0] = -shares[client] * table.HandedTo(client)[0];
                table.Replace(client, δ, stride: 0);
                table.WriteModel(x);
                table.HandOut(client);
                largest[turn / 10] = Math.Max(largest[turn / 10], Math.Abs(x[0]));
            }
        return largest[3] / Math.Max(largest[1], 1e-12);
    }
}
