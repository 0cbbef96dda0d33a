using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Methods.Federated;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Memory, outer steps, falling steps and few bits, from experiment files: against NumPy and closed forms.</summary>
public sealed class Training_with_few_messages : IDisposable
{
    private const string Parabolas = "problem={ loss: quadratic, data: ../federated/parabolas.csv }", Cancer = "problem={ loss: logistic, data: cancer.csv, client-column: client, target: label, l2: 0.1 }",
        Ring = "graph=ring:8", WithMemory = "method={ name: ad-psgd, memory: true }", FiveSteps = "method={ name: fedavg, local: { steps: 5, step-size: 0.2 } }", Scaffold = "method.local.correction=scaffold";
    private static readonly string[] Periods = ["method.name=fedfix", "method.interval=1", "clients.round-times=[1, 1, 1, 1, 2, 2, 3, 4]"];
    private readonly TempFolder _temp = new();

    public static TheoryData<int> RowsOf(string file) => [.. Enumerable.Range(0, Reference.Rows("training", file).Count())];

    [Theory]
    [MemberData(nameof(RowsOf), "ad_psgd.csv")]
    public void Memory_and_outer_steps_meet_the_reference(int number)
    {
        Dictionary<string, string> row = Reference.Rows("training", "ad_psgd.csv").ElementAt(number);
        string keys = row["settings"].Contains("kappa") ? ", memory: true, kappa: 1.1" : row["settings"].Contains("outer") ? ", outer: nesterov" : "";
        ShouldMeet(row, Ring, "replay-events=events.csv", $"method={{ name: ad-psgd, step-size: 0.2{keys} }}");
    }

    [Theory]
    [MemberData(nameof(RowsOf), "server.csv")]
    public void Servers_and_clients_meet_the_reference(int number)
    {
        Dictionary<string, string> row = Reference.Rows("training", "server.csv").ElementAt(number);
        string settings = row["settings"];
        string[] changes = row["method"] switch
        {
            "diloco" => ["method.server=nesterov", $"method.local={{ steps: 5, step-size: 0.05, optimizer: adamw, weight-decay: 0.1, state: {(settings.Contains("kept") ? "keep" : "restart")} }}"],
            "feddyn" => ["method.local.correction=fedspeed", "method.local.proximal=0.5", "method.local.ascent=0", "method.local.mix=0"],
            // clients in turn, and a round is an update; the reference divides it by N = 4
            "delayed-nesterov" => ["method.name=async-fedavg", "method.aggregation-weights=identical", "method.server=delayed-nesterov", "method.server-step-size=0.175",
                "clients.round-times=[1, 1.001, 1.002, 1.003, 1.004, 1.005, 1.006, 1.007]", $"stop.time={(row["rounds"] == "3" ? "1.0025" : "5.5")}"],
            _ => [Scaffold, .. settings.Contains("periods") ? Periods : settings.Contains("nesterov") ? ["method.server={ kind: nesterov, beta: 0.5 }", "method.server-step-size=0.4"] : []],
        };
        ShouldMeet(row, [FiveSteps, $"method.local.step-size={(row["problem"] == "cancer" ? "0.5" : "0.2")}", .. changes]);
    }

    [Fact]
    public void Scaffold_ends_at_the_optimum_with_sampled_clients_for_twice_the_bytes()
    {
        string[] all = [Parabolas, FiveSteps, "method.sampling=uniform", "method.sample=3", "clients.lost-updates=0.1", "clients.weights=[0.3, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1]", "stop.time=600"];
        Summary exact = Run([.. all, Scaffold]), plain = Run(all);
        exact.Error.ShouldBeLessThan(1e-20);
        plain.Error.ShouldBeGreaterThan(1e-3);
        exact.BytesSent.ShouldBe(2 * plain.BytesSent);
    }

    [Theory]
    [MemberData(nameof(RowsOf), "stability.csv")]
    public void The_limit_of_momentum_meets_the_reference(int number)
    {
        Dictionary<string, string> row = Reference.Rows("training", "stability.csv").ElementAt(number);
        int[] periods = [.. row["periods"].Split(' ').Select(int.Parse)];
        // the reference counts rounds without updates too
        MomentumLimit limit = new(Reference.Number(row["beta"]), row["rule"] == "nesterov", Math.Max(1, int.Parse(row["every"]) / periods.Min()));
        limit.Of(periods.Select(p => (p, p / 8.0)), 8).ShouldBe(Reference.Number(row["largest"]), 1e-8);
    }

    /// <summary>The limit is 0.465, and one step of length 1 covers the whole way.</summary>
    [Theory]
    [InlineData(0.44, false)]
    [InlineData(0.49, true)]
    public void Momentum_that_will_diverge_is_told_before_the_run(double rate, bool diverges)
    {
        File.WriteAllLines(_temp["equal.csv"], Enumerable.Range(0, 8).Select(i => $"1,{i}"));
        string[] all = [$"problem={{ loss: quadratic, data: {_temp["equal.csv"]} }}", .. Periods, "method.local.step-size=1", "method.server=nesterov", $"method.server-step-size={rate}", "stop.time=9000"];
        using Setup setup = Setup.Of(Read(all));
        setup.Warnings.Any(note => note.Contains("stable up to a server-step-size of 0.465")).ShouldBe(diverges);
        (Run(all).StopReason == StopReason.Diverged).ShouldBe(diverges);
    }

