using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Messages;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>The key <c>problem.dtype</c> of a linear loss on the CPU, where it rounds the messages, and the floor that follows.</summary>
public sealed class Linear_losses_in_float32 : IDisposable
{
    private const string Single = "problem.dtype=float32";

    private readonly Bench _bench = new("problem: { data: rows.csv, loss: logistic, l2: 0.003 }\ngraph: ring:4");

    /// <summary>The scales of the six features span a factor of 32.</summary>
    public Linear_losses_in_float32()
    {
        Draws draws = new CounterStream(3, RandomStreamId.Solver).From();
        List<double[]> rows = [];
        for (int r = 0; r < 120; r++)
        {
            double[] row = new double[7];
            for (int k = 0; k < 6; k++)
                row[k] = 3 * draws.Normal() / (1 << k);
            row[6] = row.Sum() + draws.Normal() > 0 ? 1 : 0;
            rows.Add(row);
        }
        _bench.Write("rows.csv", rows);
    }

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Round_their_messages_as_the_key_messages_does()
    {
        (Summary single, Summary whole) = (_bench.Run(Single, "stop.time=50"), _bench.Run("stop.time=50"));
        File.ReadAllText(_bench["out/experiment.yaml"]).ShouldNotContain("dtype");
        single.Digest.ShouldBe(_bench.Run("messages=float32", "stop.time=50").Digest);
        single.BytesSent.ShouldBe(whole.BytesSent / 2);
        _bench.Run("problem.dtype=float64", "stop.time=50").Digest.ShouldBe(whole.Digest);
    }

    [Theory]
    [InlineData("exchange.bits=4")]
    [InlineData("method=lead")]
    [InlineData("method=fedavg", "graph=null", "clients=4")]
    public void Leave_other_messages_alone(params string[] changes) => _bench.Read([Single, .. changes]).Messages.ShouldBeNull();

    [Fact]
    public void Keep_the_messages_that_are_asked_for() =>
        _bench.Read(Single, "messages=dither").Messages.ShouldNotBeNull().ShouldNotBeOfType<SinglePrecision>();

    [Theory]
    [InlineData("error", Single, "stop.error=1e-30")]
    [InlineData("error", "messages=float32", "stop.error=1e-30")]
    [InlineData("gradient-norm", Single, "stop.gradient-norm=1e-15", "stop.time=1e6")]
    [InlineData("suboptimality", Single, "stop.suboptimality=1e-30", "stop.time=1e6")]
    [InlineData("consensus", Single, "stop.consensus=1e-30", "stop.time=1e6")]
    public void End_at_a_floor_above_their_goal(string key, params string[] changes)
    {
        Summary run = _bench.Run(changes);

        run.StopReason.ShouldBe(StopReason.Stalled);
        run.Error.ShouldBeLessThan(1e-11);
        run.Outcome.ShouldContain("the rounding floor of float32");
        run.Outcome.ShouldContain($"raise stop.{key} above the floor, or use float64");
    }

    [Theory]
    [InlineData(0.3)]
    [InlineData(0.003)]
    [LongData(0.0005)]
    public void Reach_a_goal_just_above_their_floor(double l2)
    {
        string[] changes = [Single, $"problem.l2={Key.Text(l2)}"];
        double floor = _bench.Run([.. changes, "stop.error=1e-30"]).Error;

        floor.ShouldBeLessThan(1e-9);
        _bench.Run([.. changes, $"stop.error={Key.Text(3 * floor)}"]).StopReason.ShouldBe(StopReason.Error);
    }

    /// <summary>A change of members raises the measure, which then falls again for as long as it had before.</summary>
    [Theory]
    [InlineData(1e-4)]
    [InlineData(1e-8)]
    [InlineData(1e-12)]
    public void Do_not_take_a_second_descent_for_the_floor(double after)
    {
        Experiment experiment = _bench.Read(Single, "stop.error=1e-30");
        using Setup setup = Setup.Of(experiment, new() { Predicts = false });
        RoundingFloor floor = RoundingFloor.Of(experiment, setup.Data).ShouldNotBeNull();
        List<Row> rows = [];
        for (int time = 0; time < 3000; time += 5)
        {
            double error = time < 1000 ? Math.Pow(1e-18, time / 1000.0) : after * Math.Pow(1e-6, (time - 1000) / 1000.0);
            rows.Add(setup.Columns.Row(("time", time), ("relative_squared_distance", error), ("mean_squared_distance", error)));
            floor.Holds(rows, () => 1).ShouldBeFalse($"at time {time}");
        }
    }

    [Fact]
    public void Have_no_floor_where_nothing_is_rounded() =>
        RoundingFloor.Applies(_bench.Read(Single, "method=fedavg", "graph=null", "clients=4")).ShouldBeFalse();

    [Fact]
    public void Do_not_blame_rounding_for_the_bias_of_a_method() =>
        _bench.Run(Single, "method=ad-psgd", "stop.error=1e-30", "stop.time=5000").StopReason.ShouldBe(StopReason.Time);

    [Fact]
    public void Let_a_file_that_only_rounds_its_messages_use_up_its_time() =>
        _bench.Run("messages=float32", "problem.l2=0.3", "stop.error=1e-30", "stop.time=5000").StopReason.ShouldBe(StopReason.Time);
}
