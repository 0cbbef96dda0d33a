using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Whatever a program that serves objectives does wrong is one line, which says where the run was and what the program last said.</summary>
public sealed class Programs_that_fail : IDisposable
{
    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData("raise ValueError('no such\\nthing')", "node 2, draw 3: PYTHON model.py: ValueError: no such thing (model.py, line 13)")]
    [InlineData("print('good bye', file=sys.stderr); os._exit(3)", "node 2, draw 3: PYTHON model.py ended with code 3; it last said: good bye")]
    [InlineData("os.kill(os.getpid(), 9)", "node 2, draw 3: PYTHON model.py was ended by signal 9")]
    [InlineData("os.fork() and os._exit(3); os.close(1); os.close(2); import time; any(time.sleep(1) for _ in iter(lambda: os.path.exists('model.py'), False)); os._exit(0)", "node 2, draw 3: PYTHON model.py ended with code 3")]
    [InlineData("return x[1:]", "node 2, draw 3: PYTHON model.py: ValueError: the answer has shape (2,), expected (3,)")]
    [InlineData("return", "node 2, draw 3: PYTHON model.py: ValueError: the answer has shape (), expected (3,)")]
    [InlineData("return x * math.nan", "node 2, draw 3: PYTHON model.py answered NaN as number 1 of 3, at an x with numbers up to")]
    public void Say_which_gradient_it_was(string mistake, string expected)
    {
        string python = Python.With("numpy");
        string told = Should.Throw<RunFailedException>(() => Run(Write(mistake))).Message;
        told.ShouldStartWith(expected.Replace("PYTHON", python, StringComparison.Ordinal));
        told.ShouldNotContain("\n");
    }

    /// <summary>A member of a cluster may ask for a measurement before it hears of the failed gradient.</summary>
    [Fact]
    public void Name_the_question_of_their_death_at_every_later_one()
    {
        using Setup setup = Setup.Of(Parse(Write("os._exit(3)")), new() { Predicts = false });
        IObjective objective = ((GossipSetup)setup).Problem.Objectives[2];
        double[] x = new double[Padding.Of(3)];

        string first = Should.Throw<RunFailedException>(() => objective.Gradient(x, 3, new double[x.Length])).Message;

        first.ShouldStartWith("node 2, draw 3: ");
        Should.Throw<RunFailedException>(() => objective.Value(x)).Message.ShouldBe(first);
    }

    [Fact]
    public void Have_to_write_what_they_are_to_write_themselves()
    {
        string experiment = Write("out[0] = out[2] = 0; return");
        File.WriteAllText(_temp["model.py"], File.ReadAllText(_temp["model.py"]).Replace("def gradient(self, x, draw):", "def gradient(self, x, draw, out):", StringComparison.Ordinal).Replace("return x\n", "out[:] = x\n", StringComparison.Ordinal));
        Should.Throw<RunFailedException>(() => Run(experiment)).Message.ShouldContain("node 2, draw 3: ");
    }

    [Fact]
    public void End_a_run_that_goes_on_from_there_when_they_are_mended()
    {
        string experiment = Write("if os.path.exists('broken'): raise OSError('the disk is gone')");
        Summary whole = Run(experiment, "whole");
        File.WriteAllText(_temp["broken"], "");
        Should.Throw<RunFailedException>(() => Run(experiment, "cut")).Message.ShouldContain("the disk is gone");
        File.Delete(_temp["broken"]);
        Runner.Run(Parse(experiment), new() { Folder = _temp["cut"], Resume = true }).Summary.Digest.ShouldBe(whole.Digest);
    }

    [Fact]
    public void Leave_their_traceback_in_the_log()
    {
        List<string> log = [];
        RunOptions options = new() { Folder = _temp["out"], Cluster = new() { Command = [], Told = log.Add } };
        Should.Throw<RunFailedException>(() => Runner.Run(Parse(Write("(lambda row: row['label'])({})")), options));
        log[0].ShouldBe("node 2: Traceback (most recent call last):");
        log.Where(line => line.Contains("File ", StringComparison.Ordinal)).Select(line => line.Split("model.py\", ")[1]).ShouldBe(["line 13, in gradient", "line 13, in <lambda>"]);
        log[^1].ShouldBe("node 2: KeyError: 'label'");
    }

    [Fact]
    public void Print_to_the_log_with_the_nodes_name()
    {
        List<string> log = [];
        Runner.Run(Parse(Write("print('three gradients')")), new() { Folder = _temp["out"], Cluster = new() { Command = [], Told = log.Add } });
        log.ShouldBe(["node 2: three gradients"]);
    }

    [Theory]
    [InlineData("[sleep, 1000]", "0.2", "node 0, describe: sleep 1000 gave no answer within 0.2 s; problem.timeout allows more")]
    [InlineData("[echo, hello]", "60", "node 0, describe: echo hello printed 'hello' to its standard output, which is for answers; print to standard error")]
    [InlineData("['true']", "60", "node 0, describe: true ended with code 0")]
    [InlineData("[sh, -c, 'echo no licence >&2; exit 7']", "60", "ended with code 7; it last said: no licence")]
    [InlineData("[nowhere, model.py]", "60", "problem.command: found 'nowhere', which does not start (No such file or directory), expected a program, followed by its arguments")]
    public void Are_refused_at_the_start(string command, string timeout, string expected)
    {
        string told = Should.Throw<InputException>(() => Run($"problem: {{ loss: process, command: {command}, timeout: {timeout} }}\ngraph: ring:4")).Message;
        told.ShouldStartWith($"{_temp["run.yaml"]}:1: problem.command: ");
        told.ShouldContain(expected);
        Directory.Exists(_temp["out"]).ShouldBeFalse();
    }

    [Theory]
    [InlineData("return np.zeros(3)", "return np.full(3, math.nan)", "starts from a point that is not finite")]
    [InlineData("return np.zeros(3)", "return np.zeros(3 + self.node)", "has 4 numbers at node 1 and 3 at node 0; all nodes need the same model")]
    [InlineData("return ((x - self.centre) ** 2).sum() / 2", "return {'size': 1}", "measures no loss that is finite at its start")]
    public void Are_told_what_a_model_needs(string usual, string mistake, string expected)
    {
        string experiment = Write("pass"), model = File.ReadAllText(_temp["model.py"]);
        model.ShouldContain(usual);
        File.WriteAllText(_temp["model.py"], model.Replace(usual, mistake, StringComparison.Ordinal));
        Should.Throw<InputException>(() => Run(experiment)).Message.ShouldContain(expected);
    }

    [Fact]
    public void Are_told_that_all_nodes_have_one_start()
    {
        string experiment = Write("pass");
        File.WriteAllText(_temp["model.py"], File.ReadAllText(_temp["model.py"]).Replace("np.zeros(3)", "np.full(3, self.node)", StringComparison.Ordinal));
        List<string> log = [];
        Runner.Run(Parse(experiment), new() { Folder = _temp["out"], Cluster = new() { Command = [], Told = log.Add } });
        log.ShouldHaveSingleItem().ShouldStartWith("node 1: start() differs between nodes");
    }

    [Fact]
    public void Get_right_slopes_of_losses_that_change_their_argument_or_have_32_bits() => Run(Write(
        "assert all(np.allclose(gossip.differences(f, np.zeros(2)), -1, 0.02) for f in (lambda v: (v.__isub__(1) ** 2).sum() / 2, lambda v: np.float32(1000 - v.sum())))")).StopReason.ShouldBe(StopReason.Time);

    [Fact]
    public void Count_as_much_as_they_say_themselves() =>
        Should.Throw<InputException>(() => Run(Write("pass"), "out", "clients.weights=[0.1, 0.2, 0.3, 0.4]")).Message.ShouldContain("clients.weights does not apply: multiply the loss of each node in your program");

    [Fact]
    public void Differ_from_copy_to_copy_where_random_data_have_no_seed() =>
        Should.Throw<InputException>(() => Run(Write("pass", "np.random.default_rng()"), "out", "runtime={ kind: actors, threads: 2 }")).Message.ShouldContain("answers another gradient in each copy");

    [Fact]
    public void Are_noted_where_the_same_gradient_is_another_each_time()
    {
        Summary run = Run(Write("return x + np.random.normal(size=3)"));
        File.ReadAllText(_temp["out/report.html"]).ShouldContain("answers the same gradient differently each time");
        run.StopReason.ShouldBe(StopReason.Time);
    }

    [Fact]
    public void Do_not_get_the_secret_of_a_cluster()
    {
        Environment.SetEnvironmentVariable("GOSSIP_SECRET", "not for programs");
        try
        {
            Run(Write("assert 'GOSSIP_SECRET' not in os.environ")).StopReason.ShouldBe(StopReason.Time);
        }
        finally
        {
            Environment.SetEnvironmentVariable("GOSSIP_SECRET", null);
        }
    }

    /// <summary>Quadratics, one of which does something else at its fourth gradient; where it answers nothing it goes on.</summary>
    private string Write(string at3, string random = "np.random.default_rng(1)")
    {
        string condition = at3.StartsWith("return x + ", StringComparison.Ordinal) ? "True" : "self.node == 2 and draw == 3";
        File.WriteAllText(_temp["model.py"], $"""
            import math, os, sys
            import numpy as np, gossip

            class Quadratic:
                mu = l = 1
                def __init__(self, node):
                    self.node, self.centre = node, {random}.normal(size=3)
                def start(self):
                    return np.zeros(3)
                def gradient(self, x, draw):
                    x = x - self.centre
                    if {condition}:
                        {at3}
                    return x
                def measure(self, x):
                    return ((x - self.centre) ** 2).sum() / 2

            gossip.serve(Quadratic)
            """);
        return $"problem: {{ loss: process, command: [{Python.With("numpy")}, model.py] }}\ngraph: ring:4\nstop: {{ time: 10 }}";
    }

    private Summary Run(string text, string folder = "out", params string[] changes)
    {
        using CancellationTokenSource late = new();
        return Runner.Run(Parse(text, changes), new() { Folder = _temp[folder], Late = late.Token }).Summary;
    }

    private Experiment Parse(string text, params string[] changes) => Experiment.Parse(Paper.Of(text), _temp["run.yaml"], changes);
}
