using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>Each command in the tables of the README and the tutorial runs as it stands, and shows what they say.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed partial class The_table_of_the_readme : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void Has_no_other_commands_than_these() =>
        Commands()
            .Keys.ShouldBe([
                "DADAO",
                "Asynchronous FedAvg",
                "The SEA learner",
                "Actors on one machine",
                "Topologies",
                "Optimal rates",
                "Your network",
                "A local cluster",
            ]);

    [Fact]
    public void Dadao_beats_its_forecast_and_optimal_rates_save_three_quarters()
    {
        JsonNode uniform = Run("DADAO", "--set", "method.constants=tuned");
        JsonNode optimal = Run("Optimal rates", "--set", "method.constants=tuned");

        ((double)uniform["convergence_rate"]!).ShouldBeGreaterThan((double)uniform["forecast_rate"]!);
        ((double)uniform["exchanges"]! / (double)optimal["exchanges"]!).ShouldBe((double)optimal["rate_gain"]!, 0.1);
        ((double)optimal["rate_gain"]!).ShouldBeInRange(3.7, 4);
        // 561 of the 569 rows, as the confusion matrix has them
        _shell.Read("runs/quickstart/report.html").ShouldMatch(@"<dt>training accuracy</dt><dd>0\.986</dd>");
    }

    [Fact]
    public void Slow_clients_are_staler()
    {
        JsonNode summary = Run("Asynchronous FedAvg");

        ((double)summary["relative_squared_distance"]!).ShouldBeLessThan(0.01);
        _shell.Read("runs/async-fedavg/report.html").ShouldNotContain("Before you trust the numbers");
        JsonNode means = summary["staleness"]!["mean_by_client"]!;
        ((double)means[0]!).ShouldBeGreaterThan(2 * (double)means[19]!);
    }

    [Fact]
    public void Regret_follows_the_jumps()
    {
        JsonNode sweep = Run("The SEA learner");
        double[] regrets = [.. sweep["groups"]!.AsArray().Select(group => (double)group!["final"]!["center"]!)];

        foreach ((int k, int jumps) in ((int[])[3, 15, 63]).Index())
        {
            (regrets[3 * k] / jumps).ShouldBeInRange(0.9, 1.3);
            (regrets[3 * k + 1] / regrets[3 * k]).ShouldBeInRange(0.8, 1.5);
            regrets[3 * k + 2].ShouldBeGreaterThan(9 * regrets[3 * k]);
        }
        // Each stream has its own ranking, and the easiest is not the best.
        bool[][] leads = [.. sweep["ranking"]!.AsArray().Select(rank => (bool)rank!["leads"]!).Chunk(3)];
        leads.Select(ranks => (ranks[0], ranks[2])).ShouldBe([(true, false), (true, false), (true, false)]);
        sweep["best"].ShouldBeNull();
    }

    [Fact]
    public void The_forecast_has_the_seconds_of_the_simulated_run()
    {
        JsonNode run = JsonNode.Parse(_shell.Inside("run", Repository.PathOf(Commands()["Your network"][1]), "--json").Out)!;

        ((double)Run("Your network")["seconds"]! / (double)run["simulated_seconds"]!).ShouldBeInRange(0.8, 1.25);
    }

    [FullFact]
    public void Actors_have_the_bits_of_one_thread() =>
        ((string)Run("Actors on one machine")["digest"]!).ShouldBe(
            (string)Run("Actors on one machine", "--set", "runtime=sequential", "--set", "actors=null")["digest"]!
        );

    [FullFact]
    public void The_complete_graph_wins() => ((string)Run("Topologies")["best"]!["values"]!["graph"]!).ShouldBe("complete:64");

    [FullFact]
    public void Four_processes_converge()
    {
        JsonNode summary = Run("A local cluster");

        ((int)summary["cluster"]!["processes"]!, (string)summary["stop_reason"]!).ShouldBe((4, "error"));
        _shell
            .Read("runs/cluster/report.html")
            .ShouldContain("remark</th><td><span class=\"value\"></span> <small>the run was in real time");
    }

    [Theory, InlineData("adaptive"), InlineData("tuned")]
    public void A_first_report_has_no_warning_for_recommended_constants(string constants)
    {
        Run("DADAO", "--set", $"method.constants={constants}");

        _shell.Read("runs/quickstart/report.html").ShouldNotContain("Before you trust the numbers");
    }

    private static Dictionary<string, string[]> Commands() =>
        Row()
            .Matches(File.ReadAllText(Repository.PathOf("README.md")) + File.ReadAllText(Repository.PathOf("docs/tutorial.md")))
            .ToDictionary(row => row.Groups[1].Value, row => row.Groups[2].Value.Split(' '));

    private JsonNode Run(string part, params string[] more)
    {
        string[] words = Commands()[part];
        Finished finished = _shell.Inside([words[0], Repository.PathOf(words[1]), .. words[2..], "--json", .. more]);
        finished.Code.ShouldBe(0, finished.Error);
        return JsonNode.Parse(finished.Out)!;
    }

    [GeneratedRegex(@"^\| \[([^]]+)\]\S+ \| `\./gossip ([^`]+)` \|", RegexOptions.Multiline)]
    private static partial Regex Row();
}
