using Gossip.Experiments.Running;
using Gossip.Runs.Building;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>A softmax model of 200 classes and 1,000 columns, whose measurements and optimum are costly beside a gradient.</summary>
public sealed class Work_beside_the_training : IDisposable
{
    private const string Graph = "graph: ring:4\n";

    private readonly TempFolder _temp = new();

    public Work_beside_the_training() =>
        File.WriteAllLines(_temp["rows.svm"], Enumerable.Range(0, 4000).Select(r => $"{r % 200} {r % 200 + 1}:1 1000:0.1"));

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData(Graph + "stop: { time: 2 }", "the error is not measured")]
    [InlineData(
        "clients: { count: 4 }\nmethod: { name: fedavg, local: { step-size: 0.1 } }\nstop: { time: 10 }",
        "measurements are 5 units"
    )]
    public void Is_left_out_with_a_note_and_the_run_replays(string keys, string expected)
    {
        List<string> notes = [];
        RunResult run = Runner.Run(Read(keys), new() { Folder = _temp["out"], Notice = notes.Add });
        run.Points[^1]["loss"].ShouldBeLessThan(Math.Log(200));
        run.Points[^1]["relative_squared_distance"].ShouldBe(double.NaN);
        notes.ShouldContain(note => note.StartsWith(expected, StringComparison.Ordinal));
        Replay.Of(_temp["out"], stop: TestContext.Current.CancellationToken).FirstDifference.ShouldBeNull();
    }

    [Theory]
    [InlineData(Graph + "stop: { time: 100 }", 50, "never")]
    [InlineData(Graph + "stop: { time: 100 }\nrecord: { every: 1 }", 1, "never")]
    [InlineData(Graph + "stop: { time: 100 }\nrecord: { optimum: always }", 50, "always")]
    [InlineData(Graph + "stop: { time: 100, error: 0.01 }", 50, "always")]
    [InlineData(Graph + "stop: { time: 100, suboptimality: 0.01 }", 50, "always")]
    [InlineData(Graph + "stop: { time: 1000000 }", 100, "always")]
    public void Follows_the_length_of_the_run_and_what_the_file_asks_for(string keys, double every, string optimum)
    {
        Experiment experiment = Read(keys);
        Experiment limited = SideWork.Limited(experiment, Problems.Options(experiment, 4).Build());
        (limited.Record.Every, limited.Record.Optimum).ShouldBe((every, optimum));
        Experiment stored = Experiment.Parse(limited.Source.Resolved(), _temp["stored.yaml"]);
        (stored.Record.Every, stored.Record.Optimum).ShouldBe((every, optimum));
    }

    [Theory]
    [InlineData("time: 100", 1, 50)]
    [InlineData("time: 100", 100, 5)]
    [InlineData("rounds: 10", 1, 1)]
    public void Follows_the_local_steps_of_clients(string stop, int steps, double every)
    {
        string keys =
            $"clients: {{ count: 4 }}\nmethod: {{ name: fedavg, local: {{ step-size: 0.1, steps: {steps} }} }}\nstop: {{ {stop} }}";
        using Setup setup = Setup.Of(Read(keys + "\nrecord: { optimum: never }"));
        setup.Experiment.Record.Every.ShouldBe(every);
    }

    [Fact]
    public void Stays_whole_in_small_runs()
    {
        Experiment experiment = Experiment.Read(Repository.PathOf("examples/quickstart.yaml"), ["stop={ time: 100000 }", "record=null"]);
        SideWork.Limited(experiment, Problems.Options(experiment, 16).Build()).ShouldBeSameAs(experiment);
    }

    private Experiment Read(string keys) =>
        Experiment.Parse(Paper.Of($"problem: {{ data: rows.svm, loss: softmax, l2: 0.01 }}\n{keys}"), _temp["run.yaml"]);
}
