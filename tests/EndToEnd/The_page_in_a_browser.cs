using System.Diagnostics;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>The dashboard as a person meets it: real processes, a real browser.</summary>
public sealed partial class The_page_in_a_browser : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [FullFact]
    public void Draws_ticks_that_differ_accuracies_up_to_one_and_level_lines_in_a_band()
    {
        Browser.Require();
        JsonElement seen = Browser.Run("charts.mjs", Repository.PathOf("src/Dashboard/Page"));

        Ticks("loss").ShouldBe(["0.20987", "0.209875", "0.20988", "0.209885", "0.20989"]);
        Ticks("seconds").ShouldBe(["1,000", "1,001", "1,002", "1,003", "1,004", "1,005", "1,006"]);
        Ticks("accuracy")[^1].ShouldBe("1");
        // Of six seconds, the run works for one before the band, and for three after it.
        seen.GetProperty("shares").Deserialize<double[]>()!.ShouldBe([0, 0.25, 0.25, 1], 1e-3);

        string[] Ticks(string axis) => seen.GetProperty(axis).Deserialize<string[]>()!;
    }

    [FullFact]
    public void Shows_a_cluster_live_and_its_name_as_text_turns_a_killed_node_pauses_changes_rates_stops_and_is_there_for_the_folder_later()
    {
        Browser.Require();
        const string Hostile = "<img src=x onerror=document.title=1><script>alert(1)";
        // nothing is ever reached: the run goes on until the page stops it
        _shell.Write("live.yaml", $$"""
            name: "{{Hostile}}"
            problem: { loss: logistic, l2: 0.1, data: data.csv, standardise: true, split: { kind: iid } }
            graph: ring:6
            stop: { time: 1.0e+9 }
            record: { every: 2 }
            """);
        File.Copy(Path.Combine(Repository.Root, "examples", "data", "breast_cancer.csv"), _shell["data.csv"]);
        using Process cluster = _shell.Start("cluster", "live.yaml", "--processes", "3", "--http", "127.0.0.1:0", "--out", "run");
        try
        {
            List<string> told = [];
            string address = AddressOf(cluster, told);
            Task rest = Task.Run(() => Gather(cluster, told), TestContext.Current.CancellationToken);
            JsonElement seen = Browser.Run("page.mjs", address), steps = seen.GetProperty("steps");
            string all = seen.ToString();
            seen.GetProperty("errors").GetArrayLength().ShouldBe(0, all);
            seen.GetProperty("foreign").GetArrayLength().ShouldBe(0, all);
            steps.GetProperty("heading").GetString().ShouldBe(Hostile);
            steps.GetProperty("images").GetInt32().ShouldBe(0, all);
            steps.GetProperty("nodes").GetInt32().ShouldBe(6, all);
            steps.GetProperty("circles").GetInt32().ShouldBeGreaterThanOrEqualTo(6, all);
            steps.GetProperty("goesOn").GetBoolean().ShouldBeTrue(all);
            steps.GetProperty("refusal").GetString()!.ShouldContain("a plan for another graph", Case.Sensitive, all);
            steps.GetProperty("remarks").EnumerateArray().Select(e => e.GetString()!).ShouldAllBe(e => e.Contains("400 (Bad Request)"), all);
            steps.GetProperty("gone").GetInt32().ShouldBe(2, all);
            steps.GetProperty("log").GetString()!.ShouldContain("was killed", Case.Sensitive, all);
            steps.GetProperty("firstStop").GetString().ShouldBe("skip", all);
            steps.GetProperty("nameless").GetInt32().ShouldBe(0, all);
            steps.GetProperty("tablesWithoutCaption").GetInt32().ShouldBe(0, all);
            steps.GetProperty("overflow").GetInt32().ShouldBe(0, all);
            steps.GetProperty("stillRuns").GetString().ShouldBe("running", all);
            steps.GetProperty("warnsOfLoss").GetBoolean().ShouldBeFalse(all);
            cluster.WaitForExit(Effort.Patience(60)).ShouldBeTrue();
            // The model lacks the rows of the process that the page's test has killed.
            cluster.ExitCode.ShouldBe(1, string.Join('\n', told));
            JsonDocument.Parse(_shell.Read("run/summary.json")).RootElement.GetProperty("stop_reason").GetString().ShouldBe("stopped_by_operator");
        }
        finally
        {
            if (!cluster.HasExited) cluster.Kill(entireProcessTree: true);
        }

        using Process later = _shell.Start("dashboard", "run", "--http", "127.0.0.1:0");
        try
        {
            using HttpClient client = new() { BaseAddress = new(AddressOf(later, [])) };
            Shell.Until(() => State(client) == "stopped", "the folder's page does not say that the run was stopped");
            using JsonDocument page = JsonDocument.Parse(client.GetStringAsync("/api/state").GetAwaiter().GetResult());
            page.RootElement.GetProperty("charts")[0].GetProperty("across").GetString().ShouldBe("seconds");
            int seconds = page.RootElement.GetProperty("columns").GetArrayLength() - 1;
            double[] at = [.. page.RootElement.GetProperty("points").EnumerateArray().Select(point => point[seconds].GetDouble())];
            at.ShouldBeInOrder();
            JsonElement band = page.RootElement.GetProperty("present").GetProperty("absences")[0];
            band.GetProperty("fromSeconds").GetDouble().ShouldBeInRange(at[1], at[^1]);
        }
        finally
        {
            later.Kill();
        }
    }

    private static string? State(HttpClient client)
    {
        using JsonDocument state = JsonDocument.Parse(client.GetStringAsync("/api/state").GetAwaiter().GetResult());
        return state.RootElement.GetProperty("present").GetProperty("state").GetString();
    }

    internal static string AddressOf(Process process, List<string> told)
    {
        while (process.StandardError.ReadLine() is { } line)
        {
            told.Add(line);
            if (Page().Match(line) is { Success: true } match) return match.Groups[1].Value;
        }
        throw new InvalidOperationException(string.Join('\n', told));
    }

    private static void Gather(Process process, List<string> told)
    {
        while (process.StandardError.ReadLine() is { } line) told.Add(line);
    }

    [GeneratedRegex("^page: (http://.*/)$")]
    private static partial Regex Page();
}
