using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Methods.Proximal;
using Gossip.Nodes.Federated;
using Gossip.Objectives;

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
        run.Run(45);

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

    [Fact]
    public void Spend_no_rounds_while_a_new_leader_waits_and_go_on_when_the_awaited_client_dies()
    {
        using LiveSimulation run = new(s_method, s_times, processes: 5, seed: 1, trouble: 0, isMeasured: true);
        run.RoundSeconds = client => client == 3 && run.Now > 2 ? 1000 : 0.02;
        run.Run(3);
        long rounds = run.Server!.State.Rounds;

        run.KillHolder();
        run.Run(20);
        run.Server!.State.Rounds.ShouldBeLessThanOrEqualTo(rounds + 4);
        run.Server.Silent.ShouldBe([3]);

        run.Kill(3);
        run.Run(40);
        Model(run).ShouldBe(Toy.Mean([0, 2, 3, 0, 5]), 1e-7);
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
        double[] largest = new double[4];
        int[] order = [.. cycle.SelectMany(burst => Enumerable.Repeat(burst.Client, burst.Updates))];
        for (int turn = 0; turn < 40; turn++)
            foreach (int client in order)
            {
                δ[0] = -shares[client] * table.HandedTo(client)[0];
                table.Replace(client, δ, stride: 0);
                table.WriteModel(x);
                table.HandOut(client, x);
                largest[turn / 10] = Math.Max(largest[turn / 10], Math.Abs(x[0]));
            }
        return largest[3] / Math.Max(largest[1], 1e-12);
    }
}