    [Fact]
    public void Lead_is_exact_in_two_bits()
    {
        Summary run = Run(Cancer, Ring, "method=lead", "exchange.bits=2", "stop.time=600");
        run.Error.ShouldBeLessThan(1e-20);
        run.BytesSent.ShouldBe(600 * 16 * (4 + 2));
    }

    [Theory]
    [MemberData(nameof(RowsOf), "schedules.csv")]
    public void Falling_steps_meet_the_reference(int number)
    {
        Dictionary<string, string> row = Reference.Rows("training", "schedules.csv").ElementAt(number);
        IEnumerable<string> keys = row["settings"].Replace("rate=", "step-size=").Split(' ')[..3].Select(key => $"method.{key}");
        Run(["problem={ loss: quadratic, data: nodes.csv }", Ring, $"method={row["case"]}", $"stop.time={row["step"]}", .. keys,
            .. row["case"] == "dgd" ? [] : (string[])["replay-events=schedule_events.csv"]]);
        Models().SelectMany(x => x).ShouldBe(Reference.Numbers(row["values"]), 1e-12);
    }

    /// <summary>The round that begins at time t multiplies the distance by (1 − ηs(t))^K.</summary>
    [Fact]
    public void A_client_takes_the_step_size_of_the_moment_when_it_gets_the_model()
    {
        File.WriteAllText(_temp["one.csv"], "1,1\n");
        Run($"problem={{ loss: quadratic, data: {_temp["one.csv"]} }}", "method={ name: fedavg, local: { steps: 2, step-size: 0.4, decay: 1 } }", "stop.time=4");
        Models()[0][0].ShouldBe(1 - Math.Pow(0.6 * 0.7 * 0.8 * 0.9, 2), 1e-14);
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData("method.outer=nesterov")]
    [InlineData("exchange.bits=2")]
    [InlineData("nodes.speed=[1, 0.2, 1, 0.5]")]
    [InlineData("nodes.downtime={ fraction: 0.5, mean-duration: 10 }", "stop.time=30000")]
    public void Memory_takes_the_bias_away_with_the_same_bytes(params string[] changes)
    {
        string[] all = [Parabolas, Ring, WithMemory, "stop.time=4000", .. changes];
        Summary exact = Run(all), plain = Run([.. all, "method.memory=false"]);
        exact.Error.ShouldBeLessThan(1e-20);
        plain.Error.ShouldBeGreaterThan(1e-3);
        exact.BytesSent.ShouldBe(plain.BytesSent);
    }

    /// <summary>On flat objectives and edges of one resistance R, it is stable if and only if γκ &lt; 1/(R + (1 − 1/n)/2). Here R = 7/8.</summary>
    [Theory]
    [InlineData(0.97, true)]
    [InlineData(1.03, false)]
    public void The_forecast_knows_how_much_memory_is_stable(double share, bool converges)
    {
        File.WriteAllLines(_temp["flat.csv"], Enumerable.Range(0, 8).Select(i => $"1e-4,{i}"));
        using GossipSetup setup = GossipSetup.Of(Read($"problem={{ loss: quadratic, data: {_temp["flat.csv"]} }}", Ring, "edge-rates.total=8", WithMemory, "method.step-size=1", $"method.kappa={share / (1.5 * 7 / 8)}"));
        Forecasts.Of(setup).Converges.ShouldBe(converges);
    }

    [Theory]
    [InlineData(8, 7.4)]
    [InlineData(4, 14.5)]
    [InlineData(2, 21)]
    public void Few_bits_reach_the_same_error_in_fewer_bytes(int bits, double times)
    {
        Draws draws = new CounterStream(1).From();
        File.WriteAllLines(_temp["wide.csv"], Enumerable.Range(0, 8).Select(i => $"{1 + i},{string.Join(',', Enumerable.Range(0, 128).Select(_ => draws.Normal()))}"));
        string[] all = [$"problem={{ loss: quadratic, data: {_temp["wide.csv"]} }}", Ring, "stop={ error: 1e-24, time: 3000 }", "record.every=5"];
        Summary whole = Run(all), coded = Run([.. all, $"exchange.bits={bits}"]);
        (coded.StopReason, coded.ProvenRate).ShouldBe((StopReason.Error, null));
        ((double)whole.BytesSent / coded.BytesSent).ShouldBeGreaterThan(times);
    }

