using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Learners that meet least squares by numpy, a row a round, next to the built-in loss on the same rows.</summary>
public sealed class Losses_of_a_program : IDisposable
{
    private const string Model = """
        import numpy as np, gossip

        class Rows:
            def __init__(self, node):
                rows = np.loadtxt("rows.csv", delimiter=",", skiprows=1)[node::gossip.nodes]
                self.a, self.b = rows[:, :-1], rows[:, -1]
            def start(self):
                return np.zeros(3)
            def loss(self, x, draw):
                return (self.a[draw] @ x - self.b[draw]) ** 2
            def gradient(self, x, draw):
                return 2 * (self.a[draw] @ x - self.b[draw]) * self.a[draw]

        gossip.serve(Rows)
        """;

    private readonly TempFolder _temp = new();
    private readonly string _experiment = $"problem: {{ stream: {{ command: [{Python.With("numpy")}, model.py] }} }}\nmethod: {{ name: ogd, domain: {{ ball: 3 }}, step-size: 0.05 }}\nstop: {{ rounds: 60 }}\nrecord: {{ every: 20 }}";

    public Losses_of_a_program()
    {
        Draws draws = new CounterStream(3, RandomStreamId.Solver).From();
        File.WriteAllText(_temp["model.py"], Model);
        File.WriteAllLines(_temp["rows.csv"], Enumerable.Range(0, 240).Select(_ => string.Join(',', Enumerable.Range(0, 4).Select(_ => FormattableString.Invariant($"{draws.Normal():R}")))).Prepend("a,b,c,y"));
    }

    public void Dispose() => _temp.Dispose();

    [Fact]
    public void Cost_a_learner_what_the_built_in_ones_cost()
    {
        File.WriteAllText(_temp["points.csv"], "1,0,0\n0,1,0\n");
        (Summary served, Summary builtIn) = Both("record.comparators=points.csv");
        served.Loss!.Value.ShouldBe(builtIn.Loss!.Value, 1e-12);
        served.DynamicRegret!.Value.ShouldBe(builtIn.DynamicRegret!.Value, 1e-9);
        served.Regret.ShouldBeNull();
        File.Exists(_temp["served/model.safetensors"]).ShouldBeTrue();
    }

    /// <summary>Which takes thousands of questions.</summary>
    [LongFact]
    public void Have_the_same_best_point()
    {
        (Summary served, Summary builtIn) = Both("record.comparators=1");
        served.Regret!.Value.ShouldBe(builtIn.Regret!.Value, 1e-6);
    }

    /// <summary>The run is done by then, and an interruption leaves out regret alone, which the next call adds.</summary>
    [Theory]
    [LongData("graph=ring:2")]
    [InlineData("record.every=2")]
    public void Are_compared_with_the_best_point_after_the_run(string change)
    {
        using CancellationTokenSource stop = new();
        List<string> notes = [], phases = [];
        Experiment experiment =
            Experiment.Parse(Paper.Of(_experiment), _temp["run.yaml"], ["record.comparators=2", "stop.rounds=4", change]);
        RunOptions options = new() { Folder = _temp["cut"], Notice = notes.Add, Stop = stop.Token, Planning = phase =>
        {
            phases.Add(phase);
            if (phase.StartsWith("computing the best fixed point: 1 of 3, pass 1 ", StringComparison.Ordinal)) stop.Cancel();
        } };
        Summary cut = Runner.Run(experiment, options).Summary;
        (cut.StopReason, cut.Rounds, cut.Regret).ShouldBe((StopReason.Rounds, 4, null));
        notes.ShouldHaveSingleItem().ShouldStartWith("regret is left out, ");
        phases.Count(phase => phase.StartsWith("starting ", StringComparison.Ordinal)).ShouldBe(1);
        File.ReadAllText(_temp["cut/report.html"]).ShouldContain("regret is left out");
        Replay.Of(_temp["cut"], stop: TestContext.Current.CancellationToken).Equal.ShouldBeTrue();

        Summary whole = Runner.Run(experiment, new() { Folder = _temp["cut"], Resume = true }).Summary;
        whole.Digest.ShouldBe(cut.Digest);
        whole.Regret.ShouldNotBeNull();
        File.Exists(_temp["cut/checkpoint.bin"]).ShouldBeFalse();
        // which looks for the points before it runs
        Replay.Of(_temp["cut"], stop: TestContext.Current.CancellationToken).Equal.ShouldBeTrue();
    }

    [Fact]
    public void Do_not_go_on_with_other_data()
    {
        Experiment experiment = Experiment.Parse(Paper.Of(_experiment), _temp["run.yaml"]);
        using (Setup setup = Setup.Of(experiment))
        using (Session session = new(setup, end: 20))
        {
            session.Run(CancellationToken.None);
            session.SaveTo(new(Directory.CreateDirectory(_temp["cut"]).FullName));
        }
        File.WriteAllLines(_temp["rows.csv"], [.. File.ReadLines(_temp["rows.csv"]).Where((_, line) => line != 1)]);
        Should.Throw<InputException>(() => Runner.Run(experiment, new() { Folder = _temp["cut"], Resume = true })).Message.ShouldContain("the code gives other answers");
    }

    [Fact]
    public void Are_reported_without_empty_plots_of_regret()
    {
        Run("plain", "graph=ring:2", "stop.rounds=4");
        string report = File.ReadAllText(_temp["plain/report.html"]);
        report.ShouldContain("Mean loss");
        report.ShouldContain("record.comparators=10 turns it on");
        report.ShouldNotContain("Regret of the network");
        File.ReadAllText(_temp["plain/convergence.svg"]).ShouldNotContain("Regret");
    }

    [Fact]
    public void Have_the_same_bits_on_a_graph_whoever_asks()
    {
        string[] clocks = ["graph=ring:4", "method.schedule=asynchronous", "stop.rounds=5"];
        string one = Run("one", clocks).Digest;
        Run("two", [.. clocks, "runtime={ kind: actors, threads: 2 }"]).Digest.ShouldBe(one);
        Replay.Of(_temp["one"], stop: TestContext.Current.CancellationToken).Equal.ShouldBeTrue();
    }

    [Theory]
    [InlineData("problem.stream.command: node 0, draw 0: ", "AttributeError: 'Rows' object has no attribute 'loss'", "method=adagrad")]
    [InlineData("method.gradient-bound: found nothing, expected a number: gradients of your program have no known bound", "", "method=ogd")]
    [InlineData("problem.stream.loss", "expected file or input as well", "problem.stream.loss=quadratic")]
    [InlineData("problem.standardise does not apply", "streams of rows", "problem.standardise=true")]
    [InlineData("problem.stream.timeout", "command as well", "problem.stream={ timeout: 3 }")]
    public void Are_refused_with_what_has_no_effect(string place, string reason, string change)
    {
        if (reason.StartsWith("AttributeError", StringComparison.Ordinal)) File.WriteAllText(_temp["model.py"], Model.Replace("def loss", "def cost", StringComparison.Ordinal));
        string told = Should.Throw<InputException>(() => Run("out", change)).Message;
        told.ShouldContain(place);
        told.ShouldContain(reason);
    }

    private (Summary Served, Summary BuiltIn) Both(string comparators) =>
        (Run("served", comparators, "stop.rounds=12"), Run("built-in", "problem={ stream: { file: rows.csv, loss: least-squares } }", comparators, "stop.rounds=12"));

    private Summary Run(string folder, params string[] changes) =>
        Runner.Run(Experiment.Parse(Paper.Of(_experiment), _temp["run.yaml"], changes), new() { Folder = _temp[folder] }).Summary;
}
