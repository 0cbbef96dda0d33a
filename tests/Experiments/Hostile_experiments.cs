using Gossip.Core;
using Gossip.Experiments.Sweeps;

namespace Gossip.Experiments.Tests;

/// <summary>Small texts that would make a tree without measure are refused in a line, before there is one.</summary>
public class Hostile_experiments
{
    [Fact]
    public void Brackets_in_brackets() => Refusal("record: " + new string('[', 200_000)).ShouldStartWith("run.yaml:1: found more than 100 nested lists or sections, expected ");

    [Fact]
    public void Sections_in_sections() =>
        Refusal(string.Concat(Enumerable.Range(0, 2_000).Select(k => new string(' ', k) + "a:\n"))).ShouldStartWith("run.yaml:100: found more than 100 nested lists or sections");

    [Fact]
    public void Aliases_that_double_with_every_line() =>
        Refusal("a0: &a0 [1, 2]\n" + string.Concat(Enumerable.Range(1, 60).Select(k => $"a{k}: &a{k} [*a{k - 1}, *a{k - 1}]\n"))).ShouldContain(": found aliases for more than 1,000,000 values, expected ");

    [Fact]
    public void Aliases_that_are_one_deeper_with_every_line() =>
        Refusal("a0: &a0 [1]\n" + string.Concat(Enumerable.Range(1, 5_000).Select(k => $"a{k}: &a{k} [*a{k - 1}]\n"))).ShouldStartWith("run.yaml:99: found more than 100 nested lists");

    [Fact]
    public void An_alias_inside_of_what_it_stands_for() => Refusal("a: &a [1, *a]\n").ShouldStartWith("run.yaml:1: found *a, which is not defined yet");

    [Fact]
    public void Aliases_of_a_sensible_size_are_values() =>
        Experiment.Parse(Paper.Of("graph: ring:4\nproblem:\n  loss: least-squares\n  data: a.csv\n  l2: &both 0.5\n  mu: *both\n"),
            "run.yaml").Problem.Mu.ShouldBe(0.5);

    [Fact]
    public void A_sweep_whose_values_multiply()
    {
        string axes = string.Join(", ", Enumerable.Range(0, 12).Select(k => $"key{k}: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]"));
        Should.Throw<InputException>(() => Sweep.Parse(Paper.Of($"experiment: run.yaml\nsweep: {{ {axes} }}\n"), "sweep.yaml"))
            .Message.ShouldBe("sweep.yaml: found 1000000000000 cells, expected at most 20000");
    }

    [Fact]
    public void Megabytes()
    {
        using TempFolder folder = new();
        Paper.Write(folder["run.yaml"], new string('#', 11_000_000));
        Should.Throw<InputException>(() => Experiment.Read(folder["run.yaml"])).Message.ShouldBe($"{folder["run.yaml"]}: found more than 10 MB, expected a smaller file");
    }

    private static string Refusal(string yaml)
    {
        string message = Should.Throw<InputException>(() => Experiment.Parse(Paper.Of(yaml), "run.yaml")).Message;
        message.ShouldNotContain("\n");
        return message;
    }
}
