using System.Diagnostics;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Runs.Building;

namespace Gossip.Papers.Tests;

/// <summary>FunBaT between its grid points. <see cref="The_claims_of_the_papers"/> compares it with dense Gaussian processes.</summary>
public sealed class Fields_from_readings : IDisposable
{
    private readonly Bench _bench = new(
        """
        problem: { loss: functional-tucker, data: rows.csv, test: test.csv, rank: 2, points: 12, low: [-1, 0, 100], high: [1, 1, 200] }
        graph: ring:3
        method: { name: funbat, length: 1 }
        stop: { time: 12 }
        record: { every: 12, state: true }
        """
    );

    public Fields_from_readings()
    {
        _bench.Write("rows.csv", Readings(1, 100));
        _bench.Write("test.csv", Readings(101, 50));
    }

    [Fact]
    public void A_field_of_three_coordinates_is_found_however_its_rows_are_divided()
    {
        Summary run = _bench.Run();
        double[] pooled = _bench.Estimates()[0];
        Math.Sqrt(run.TestLoss!.Value).ShouldBeLessThan(0.3, "the readings have the standard deviation 10");
        _bench.Run("runtime=actors").Digest.ShouldBe(run.Digest);
        _bench.Run("start=zero").TestLoss!.Value.ShouldBe(run.TestLoss.Value, 1e-9);

        _bench.Run("graph=path:2", "problem.split={ kind: quantity, shares: [0.9, 0.1] }");
        foreach (double[] x in _bench.Estimates())
            x.ShouldBe(pooled, 1e-6);
    }

    /// <summary>The field less its mean is nearly one product.</summary>
    [Fact]
    public void One_function_of_each_coordinate_finds_a_product() =>
        Math.Sqrt(_bench.Run("problem.rank=1").TestLoss!.Value).ShouldBeLessThan(1, "the readings have the standard deviation 10");

    [Fact]
    public void The_arrays_give_the_field_at_a_grid_point()
    {
        _bench.Run();
        double[] x = _bench.Estimates()[0];
        // mean, core [2, 2, 2], functions [3, 12, 2, 2]; the point (11, 0, 11) has the coordinates (1, 0, 200)
        double field = x[0] + Enumerable.Range(0, 8).Sum(c => x[1 + c] * U(0, 11, c / 4) * U(1, 0, c / 2 % 2) * U(2, 11, c % 2));
        field.ShouldBe(Field(1, 0, 200), 2);

        double U(int mode, int point, int r) => x[9 + (mode * 12 + point) * 4 + r];
    }

    [Fact]
    public void The_field_at_new_places_comes_from_a_program_and_not_from_score()
    {
        double loss = _bench.Run().TestLoss!.Value;
        Should.Throw<InputException>(() => TrainedModels.Read(_bench["out"])).Message.ShouldContain("only arrays in model.safetensors");

        _bench.Write("places.csv", $"a,b,c,reading\n{File.ReadAllText(_bench["test.csv"])}");
        string[] arguments = [Repository.PathOf("examples/papers/funbat-map.py"), _bench["out"], _bench["places.csv"], "a", "b", "c"];
        using Process process = Process.Start(new ProcessStartInfo(Python.With("numpy"), arguments) { RedirectStandardOutput = true })!;
        _bench.Write("map.csv", process.StandardOutput.ReadToEnd());
        double[][] map = Bench.Numbers(_bench["map.csv"]);
        map.Length.ShouldBe(50);
        map.Average(row => Math.Pow(row[3] - Field(row[0], row[1], row[2]), 2)).ShouldBe(loss, 1e-9);
    }

    [Fact]
    public void Texts_are_no_coordinates_and_large_ones_get_no_advice_to_standardise()
    {
        var rows = Readings(1, 100)
            .Select((row, k) => FormattableString.Invariant($"{(k % 2 == 0 ? "old" : "new")},{row[0]},{row[1]},{row[2]},{row[3]}"));
        _bench.Write("rows.csv", $"sensor,a,b,c,reading\n{string.Join('\n', rows)}");
        string[] changes = ["problem.test=null", "stop.time=1"];
        Should.Throw<InputException>(() => _bench.Run(changes)).Message.ShouldMatch("rows.csv.*texts in column 'sensor'.*problem.drop");

        List<string> notes = [];
        Runner.Run(_bench.Read([.. changes, "problem.drop=sensor"]), new() { Folder = _bench["out"], Notice = notes.Add });
        notes.ShouldAllBe(note => !note.Contains("standardise"));
    }

    [Fact]
    public void The_gradient_is_the_slope_of_the_loss()
    {
        Table rows = new("", ["a", "b"], [0.1, 0.7, 0.52, 0.33, 1, 0], [1, -2, 0.5]);
        IObjective f = RowsLoss.Named("functional-tucker").Of(rows, 0.3, 1);
        double[] x = Padding.Copy([.. Enumerable.Range(1, f.Dimension).Select(k => Math.Sin(k))]);
        double[] gradient = new double[x.Length];
        f.Gradient(x, 0, gradient);
        for (int k = 0; k < f.Dimension; k++)
            gradient[k].ShouldBe((At(k, 1e-5) - At(k, -1e-5)) / 2e-5, 1e-6);

        double At(int k, double step) => f.Value([.. x.Select((each, c) => c == k ? each + step : each)]);
    }

    [Theory]
    [InlineData("problem.high=[1, 1, 150]", "rows.csv, line .* from 100 to 150; problem.low and problem.high")]
    [InlineData("problem.high=[1, 0, 200]", "problem.high.*more than 0")]
    [InlineData("problem.high=[1, 90, 200]", "problem.low and problem.high.*a tenth of the range of coordinate 2")]
    [InlineData("problem.low=[0]", "problem.low.*each of the 3 coordinates")]
    [InlineData("problem.rank=7", "problem.rank.*at most 256")]
    [InlineData("problem.l2=0.1", "problem.l2.*priors")]
    [InlineData("problem.standardise=true", "problem.standardise.*coordinates as they are")]
    [InlineData("problem.scale=2", "problem.scale.*coordinates as they are")]
    [InlineData("problem.bias=true", "problem.bias.*coordinates as they are")]
    [InlineData("problem.batch=4", "problem.batch")]
    [InlineData("problem={ loss: least-squares, data: rows.csv }", "problem.loss.*functional-tucker")]
    public void Bad_input_is_refused_with_its_cure(string change, string message) =>
        Should.Throw<InputException>(() => _bench.Run(change)).Message.ShouldMatch(message);

    public void Dispose() => _bench.Dispose();

    private static double Field(double a, double b, double c) => 280 + 25 * Math.Sin(a) * Math.Cos(b) * c / 150;

    /// <summary>Multiples of irrational numbers spread the places evenly.</summary>
    private static IEnumerable<double[]> Readings(int first, int count) =>
        from k in Enumerable.Range(first, count)
        let a = 2 * (k * Math.Sqrt(2) % 1) - 1
        let b = k * Math.Sqrt(3) % 1
        let c = 100 + 100 * (k * Math.Sqrt(7) % 1)
        select new[] { a, b, c, Field(a, b, c) };
}
