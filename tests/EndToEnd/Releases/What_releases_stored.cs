using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>Opens a copy of the runs in tests/data/releases, which the programs of those releases made.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class What_releases_stored : IDisposable
{
    private const string First = "ca0e37a";
    private const string Interrupted = "-interrupted";

    /// <summary>
    /// Runs whose rules have been corrected since. A new run may give other numbers. An interrupted one may go on from its model, and
    /// its loss may end so much above the expected one.
    /// </summary>
    private static readonly Dictionary<(string Release, string Run), double> s_corrected = new()
    {
        // That release halved this loss.
        [(First, "online-squares")] = double.PositiveInfinity,
        [("c2a6ad55", "growing")] = 0.02,
        [("c2a6ad55", "peers")] = 0.1,
        [("a166255a", "latest")] = 0,
        [("37bdf7cc", "sampled")] = 0.02,
        [("37bdf7cc", "late")] = 0.02,
        [("37bdf7cc", "intercept-learner")] = 0,
        [("80d3d3d8", "no-constants")] = 0,
        [("80d3d3d8", "learner")] = 0.02,
    };

    private readonly Shell _shell = new();

    /// <summary>Later releases have runs only of what was new in them.</summary>
    public static TheoryData<string> Releases => [First, "6176e78f"];

    public static TheoryData<string, string> FinishedRuns =>
        Runs(name =>
            !name.Contains('-')
                && name is not ("live" or "cluster" or "launched" or "sweep" or "service" or "finished" or "program" or "stalled" or "pool")
            || name is "online-squares" or "private-clients" or "newton-poisson" or "sparse-lbfgs"
            || name is "intercept-server" or "intercept-learner" or "no-constants" or "d-sgd" or "whitened-server"
            || name is "whitened-fit" or "held-out"
        );

    public static TheoryData<string, string> InterruptedRuns =>
        Runs(name => name.EndsWith(Interrupted, StringComparison.Ordinal) && name.Split('-')[0] is not ("sweep" or "sites" or "csharp"));

    /// <summary>The tenth release stored predictions instead of summaries, and has a class of its own.</summary>
    private static IEnumerable<string> AllReleases =>
        Directory
            .GetDirectories(Repository.Data("releases"))
            .Select(folder => Path.GetFileName(folder))
            .Except([Runs_of_the_tenth_release.Commit])
            .Order();

    public void Dispose() => _shell.Dispose();

    [Theory]
    [MemberData(nameof(FinishedRuns))]
    public void A_finished_run_gives_its_numbers_again(string release, string run)
    {
        Open(release);
        Succeeds("run", $"stored/{run}/experiment.yaml", "--out", "again");
        Succeeds("plot", $"stored/{run}", "--out", "plot.svg");
        (double relative, double absolute) = ToleranceOf(run);
        if ((release, run) is ("80d3d3d8", "adaptive"))
            ForgetBytesOfAdaptiveRuns();
        if (s_corrected.ContainsKey((release, run)))
            _shell.Read(release == First ? "again/summary.json" : "again/model.json").ShouldNotBeEmpty();
        else
            StoredNumbers.FolderShouldStay(_shell[$"stored/{run}"], _shell["again"], relative, absolute);
        if (!File.Exists(_shell[$"stored/{run}/scores.expected.csv"]))
            return;
        Succeeds("score", $"stored/{run}", $"data/{ScoredTable(release, run)}", "--out", "scores.csv");
        StoredNumbers.FileShouldStay(_shell[$"stored/{run}/scores.expected.csv"], _shell["scores.csv"]);
    }

    [Theory]
    [MemberData(nameof(InterruptedRuns))]
    public void An_interrupted_run_ends_as_its_release_would_have(string release, string run)
    {
        Open(release);
        Succeeds("run", "--resume", $"stored/{run}");
        StoredNumbers.ShouldHaveTheColumnsOfToday(_shell[$"stored/{run}/metrics.csv"]);
        if (s_corrected.GetValueOrDefault((release, run[..^Interrupted.Length])) is > 0 and var above)
        {
            double expected = JsonNode.Parse(_shell.Read($"stored/{run}.expected.json"))!["loss"]!.GetValue<double>();
            Number($"stored/{run}", "loss").ShouldBeLessThan(expected * (1 + above));
            return;
        }
        (double relative, double absolute) = ToleranceOf(run);
        if ((release, run) is ("80d3d3d8", "adaptive-interrupted"))
            ForgetBytesOfAdaptiveRuns();
        StoredNumbers.FileShouldStay(_shell[$"stored/{run}.expected.json"], _shell[$"stored/{run}/summary.json"], relative, absolute);
    }

    [Theory]
    [InlineData("privacy.generator", "--resume", "stored/private-interrupted")]
    [InlineData("privacy.levels-from-rows", "stored/private/experiment.yaml", "--set", "privacy.generator=system", "--out", "again")]
    public void A_private_run_keeps_its_keys_and_claims_no_epsilon_for_them(string key, params string[] arguments)
    {
        Open("6176e78f");
        Succeeds(["run", .. arguments]);
        JsonNode stamp = JsonNode.Parse(_shell.Read($"{arguments[^1]}/model.json"))!["privacy"]!;
        stamp.ToJsonString().ShouldBe($$"""{"not_covered":["{{key}}"]}""");
    }

    /// <summary>The first release stored no hashes of its data, so nothing tells other data from other rules.</summary>
    [Theory]
    [InlineData("gossip")]
    [InlineData("rounds")]
    [InlineData("learners")]
    public void An_interrupted_run_does_not_take_its_state_to_data_with_one_other_digit(string run)
    {
        Open(First);
        _shell.Write("data/two.csv", _shell.Read("data/two.csv").Replace("0.095,1.250", "0.095,1.251", StringComparison.Ordinal));
        string folder = $"stored/{run}{Interrupted}";
        byte[] checkpoint = File.ReadAllBytes(_shell[$"{folder}/checkpoint.bin"]);
        Finished again = _shell.Inside("run", "--resume", folder);
        again.Code.ShouldBe(0, again.Error);
        again.Error.ShouldContain("another problem for its present inputs");
        File.ReadAllBytes(_shell[$"{folder}/earlier/checkpoint.bin"]).ShouldBe(checkpoint);
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void A_live_learner_goes_on_learning(string release)
    {
        Open(release);
        using Process learner = _shell.StartIn("exec \"$@\" < data/lines.jsonl", "run", "--resume", "stored/live");
        Finished finished = Shell.Wait(learner);
        finished.Code.ShouldBe(0, finished.Error);
        Number("stored/live", "rounds").ShouldBe(80);

        // The resumed run has rewritten its file, which must open again.
        using Process later = _shell.StartIn("exec \"$@\" < data/lines.jsonl", "run", "--resume", "stored/live");
        Shell.Wait(later).Code.ShouldBe(0);
        Number("stored/live", "rounds").ShouldBe(120);
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void Plans_events_models_and_summaries_of_clusters_are_read(string release)
    {
        Open(release);
        Succeeds("verify-plan", "stored/plan.json");
        Succeeds("run", "files/gossip.yaml", "--set", "graph=barbell:8", "--set", "edge-rates=../stored/plan.json", "--out", "planned");
        Succeeds("run", "files/gossip.yaml", "--set", "replay-events=../stored/gossip/events.csv", "--out", "replayed");
        Succeeds(
            "run",
            "files/network.yaml",
            "--set",
            "start.from=../stored/network/model.safetensors",
            "--set",
            "stop.time=2",
            "--out",
            "warm"
        );
        Succeeds("plot", "stored/cluster", "--out", "plot.svg");
        Succeeds("plot", "stored/federated-cluster", "--out", "plot.svg");
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void A_sweep_keeps_its_finished_cells(string release)
    {
        Open(release);
        Dictionary<string, string> cells = Directory
            .GetFiles(_shell["stored/sweep-interrupted/cells"])
            .ToDictionary(cell => cell, File.ReadAllText);
        Succeeds("sweep", "--resume", "stored/sweep-interrupted");
        cells.ShouldAllBe(cell => File.ReadAllText(cell.Key) == cell.Value);
        Succeeds("sweep", "--resume", "stored/sweep");
        StoredNumbers.FolderShouldStay(Repository.Data("releases", release, "stored", "sweep"), _shell["stored/sweep"]);
    }

    /// <summary>The nodes get no time to compute, and the server had finished: the model can only come from the checkpoints.</summary>
    [FullTheory]
    [InlineData(First, "cluster", "cluster", "stop.time=0.001")]
    [InlineData(First, "federated-cluster", "federated", "stop.time=40")]
    [InlineData("6176e78f", "cluster", "cluster", "stop.time=0.001")]
    [LongData("6176e78f", "cluster", "cluster", "stop.time=0.001", "method.constants=tuned")]
    [InlineData("6176e78f", "federated-cluster", "federated", "stop.time=40")]
    public void A_cluster_continues_from_its_checkpoints(
        string release,
        string run,
        string file,
        string end,
        string more = "record.every=1"
    )
    {
        Open(release);
        string[] cluster = ["cluster", $"files/{file}.yaml", "--processes", "2", "--checkpoint", $"stored/{run}-checkpoints"];
        Finished finished = _shell.Gossip([.. cluster, "--set", end, "--set", "record.every=1", "--set", more, "--out", "again"]);
        finished.Code.ShouldBe(0, finished.Error);
        Number("again", "mean_squared_distance").ShouldBeLessThan(3 * Number($"stored/{run}", "mean_squared_distance") + 1e-6);
    }

    private static TheoryData<string, string> Runs(Func<string, bool> isWanted) =>
        [
            .. AllReleases
                .SelectMany(release =>
                    Directory.GetDirectories(Repository.Data("releases", release, "stored")).Select(run => (release, Path.GetFileName(run)))
                )
                .Where(run => isWanted(run.Item2))
                .Order()
                .Some(),
        ];

    /// <summary>In float32, a later release or another processor may round at other places.</summary>
    private static (double Relative, double Absolute) ToleranceOf(string run) =>
        run.StartsWith("float32", StringComparison.Ordinal) ? (1e-3, 1e-6) : (1e-6, 1e-12);

    private string ScoredTable(string release, string run)
    {
        string experiment = _shell.Read($"stored/{run}/experiment.yaml");
        string usual = release switch
        {
            "c2a6ad55" or "8b1b222a" => "sites/bern.csv",
            "2f12b770" => "sites/node-0.csv",
            _ => "three.csv",
        };
        return ((string[])["two.csv", "three.csv", "sparse.svm"]).FirstOrDefault(experiment.Contains, usual);
    }

    /// <summary>Today's messages at the end of a stage have further numbers, by which the goal tests each coordinate.</summary>
    private void ForgetBytesOfAdaptiveRuns()
    {
        foreach (string file in (string[])["stored/adaptive/summary.json", "stored/adaptive-interrupted.expected.json"])
            _shell.Write(file, string.Join('\n', _shell.Read(file).Split('\n').Where(line => !line.Contains("\"bytes_sent\""))));
        const string Metrics = "stored/adaptive/metrics.csv";
        string[][] rows = [.. File.ReadLines(_shell[Metrics]).Select(line => line.Split(','))];
        int bytes = Array.IndexOf(rows[0], "bytes");
        File.WriteAllLines(_shell[Metrics], rows.Select(row => string.Join(',', row.Where((_, column) => column != bytes))));
    }

    private void Open(string release)
    {
        _shell.CopyAll(Repository.Data("releases", release));
        if (release == Runs_of_the_seventh_release.Commit)
            Runs_of_the_seventh_release.RestoreStartingModel(_shell);
        if (release == First)
            foreach (string file in Directory.GetFiles(_shell["files"], "*.yaml"))
                File.WriteAllText(file, Upgraded(File.ReadAllText(file)));
    }

    /// <summary>A user's own file gets the upgrade steps. What its run has stored stays as it is.</summary>
    private static string Upgraded(string keys) =>
        keys.Replace("\nrates:", "\nedge-rates:")
            .Replace(" rate:", " step-size:")
            .Replace(" times:", " round-times:")
            .Replace("least-unit:", "min-time-scale:");

    private void Succeeds(params string[] arguments)
    {
        Finished finished = _shell.Inside(arguments);
        finished.Code.ShouldBe(0, finished.Error);
    }

    private double Number(string run, string key) => JsonNode.Parse(_shell.Read($"{run}/summary.json"))![key]!.GetValue<double>();
}
