using Gossip.Core;
using Gossip.Experiments.Listing;
using Gossip.Experiments.Running;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Online;
using Gossip.Objectives.Measures;

namespace Gossip.Experiments.Tests;

/// <summary>Whatever a file can choose, also what was added a minute ago.</summary>
public sealed class Every_choice : IDisposable
{
    private readonly TempFolder _temp = new();

    public static TheoryData<string, string> Choices => [.. Group.All.SelectMany(group => group.Choices.Select(choice => (group.Path, choice.Name)))];

    public static TheoryData<string, string> Steppers => [.. Group.All.Where(group => group.Path is "method.server" or "method.local.optimizer").SelectMany(group => group.Choices.Where(choice => choice.Type != typeof(ProgramOptimizer) && choice.Name is not ("sso" or "orthogonal")).Select(choice => (group.Path, choice.Name)))];

    [Theory]
    [MemberData(nameof(Choices))]
    public void Is_read_with_its_defaults_and_refused_beyond_its_bounds(string path, string name)
    {
        Experiment usual = Read(path, name);
        Experiment.Parse(usual.ResolvedFor(_temp.Path), _temp["again.yaml"]).Settings().ShouldBe(usual.Settings());
        (Group group, Entry choice) = Find(path, name);
        foreach (Key key in choice.Keys.Where(key => key.IsSimple))
            foreach (double beyond in (double[])[key.Facts.Above, key.Facts.Least - 1, key.Facts.Below])
                if (double.IsFinite(beyond) && key.Type != typeof(IReadOnlyList<double>))
                    Should.Throw<InputException>(() => Read(path, name, [FormattableString.Invariant($"{group.Keys}.{key.Name}={beyond}"), .. Beside(group, key)])).Message
                        .ShouldContain(FormattableString.Invariant($"{group.Keys}.{key.Name}: found '{beyond}', expected a"));
    }

    [Fact]
    public void Of_a_stream_has_a_loss_of_single_rows() =>
        Should.Throw<InputException>(() => Read("problem.stream.loss", "huber", "problem.stream.loss=cox")).Message.ShouldContain("found 'cox', expected");

    [Theory]
    [MemberData(nameof(Steppers))]
    public void Goes_downhill(string path, string name)
    {
        File.WriteAllText(_temp["q.csv"], "1,3,1\n2,3,5\n1.5,5,4\n");
        Runner.Run(Read(path, name, "stop.time=300", "method.local.steps=2"), new() { Folder = _temp["out"] }).Summary.Error.ShouldBeLessThan(0.9);
    }

    public void Dispose() => _temp.Dispose();

    private static string[] Beside(Group group, Key key) => key.Facts.Beside?.Split(": ") is [var other, var word] ? [$"{group.Keys}.{other}={word}"] : [];

    private static (Group Group, Entry Choice) Find(string path, string name)
    {
        Group group = Group.All.Single(group => group.Path == path);
        return (group, group.Choices.Single(choice => choice.Name == name));
    }

    private Experiment Read(string path, string name, params string[] changes)
    {
        (Group group, Entry choice) = Find(path, name);
        bool isOnline = typeof(LearnerOptions).IsAssignableFrom(choice.Type) || path is "method.domain" or "problem.stream.kind", hasServer = !isOnline && (typeof(ServerOptions).IsAssignableFrom(choice.Type) || path != "method");
        string text = isOnline ? "problem: { stream: { kind: iid } }\nmethod: ogd"
            : path == "problem.stream.loss" ? "problem: { stream: { file: q.csv } }\nmethod: ogd"
            : name == "cox" ? "problem: { data: q.csv, time: t }\ngraph: ring:3\nmethod: newton"
            : path is "problem.loss" or "problem.regulariser" or "problem.domain" ? "problem: { data: q.csv }\ngraph: ring:3"
            : (path, name) == ("method", "peers") ? "problem: { loss: torch, model: mlp, data: q.csv }"
            : path == "record.curvature" ? "problem: { loss: torch, model: mlp, data: q.csv }\nmethod: fedavg"
            : path == "method.outer" ? "problem: { loss: quadratic, data: q.csv }\ngraph: ring:3\nmethod: ad-psgd"
            : path == "method.shape" ? "problem: { loss: quadratic, data: q.csv }\ngraph: ring:3\nmethod: dgd"
            : path == "problem.perturbation" ? "problem: { loss: logistic, data: q.csv }\ngraph: ring:3"
            : path == "nodes.attack" ? "problem: { loss: logistic, data: q.csv }\ngraph: ring:3"
            : path == "nodes.gradient-times" ? "problem: { loss: quadratic, data: q.csv }\ngraph: ring:3\nmethod: extra"
            : hasServer ? "problem: { loss: quadratic, data: q.csv }\nmethod: fedavg" : "problem: { loss: quadratic, data: q.csv }\ngraph: ring:3";
        IEnumerable<string> needed = choice.Keys.Where(key => key.IsNeeded).Select(key => $"{group.Keys}.{key.Name}={(key.Type == typeof(IReadOnlyList<double>) ? "[0.25, 0.75]" : "2")}");
        return Experiment.Parse(Paper.Of(text), _temp["run.yaml"],
            [$"{group.Word}={(typeof(Measure).IsAssignableFrom(choice.Type) ? $"[{name}]" : name)}", .. needed, .. changes]);
    }
}