    /// <summary>A code has 4 bytes for its scale.</summary>
    [Theory]
    [InlineData(4)]
    [InlineData(2)]
    public void A_server_is_exact_with_few_bits_each_way(int bits)
    {
        string[] all = [Cancer, "method={ name: fedavg, server: { kind: nesterov, beta: 0.5 } }", "stop.time=3000", $"exchange.bits={bits}"];
        Summary run = Run(all);
        run.Error.ShouldBeLessThan(1e-20);
        run.BytesSent.ShouldBe(2 * run.Updates!.Value * (4 + bits * (int)System.Numerics.BitOperations.RoundUpToPowerOf2((uint)run.Dimension) / 8));
    }

    [Fact]
    public void Batches_that_grow_remove_the_floor()
    {
        string[] all = [Cancer, "method={ name: fedavg, local: { batch: 2, step-size: 0.3 } }", "stop.time=1500"];
        Run(all).Error.ShouldBeGreaterThan(1e-3);
        IReadOnlyList<Measures.Row> points = Runner.Run(Read([.. all, "method.local.batch-noise=0.9", "record.at=[1]"]), new() { Folder = _temp["out"] }).Points;
        points[^1]["relative_squared_distance"].ShouldBeLessThan(1e-20);
        // far from the optimum, small batches do
        points[1]["batch"].ShouldBe(2);
    }

    [Theory]
    [InlineData("exchange.bits=2")]
    [InlineData("method.local.batch-noise=0.5")]
    public void References_and_batches_are_the_same_on_actors_and_after_a_checkpoint(string change)
    {
        string[] all = [Cancer, FiveSteps, "method.local.batch=2", "clients.round-times=F80", "stop.time=6", change];
        using Runnable first = Setup.Of(Read(all)).Begin(), second = Setup.Of(Read([.. all, "runtime=actors", "actors.nodes-per-actor=1"])).Begin();
        using MemoryStream saved = new();
        first.Advance(2.5);
        first.Save(new(saved));
        saved.Position = 0;
        second.Load(new(saved));
        second.Advance(6);
        second.Digest.ShouldBe(Run(all).Digest);
    }

    /// <summary>Two numbers are 128 bits, which take 2 ms at 0.064 Mbit/s: 4 gradients of 0.5 ms, and 5 with the latency.</summary>
    [Theory]
    [InlineData(5 + 2 * 5, FiveSteps)]
    [InlineData((50 + 2 * 5) / 10.0, FiveSteps, "clients.round-times=[1, 1, 1, 1, 1, 1, 1, 10]")]
    [InlineData(1 + 5, Ring, "method=dgd")]
    [InlineData(10 * 5 / 20.0, Ring, "method=ad-psgd", "edge-rates.local-steps=20")]
    public void Bandwidth_costs_simulated_time(double unit, params string[] changes) =>
        Run([Parabolas, "stop.time=10", "links={ latency: 1, bandwidth: 0.064, gradient-ms: 0.5 }", .. changes]).SimulatedTime!.Value.ShouldBe(10 * unit, 1e-9);

    [Theory]
    [InlineData("servers on a graph send whole models", "exchange.bits=4", FiveSteps)]
    [InlineData("it runs with one server", FiveSteps, "method.local.batch=2", "method.local.batch-noise=1")]
    [InlineData("expected 8, 4 or 2", "exchange.bits=3")]
    [InlineData("either bits or messages", "exchange.bits=4", "messages=float32")]
    [InlineData("continuized sends whole vectors", "exchange.bits=4", "method=continuized")]
    [InlineData("at most 0.295858", "exchange.bits=2", "edge-rates.total=10")]
    [InlineData("stop.time as well", "method={ name: dgd, decay: 1 }", "stop.error=1e-3")]
    [InlineData("at most 1 together with decay", "method={ name: a2cid2, decay: 1, warm-up: 0.1 }")]
    [InlineData("it belongs to", "method={ name: extra, decay: 1 }")]
    [InlineData("memory: true as well", "method={ name: ad-psgd, kappa: 1 }")]
    public void What_does_not_fit_is_refused(string expected, params string[] changes) => Should.Throw<InputException>(() => Run([Parabolas, Ring, .. changes])).Message.ShouldContain(expected);

    public void Dispose() => _temp.Dispose();

    private static Experiment Read(params string[] changes) =>
        Experiment.Parse(Paper.Of("record: { state: true, every: 100 }"), Repository.Data("training", "run.yaml"), changes);

    private Summary Run(params string[] changes) => Runner.Run(Read(changes), new() { Folder = _temp["out"], Predicts = false }).Summary;

    private double[][] Models() => [.. File.ReadLines(_temp["out/state.csv"]).Select(line => line.Split(',')).Where(cells => cells[2] == "x").Select(cells => cells[3..].Select(Reference.Number).ToArray())];

    private void ShouldMeet(Dictionary<string, string> row, params string[] changes)
    {
        Run([row["problem"] == "cancer" ? Cancer : Parabolas, $"stop.time={row["rounds"]}", .. changes]);
        Models()[0].ShouldBe(row.Where(cell => cell.Key[0] == 'x' && cell.Value != "").Select(cell => Reference.Number(cell.Value)), 1e-10);
    }
}
