using System.Collections.Concurrent;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Clients whose whole local rounds are those of a program: K steps of x −= 0.1 (x − c), so that a round of all brings the mean nearer by 0.9ᴷ.</summary>
public sealed class Rounds_of_a_program : IDisposable
{
    private const string Model = """
        import numpy as np, gossip

        class Client:
            def __init__(self, node):
                self.centre = np.array([node, 2.0 * node])
            def start(self):
                return {"a": np.zeros(1), "b": np.zeros((1, 1))}
            def gradient(self, x, draw):
                return {"a": x["a"] - self.centre[0], "b": x["b"] - self.centre[1]}
            def train(self, x, draw, steps):
                assert draw % steps == 0
                for _ in range(steps):
                    x = {name: x[name] - 0.1 * slope for name, slope in self.gradient(x, draw).items()}
                return x
            def measure(self, x):
                return ((np.concatenate([x["a"], x["b"][0]]) - self.centre) ** 2).sum() / 2
            def save(self, x, folder):
                np.savetxt(folder + "/own.txt", x["b"])

        gossip.serve(Client)
        """;

    private readonly TempFolder _temp = new();
    private readonly string _experiment = $"problem: {{ loss: process, command: [{Python.With("numpy")}, model.py] }}\nclients: 4\nmethod: {{ name: fedavg, local: {{ steps: 5, optimizer: program }} }}\nstop: {{ rounds: 3 }}";

    public Rounds_of_a_program()
    {
        File.WriteAllText(_temp["model.py"], Model);
        File.WriteAllText(_temp["q.csv"], "1,0\n1,1\n1,2\n1,3\n");
    }

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData("sequential")]
    [InlineData("actors")]
    public void Are_as_many_steps_of_its_own(string runtime)
    {
        Run($"runtime={runtime}").Rounds.ShouldBe(3);
        double left = Math.Pow(0.9, 15);
        Safetensors.Read(_temp["out/model.safetensors"], [new("a", [1]), new("b", [1, 1])]).ShouldBe([1.5 * (1 - left), 3 * (1 - left)], 1e-14);
        double.Parse(File.ReadAllText(_temp["out/own.txt"]), System.Globalization.CultureInfo.InvariantCulture).ShouldBe(3 * (1 - left), 1e-14);
    }

    /// <summary>A closed form for all K steps, of as many clients as there are: nothing of it is in the steps of one client.</summary>
    [Theory]
    [InlineData("sequential", "cpu", "node 0: 4 at once")]
    [InlineData("{ kind: actors, threads: 2 }", "cpu", "node 0: 4 at once")]
    [InlineData("{ kind: actors, threads: 1 }", "[a, b]", "node 0: 2 at once", "node 2: 2 at once")]
    public void Are_taken_at_once_by_those_that_begin_at_once(string runtime, string devices, params string[] expected)
    {
        const string Together = """
                together = 9
                @staticmethod
                def train_all(models, xs, draws, steps):
                    print(len(models), "at once")
                    assert draws == tuple([draws[0]] * len(models)) and draws[0] % steps == 0
                    left = 0.9 ** steps
                    return [{name: c + left * (x[name] - c) for name, c in zip(x, model.centre)} for model, x in zip(models, xs)]
                def save(
            """;
        File.WriteAllText(_temp["model.py"], Model.Replace("    def save(", Together, StringComparison.Ordinal));
        ConcurrentBag<string> log = [];
        Summary run = Runner.Run(Experiment.Parse(Paper.Of(_experiment), _temp["run.yaml"], [$"runtime={runtime}",
            $"problem.devices={devices}"]), new() { Folder = _temp["out"], Cluster = new() { Command = [], Told = log.Add } }).Summary;
        run.Rounds.ShouldBe(3);
        log.Distinct().Order().ShouldBe(expected);
        double left = Math.Pow(0.9, 15);
        Safetensors.Read(_temp["out/model.safetensors"], [new("a", [1]), new("b", [1, 1])]).ShouldBe([1.5 * (1 - left), 3 * (1 - left)], 1e-14);
    }

    [Theory]
    [InlineData("method.local.step-size=0.1", "method.local.step-size does not apply: the program takes the steps itself")]
    [InlineData("method.local.batch=8", "method.local.batch does not apply: your program chooses the rows of each gradient")]
    [InlineData("clients=null", "clients.count: found nothing, expected the number of clients")]
    [InlineData("problem={ loss: quadratic, data: q.csv }", "method.local.optimizer: found 'program', expected another optimizer, or problem.loss: process")]
    public void Are_refused_beside_what_has_no_effect(string change, string expected) => Should.Throw<InputException>(() => Run(change)).Message.ShouldContain(expected);

    [Fact]
    public void Need_a_program_that_trains()
    {
        File.WriteAllText(_temp["model.py"], Model.Replace("def train", "def practise", StringComparison.Ordinal));
        Should.Throw<InputException>(() => Run()).Message.ShouldContain("expected another optimizer, or problem.loss: process and a model with a method train(x, draw, steps)");
    }

    private Summary Run(params string[] changes) =>
        Runner.Run(Experiment.Parse(Paper.Of(_experiment), _temp["run.yaml"], changes), new() { Folder = _temp["out"] }).Summary;
}
