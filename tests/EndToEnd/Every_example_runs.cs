using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class Every_example_runs : IDisposable
{
    private readonly Shell _shell = new();

    public static TheoryData<string> Examples => [.. All(path => !IsNetwork(path) && !IsOnline(path) && !IsLive(path) && !IsSweep(path)).Where(name => name is not ("quickstart.yaml" or "private.yaml")).Some()];

    public static TheoryData<string> Networks => [.. All(IsNetwork).Reverse().Some()];

    public static TheoryData<string> OnlineExamples => [.. All(IsOnline)];

    public void Dispose() => _shell.Dispose();

    /// <summary>Cut short: that it starts, converges, and reports.</summary>
    [Theory]
    [MemberData(nameof(Examples))]
    public void And_gets_nearer_to_the_optimum(string example)
    {
        // the tests of clusters have more than one process
        string[] runtime = example == "cluster.yaml" && !Effort.IsLong ? ["--set", "runtime.processes=1"] : [];
        Finished finished = _shell.Inside(["run", Path.Combine(Repository.Root, "examples", example), "--out", "out", "--set", "stop={error: 0.05}", "--json", .. runtime]);
        finished.Code.ShouldBe(0, finished.Error);
        JsonNode.Parse(finished.Out)!["relative_squared_distance"]!.GetValue<double>().ShouldBeLessThanOrEqualTo(0.05);
        File.Exists(_shell["out/report.html"]).ShouldBeTrue();
    }

    /// <summary>No optimum of these is known: the loss falls, and the model is there.</summary>
    [Theory]
    [MemberData(nameof(Networks))]
    public void Or_where_there_is_none_learns(string example)
    {
        // A unit of time of peers is a single step.
        int time = example == "peers.yaml" ? 60 : 20;
        Finished finished = _shell.Inside("run", Path.Combine(Repository.Root, "examples", example), "--out", "out", "--set", $"stop={{time: {time}}}", "--set", "record.one-process=false", "--json");
        finished.Code.ShouldBe(0, finished.Error);
        JsonNode summary = JsonNode.Parse(finished.Out)!;
        // ten classes: a model that has learned nothing has ln 10
        summary["loss"]!.GetValue<double>().ShouldBeLessThan(Math.Log(10));
        summary["test_accuracy"]!.GetValue<double>().ShouldBeGreaterThan(0.2);
        File.Exists(_shell["out/model.safetensors"]).ShouldBeTrue();
    }

    [Theory]
    [MemberData(nameof(OnlineExamples))]
    public void And_pays_less_than_what_is_proven_or_than_alone(string example)
    {
        Finished finished = _shell.Inside("run", Path.Combine(Repository.Root, "examples", example), "--out", "out", "--json");
        finished.Code.ShouldBe(0, finished.Error);
        JsonNode summary = JsonNode.Parse(finished.Out)!;
        if (summary["regret_without_gossip"] is { } alone)
        {
            summary["regret"]!.GetValue<double>().ShouldBeLessThan(0.7 * alone.GetValue<double>());
            return;
        }
        summary["regret"]!.GetValue<double>().ShouldBeLessThan(summary["bound"]!.GetValue<double>());
        summary["path_inequality"]!.GetValue<bool>().ShouldBeTrue();
    }

    [Fact]
    public void The_quickstart_ends_with_the_error_reached_and_the_path_of_the_report()
    {
        Finished finished = _shell.Inside("run", Path.Combine(Repository.Root, "examples/quickstart.yaml"));
        finished.Code.ShouldBe(0);
        finished.Out.ShouldStartWith("quickstart: reached error 9.");
        finished.Out.TrimEnd().ShouldEndWith("report: " + Path.Combine("runs", "quickstart", "report.html"));
    }

    [Fact]
    public void The_private_one_tells_its_price_and_fails_its_audit_only_with_a_fault()
    {
        string example = Path.Combine(Repository.Root, "examples/private.yaml");
        _shell.Inside("run", example).Out.ShouldMatch(@"price +test accuracy 0\.[89]\d* instead of 0\.95322");
        JsonNode.Parse(_shell.Inside("forecast", example, "--json").Out)!["privacy"]!["epsilon"]!.GetValue<double>().ShouldBe(3, 1e-4);
        _shell.Inside("audit", "runs/private").Code.ShouldBe(0);
        _shell.Inside("audit", example, "--fault", "seeded-noise").Code.ShouldBe(1);
    }

    private static IEnumerable<string> All(Func<string, bool> which) =>
        Directory.GetFiles(Path.Combine(Repository.Root, "examples"), "*.yaml").Where(which).Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal);

    private static bool IsOnline(string path) => File.ReadAllText(path).Contains("stream:", StringComparison.Ordinal) && !IsLive(path);

    /// <summary>These wait for lines, which the documentation sends them.</summary>
    private static bool IsLive(string path) => File.ReadAllText(path).Contains("input:", StringComparison.Ordinal);

    /// <summary>These are no experiments: <see cref="Sweeps"/> has them.</summary>
    private static bool IsSweep(string path) => File.ReadAllText(path).Contains("\nexperiment:", StringComparison.Ordinal);

    private static bool IsNetwork(string path) => File.ReadAllText(path).Contains("loss: torch", StringComparison.Ordinal);
}
