using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Nodes.Cluster.Server;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Federated.Tests;

/// <summary>Limits on staleness and concurrency, against a plain queue of events that shares only the random numbers.</summary>
public class Stale_updates
{
    private const double Horizon = 60;
    private static readonly LocalUpdate Local = new() { Steps = 2, Rate = 0.02 };
    private static readonly ClientDurations Times = new(ClientDurations.Spread(5, 80).Nominal, new ExponentialTime());

    public static TheoryData<int, bool, int?, double, int?> Triggers =>
        new()
        {
            { 1, false, null, 0, null },
            { 1, false, 3, 0, null },
            { 1, false, 0, 0, null },
            { 1, false, null, 0.5, null },
            { 1, false, null, 0, 2 },
            { 1, false, 2, 1, 3 },
            { 3, false, 1, 0.5, 2 },
            { 3, false, null, 0, 4 },
            { 2, true, 2, 0.5, 3 },
            { 2, true, 1, 0, null },
        };

    [Theory]
    [MemberData(nameof(Triggers))]
    public void Give_the_model_of_a_queue_of_events(int size, bool continues, int? most, double a, int? concurrency)
    {
        BufferTrigger trigger = new(size, continues)
        {
            MaxStaleness = most,
            StalenessExponent = a,
            Concurrency = concurrency,
        };
        using SequentialFederation run = Toy.Run(Toy.Different.Federation(Method(trigger), Times, Horizon));
        List<(int Client, long Staleness)> applied = [];
        run.Received = (_, update) => applied.Add((update.Client, update.Round - update.Base));

        run.Advance(Horizon);

        (double[] x, List<(int, long)> expected, int arrived) = Queue(trigger);
        applied.Count.ShouldBeGreaterThan(50);
        applied.ShouldBe(expected);
        run.Updates.ShouldBe(arrived);
        run.State.MeanModel().ShouldBe(x, 1e-12);
    }

    [Theory]
    [InlineData(null, 1, null)]
    [InlineData(3, 0, null)]
    [InlineData(6, 0.5, 3)]
    public void Lead_to_the_optimum_of_the_expected_surrogate(int? most, double a, int? concurrency)
    {
        BufferTrigger trigger = new(1)
        {
            MaxStaleness = most,
            StalenessExponent = a,
            Concurrency = concurrency,
        };
        FederatedMethod method = FederatedMethod.AsyncFedAvg(new() { Steps = 1, Rate = 2e-4 }) with { Trigger = trigger };
        Federation federation = Toy.Equal.Federation(method, Times, 40_000) with { AverageFrom = 100_000 };
        using SequentialFederation run = Toy.Run(federation);

        run.Advance(40_000);

        double[] shares = federation.ExpectedSurrogate();
        run.State.MeanOverRounds()!.ShouldBe(Toy.Mean(shares), 0.02);
        if (a == 0)
            shares.ShouldBe([0.2, 0.2, 0.2, 0.2, 0.2], 1e-12);
        else
            shares[4].ShouldBeGreaterThan(1.3 * shares[0]);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(3, false)]
    [InlineData(2, true)]
    public void Keep_their_limits_in_real_time_also_when_the_server_dies(int size, bool continues)
    {
        BufferTrigger trigger = new(size, continues)
        {
            MaxStaleness = 1,
            StalenessExponent = 0.5,
            Concurrency = 3,
        };
        using LiveSimulation run = new(Method(trigger), Times, processes: 5, seed: 3);
        run.Run(20);
        run.KillHolder();
        run.Run(26);
        run.Restart();
        run.Run(60);

        LeadingServer server = run.Server.ShouldNotBeNull();
        ClientUpdate[] applied = [.. run.History().Select(each => each.Record.Update)];
        applied.Count(update => update.Time > 30 / LiveSimulation.Unit).ShouldBeGreaterThan(30);
        applied.Max(update => update.Round - update.Base).ShouldBe(1);
        applied.ShouldAllBe(update => Math.Abs(update.Weight - Math.Pow(1 + update.Round - update.Base, -0.5) / size) < 1e-15);
        applied.Select(update => update.Client).Distinct().Count().ShouldBe(5);
        server.State.AllUpdates.ShouldBeGreaterThan(applied.Length);
    }

    [Fact]
    public void Do_not_arise_in_real_time_where_one_client_trains_at_once()
    {
        using LiveSimulation run = new(Method(new(1) { Concurrency = 1 }), Times, processes: 5, seed: 4);
        run.Run(30);

        run.History().Count.ShouldBeGreaterThan(20);
        run.History().ShouldAllBe(each => each.Record.Update.Round == each.Record.Update.Base);
    }

    private static FederatedMethod Method(BufferTrigger trigger) => FederatedMethod.FedBuff(Local, trigger.Size) with { Trigger = trigger };

    private static (double[] Model, List<(int, long)> Applied, int Arrived) Queue(BufferTrigger trigger)
    {
        PriorityQueue<(int Client, long Base, double[] From), double> training = new();
        SortedSet<int> idle = [0, 1, 2, 3, 4];
        List<int> buffer = [];
        List<(int, long)> applied = [];
        double[] x = [0, 0],
            sum = [0, 0],
            reach = Toy.Different.Reach(Local);
        long[] begun = new long[5];
        (long round, int arrived, double now) = (0, 0, 0);
        while (true)
        {
            while (idle.Count > 0 && training.Count < (trigger.Concurrency ?? 5))
            {
                Draws draws = new CounterStream(1, RandomStreamId.ClientSampling, begun.Sum()).From();
                int chosen = draws.Below(5);
                while (!idle.Remove(chosen))
                    chosen = draws.Below(5);
                training.Enqueue((chosen, round, [.. x]), now + Times.Draw(1, chosen, begun[chosen]++).Time);
            }
            training.TryDequeue(out (int Client, long Base, double[] From) update, out now);
            if (now > Horizon)
                return (x, applied, arrived);
            arrived++;
            (int i, long τ) = (update.Client, round - update.Base);
            if (τ > trigger.MaxStaleness || trigger.RestartsAtOnce)
                idle.Add(i);
            if (τ > trigger.MaxStaleness)
                continue;
            applied.Add((i, τ));
            buffer.Add(i);
            for (int k = 0; k < 2; k++)
                sum[k] += Math.Pow(1 + τ, -trigger.StalenessExponent) / trigger.Size * reach[i] * (Toy.Centres[i][k] - update.From[k]);
            if (buffer.Count < trigger.Size)
                continue;
            (x, sum, round) = ([x[0] + sum[0], x[1] + sum[1]], [0, 0], round + 1);
            if (!trigger.RestartsAtOnce)
                idle.UnionWith(buffer);
            buffer.Clear();
        }
    }
}
