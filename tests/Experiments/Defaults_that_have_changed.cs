using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;

namespace Gossip.Experiments.Tests;

/// <summary>What is stored has its defaults. These tests store other ones, as a release with other defaults would have.</summary>
public sealed class Defaults_that_have_changed : IDisposable
{
    private const string Text = "problem: { data: two.csv, loss: logistic, l2: 0.1 }\nstop: { time: 6 }\n";

    private readonly Bench _bench = new(Text);
    private readonly List<string> _notes = [];

    public Defaults_that_have_changed() => File.Copy(Repository.Data("releases", "ca0e37a", "data", "two.csv"), _bench["two.csv"]);

    public static TheoryData<string, string, string> Changes =>
        new()
        {
            { "graph=ring:4", "problem.bias", "true" },
            { "graph=ring:4", "problem.standardise", "true" },
            { "graph=ring:4;problem.split=quantity", "clients.weights", "samples" },
            { "graph=ring:4", "method.constants", "tuned" },
            { "graph=ring:4", "method.name", "extra" },
            { "clients=4;method=async-fedavg", "method.combine", "latest-models" },
        };

    public void Dispose() => _bench.Dispose();

    [Theory, MemberData(nameof(Changes))]
    public void Hold_in_a_stored_file_where_the_key_is_open(string keys, string key, string value)
    {
        string stored = $"{Text}format: 2\ndefaults: {{ {key}: {value} }}";
        string today = OpenKeys.Of(_bench.Read(keys.Split(';'))).Single(each => each.Key == key).Value;

        Digest(stored, keys).ShouldBe(Digest(Text, $"{keys};{key}={value}"));
        Digest(stored, keys).ShouldNotBe(Digest(Text, keys));
        Digest(stored, $"{keys};{key}={today}").ShouldBe(Digest(Text, keys));
    }

    [Theory, MemberData(nameof(Changes))]
    public void Stay_with_a_run_that_goes_on_which_says_so(string keys, string key, string value)
    {
        Interrupt(_bench.Read(keys.Split(';')).Keeping(new Dictionary<string, string> { [key] = value }));

        Summary resumed = Resume(keys.Split(';'));

        _notes.ShouldContain($"the stored run keeps {key}: {value}; a new run has other defaults");
        resumed.Digest.ShouldBe(Digest(Text, $"{keys};{key}={value}"));
    }

    [Fact]
    public void Do_not_hide_a_key_that_the_user_has_removed()
    {
        Interrupt(_bench.Read("graph=ring:4", "problem.bias=true"));

        Should.Throw<InputException>(() => Resume("graph=ring:4")).Message.ShouldContain("problem.bias: found 'false', expected 'true'");
    }

    [Fact]
    public void Stay_with_each_cell_of_a_sweep_that_goes_on()
    {
        const string Axes = "sweep: { method: [dadao, extra] }\n";
        _bench.Write("run.yaml", $"{Text}graph: ring:4");
        string stored = $"experiment: run.yaml\n{Axes}format: 2\ndefaults: {{ extra: {{ problem.bias: true }} }}";
        SweepRunner.Run(Sweep.Parse(Paper.Of(stored), _bench["stored.yaml"]), new() { Folder = _bench["out"] });
        string[] digests = Digests();
        File.Delete(_bench["out/cells/000001.json"]);

        SweepRunner.Run(
            Sweep.Parse(Paper.Of($"experiment: run.yaml\n{Axes}"), _bench["own.yaml"]),
            new() { Folder = _bench["out"], Notice = _notes.Add }
        );

        Digests().ShouldBe(digests);
        digests.ShouldBe([Digest(Text, "graph=ring:4"), Digest(Text, "graph=ring:4;method=extra;problem.bias=true")]);
        _notes.ShouldContain(note => note.Contains("keeps problem.bias: true"));

        string[] Digests() => [.. Reference.Rows(_bench["out"], "results.csv").Select(row => row["digest"])];
    }

    [Fact]
    public void Are_all_in_a_stored_file_so_that_storing_it_again_adds_nothing()
    {
        foreach (string file in Directory.GetFiles(Repository.PathOf("examples"), "*.yaml"))
        {
            string text = File.ReadAllText(file);
            if (Regex.IsMatch(text, @"(?m)^(plugins:|method:\s+[\[-])"))
                continue;
            Func<string, string, string> store = Regex.IsMatch(text, "(?m)^experiment:")
                ? (keys, path) => Sweep.Parse(Paper.Of(keys), path).ResolvedFor(_bench["out"])
                : (keys, path) => Experiment.Parse(Paper.Of(keys), path).ResolvedFor(_bench["out"]);
            string stored = store(text, file);

            stored.ShouldContain("format: 2\n");
            store(stored, _bench["out/stored.yaml"]).Split('\n').ShouldBe(stored.Split('\n'), ignoreOrder: true, file);
        }
    }

    [Fact]
    public void Are_refused_in_a_file_of_a_later_release() =>
        Should.Throw<InputException>(() => Digest($"{Text}format: 3", "graph=ring:4")).Message.ShouldContain("from a later version");

    [Theory, InlineData(9, 0), InlineData(8, 1), InlineData(1, 1)]
    public void Are_not_chosen_by_the_key_reading_which_gets_one_note_and_is_not_stored(int edition, int notes)
    {
        Experiment experiment = _bench.Read("graph=ring:4", $"reading={edition}");

        experiment.Choices.Count(note => note.Contains("has no effect")).ShouldBe(notes);
        experiment.ResolvedFor(_bench["out"]).ShouldBe(_bench.Read("graph=ring:4").ResolvedFor(_bench["out"]));
    }

    [Fact]
    public void Leave_editions_to_the_migrations()
    {
        IEnumerable<string> askers =
            from file in Directory.EnumerateFiles(Repository.PathOf("src"), "*.cs", SearchOption.AllDirectories)
            where !Regex.IsMatch(file.Replace('\\', '/'), "/(Stored|obj|bin|Dashboard)/")
            where Regex.IsMatch(File.ReadAllText(file), @"(?i:\bedition\w*)|(?<!State\.)\bReleases\.|reading: \d")
            select Path.GetFileName(file);

        askers.ShouldBeEmpty();
    }

    private string Digest(string text, string keys)
    {
        Experiment experiment = Experiment.Parse(Paper.Of(text), _bench["run.yaml"], keys.Split(';'));
        return Runner.Run(experiment, new() { Folder = _bench["whole"], Predicts = false }).Summary.Digest;
    }

    private void Interrupt(Experiment experiment)
    {
        RunFolder folder = new(Directory.CreateDirectory(_bench["out"]).FullName);
        using Setup setup = Setup.Of(experiment, new() { Predicts = false });
        using Session session = new(setup, end: 2);
        session.Run(CancellationToken.None);
        File.WriteAllLines(folder[RunFolder.Metrics], setup.Columns.Lines(session.Points));
        session.SaveTo(folder);
    }

    private Summary Resume(params string[] keys) =>
        Runner
            .Run(
                _bench.Read(keys),
                new()
                {
                    Folder = _bench["out"],
                    Predicts = false,
                    Resume = true,
                    Notice = _notes.Add,
                }
            )
            .Summary;
}
