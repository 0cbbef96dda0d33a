using Gossip.Experiments.Sweeps;

namespace Gossip.Experiments.Tests.Sweeps;

public sealed class Cells_that_were_run_before : IDisposable
{
    private const string Parabolas = "1,3,1\n2,3,5\n1.5,5,4\n";

    private readonly TempFolder _temp = new();
    private int _sweeps;

    public Cells_that_were_run_before()
    {
        File.WriteAllText(_temp["q.csv"], Parabolas);
        File.WriteAllText(_temp["copy.csv"], Parabolas);
        File.WriteAllText(_temp["other.csv"], Parabolas.Replace("5,4", "5,4.001", StringComparison.Ordinal));
        Run().Taken.ShouldBeFalse();
    }

    [Theory]
    [InlineData("name=another", true)]
    [InlineData("problem.data=copy.csv", true)]
    [InlineData("graph=complete:3", true)]
    [InlineData("record.every=1", true)]
    [InlineData("problem.data=other.csv", false)]
    [InlineData("graph=path:3", false)]
    [InlineData("method.step-size=0.01", false)]
    [InlineData("seed=2", false)]
    [InlineData("record.measures=[gradient-norm]", false)]
    [InlineData("method.decay=0.1", false)]
    [InlineData("stop.time=21", false)]
    public void Are_found_by_what_they_compute(string change, bool isSame)
    {
        (bool taken, string results) = Run(change);
        taken.ShouldBe(isSame);
        results.ShouldBe(Run(change, cache: null).Results);
    }

    [Fact]
    public void Run_again_where_their_file_is_damaged_or_a_fresh_start_is_wanted()
    {
        Run(isFresh: true).Taken.ShouldBeFalse();
        File.WriteAllText(Directory.GetFiles(_temp["cache/cells"]).Single(), "{");
        Run().Taken.ShouldBeFalse();
        Run().Taken.ShouldBeTrue();
        Run(cache: "q.csv").Taken.ShouldBeFalse();
    }

    [Fact]
    public void Run_again_where_only_the_test_rows_have_changed()
    {
        File.WriteAllText(_temp["rows.csv"], "a,y\n1,2\n2,3\n3,5\n");
        string problem = $"problem={{ loss: least-squares, data: rows.csv, test: '{_temp["test.csv"]}' }}";
        File.WriteAllText(_temp["test.csv"], "a,y\n1,1\n");
        Run(problem).Taken.ShouldBeFalse();
        Run(problem).Taken.ShouldBeTrue();
        File.WriteAllText(_temp["test.csv"], "a,y\n1,7\n");
        Run(problem).Taken.ShouldBeFalse();
    }

    public void Dispose() => _temp.Dispose();

    private (bool Taken, string Results) Run(string change = "name=first", string? cache = "cache", bool isFresh = false)
    {
        File.WriteAllText(_temp["sweep.yaml"], "experiment: { problem: { loss: quadratic, data: q.csv }, graph: ring:3, method: { name: ad-psgd }, stop: { time: 20 } }\nseeds: 1");
        List<string> notes = [];
        string folder = _temp[$"out{_sweeps++}"];
        SweepRunner.Run(Sweep.Read(_temp["sweep.yaml"], [$"experiment.{change}"]), new() { Folder = folder, Cache = cache is null ? null : _temp[cache], Fresh = isFresh, Notice = notes.Add });
        return (notes.Exists(note => note.StartsWith("1 of 1 cells were run before", StringComparison.Ordinal)), File.ReadAllText(Path.Combine(folder, "results.csv")));
    }
}
