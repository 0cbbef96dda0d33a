using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>One experiment by <c>gossip run</c> and by sites leaves the same files and keys, and ends in the same way.</summary>
public class Sites_beside_one_process
{
    private const string Table = "data: tables, target: benign, standardise: true, bias: true";
    private const string Graph = "graph: complete:3\n";

    private static readonly Dictionary<string, string> s_experiments = new()
    {
        ["plain"] = $"problem: {{ {Table}, loss: logistic, l2: 1 }}\n{Graph}method: dadao\nedge-rates: optimal\nstop: {{ time: 20 }}",
        ["diverging"] =
            $"problem: {{ {Table}, loss: least-squares }}\n{Graph}method: {{ name: ad-psgd, step-size: 1 }}\nstop: {{ time: 30 }}",
        ["lasso"] =
            $"problem: {{ {Table}, loss: least-squares, l2: 1, regulariser: {{ l1: 0.2 }} }}\n{Graph}method: dadao\nstop: {{ time: 20 }}",
        ["private"] =
            $"problem: {{ data: tables, target: benign, loss: logistic, l2: 1, batch: 10 }}\n{Graph}"
            + "method: { name: ad-psgd, step-size: 0.01 }\nprivacy: { epsilon: 3, clip: 1 }\nstop: { time: 10 }",
        ["server"] = $"problem: {{ {Table}, loss: logistic, l2: 1 }}\nmethod: fedavg\nclients: {{ count: 3 }}\nstop: {{ error: 1.0e-3 }}",
        ["latest models"] =
            $"problem: {{ {Table}, loss: logistic, l2: 1 }}\nclients: 3\n"
            + "method: { name: async-fedavg, combine: latest-models }\nstop: { error: 1.0e-8 }",
        ["learner"] =
            $"problem: {{ stream: {{ file: tables, loss: logistic }}, target: benign, standardise: true, bias: true }}\n{Graph}"
            + "method: { name: sea-omd, schedule: asynchronous }\nstop: { rounds: 30 }",
        ["newton"] = $"problem: {{ {Table}, loss: logistic }}\n{Graph}method: newton",
        ["peers"] =
            $"problem: {{ data: tables, target: benign, loss: torch, model: mlp, hidden: [8] }}\n{Graph}"
            + "method: { name: peers, step-size: 0.01 }\nstop: { time: 50 }",
    };

    /// <summary>Keys that need the optimum, the rows of all nodes or a simulated machine. docs/how-to/train-across-sites.md says so.</summary>
    private static readonly string[] s_ofOneProcess =
    [
        .. "node_errors forecast_rate slowdown_causes busiest_node busiest_node_id one_process".Split(' '),
        .. "effective_client_weights surrogate_optimum_distance rounds_per_second bound gradient_variance gradient_variation".Split(' '),
        .. "mean_rounds staleness node_accuracy_mean node_accuracy_median node_accuracy_worst".Split(' '),
    ];

    /// <summary>Sums over rows without noise, which do not leave a private site.</summary>
    private static readonly string[] s_notPrivate = ["loss", "accuracy", "confusion_matrix"];

    [Fact]
    public Task Agree_on_a_plain_run() => Agree_on_files_keys_and_the_end("plain");

    [FullTheory]
    [InlineData("diverging"), InlineData("lasso"), InlineData("server")]
    [InlineData("learner"), InlineData("newton"), InlineData("latest models")]
    public Task Agree_on_files_keys_and_the_end(string kind) => World.Each(5, async world =>
        {
            int code = kind == "diverging" ? 1 : 0;
            Study sites = new(world);
            sites.Invite(s_experiments[kind]);
            sites.Run("run run.yaml --out whole", code);

            (await world.Codes(sites.JoinAll(new() { MinCount = kind == "learner" ? 1 : null }))).ShouldBe([code, code, code]);

            Compare(sites, kind);
        });

    /// <summary>Private gradients and peers block threads of their own, which the simulation lacks.</summary>
    [FullTheory]
    [InlineData("private"), InlineData("peers")]
    public void Agree_as_real_processes(string kind)
    {
        bool hasTorch = OperatingSystem.IsLinux() && RuntimeInformation.OSArchitecture == Architecture.X64;
        Assert.SkipWhen(kind == "peers" && !hasTorch, "no libtorch for this machine");
        using ThreeSites sites = new(apart: false);
        sites.Invite(s_experiments[kind]);

        sites.ShouldAllEndWell([sites.Start("run", "run.yaml", "--out", "whole"), .. SiteFolders.Names.Select(sites.Join)]);

        Compare(sites, kind);
    }

    [Fact]
    public Task Agree_on_codes_that_one_site_has_as_numbers_and_on_the_R2_of_a_target_far_from_zero() => World.Each(10, async world =>
        {
            Study sites = new(world);
            foreach (string name in SiteFolders.Names)
            {
                string[] codes = name == "bern" ? ["250.1", "V45"] : ["250.1", "250.10"];
                // The code explains ±1 of the target, and ±1 is left: R² = 1/2.
                IEnumerable<string> rows = Enumerable
                    .Range(0, 40)
                    .Select(r => $"{codes[r % 2]},{100_000_000 + 2 * (r % 2) + 2 * (r / 2 % 2)}\n");
                File.WriteAllText(sites[$"{name}/{sites.Data}"], $"icd,y\n{string.Concat(rows)}");
            }
            sites.Invite(
                "problem: { data: tables, codes: icd, loss: least-squares }\nclients: { count: 3 }\n"
                    + "method: { name: fedavg, local: { steps: 1, step-size: 0.9 } }\nstop: { rounds: 120 }"
            );

            await world.ShouldAllEndWell(sites.JoinAll());

            JsonObject coefficients = JsonNode.Parse(sites.TheModel(SiteFolders.Names))!["outputs"]![0]!["coefficients"]!.AsObject();
            coefficients.Select(each => each.Key).ShouldBe(["icd=250.1", "icd=250.10", "icd=V45"]);
            ((double)sites.Json("graz/out/summary.json")["r2"]!).ShouldBe(0.5, 1e-4);
        });

    [FullTheory]
    [InlineData("l2: 0", "")]
    [InlineData("l2: 1, free-intercept: true", "clients: { count: 3, weights: samples }\nmethod: fedavg\nexchange: { secure: true }")]
    public Task Reach_their_goal_only_with_the_slope_of_a_target_far_from_zero(string penalty, string server) =>
        World.Each(3, async world =>
        {
            Study sites = new(world);
            foreach ((int site, string name) in SiteFolders.Names.Index())
            {
                // The feature has the mean 0 and the deviation 1, and the sites' targets have the pooled mean 1,000,003.
                IEnumerable<string> rows = Enumerable
                    .Range(0, 20 << site)
                    .Select(r => $"{2 * (r % 2) - 1},{1_000_000 + 6 * (r % 2) + (site == 2 ? 3 : -4)}\n");
                File.WriteAllText(sites[$"{name}/{sites.Data}"], $"a,y\n{string.Concat(rows)}");
            }
            string method = server == "" ? $"{Graph}clients: {{ weights: samples }}\nmethod: {{ name: dadao, constants: tuned }}" : server;
            sites.Invite(
                $"problem: {{ data: tables, loss: least-squares, standardise: true, bias: true, {penalty} }}\n{method}\nstop: {{ error: 1.0e-4 }}"
            );

            await world.ShouldAllEndWell(sites.JoinAll());

            JsonNode model = JsonNode.Parse(sites.TheModel(SiteFolders.Names))!["outputs"]![0]!;
            ((double)model["coefficients"]!["a"]!).ShouldBe(penalty == "l2: 0" ? 3 : 2, 0.03);
            ((double)model["intercept"]!).ShouldBe(1_000_003, 0.03);
        });

    private static void ShouldShowOneAccuracy(SiteFolders sites)
    {
        JsonNode summary = sites.Json("bern/out/summary.json");
        string headline = (string)summary["outcome"]!;
        JsonArray matrix = summary["confusion_matrix"]!.AsArray();
        double[][] counts = [.. matrix.Select(row => row!.AsArray().GetValues<double>().ToArray())];
        double pooled = counts.Select((row, label) => row[label]).Sum() / counts.Sum(row => row.Sum());
        headline.ShouldContain(FormattableString.Invariant($", training accuracy {pooled:0.#####}"));
    }

    private static void Compare(SiteFolders sites, string kind)
    {
        JsonObject whole = sites.Json("whole/summary.json").AsObject();
        string[] keys = [.. whole.Select(pair => pair.Key).Except(s_ofOneProcess).Where(key => !key.Contains("regret"))];
        // Sites keep no model that has diverged.
        string[] files = [.. FilesOf("whole").Where(file => kind != "diverging" || file != "model.json")];
        foreach (string name in SiteFolders.Names)
        {
            JsonObject own = sites.Json($"{name}/out/summary.json").AsObject();
            FilesOf($"{name}/out").ShouldBe([.. files, "disclosures.jsonl"], ignoreOrder: true);
            keys.Except(own.Select(pair => pair.Key)).ShouldBe(kind == "private" ? s_notPrivate : []);
            // In one of a hundred private runs, a real clock ticks more often than the budget allows.
            ((string?)own["stop_reason"]).ShouldBeOneOf([(string?)whole["stop_reason"], .. kind == "private" ? ["budget"] : (string[])[]]);
            ((string?)own["digest"]).ShouldBe((string?)sites.Json("bern/out/summary.json")["digest"]);
            File.ReadAllText(sites[$"{name}/out/report.html"]).ShouldNotContain("To reproduce");
        }
        if (kind is "plain" or "server")
            ShouldShowOneAccuracy(sites);
        if (kind == "private")
            ShouldShowThePrivacyOfAll(sites);

        IEnumerable<string> FilesOf(string folder) => Directory.EnumerateFiles(sites[folder]).Select(file => Path.GetFileName(file));
    }

    private static void ShouldShowThePrivacyOfAll(SiteFolders sites)
    {
        JsonNode privacy = sites.Json("graz/out/summary.json")["privacy"]!;
        JsonNode[] nodes = [.. privacy["nodes"]!.AsArray().Select(node => node!)];
        double epsilon = (double)JsonNode.Parse(sites.TheModel(SiteFolders.Names))!["privacy"]!["epsilon"]!;
        epsilon.ShouldBeInRange(1e-3, 3);
        ((double)privacy["epsilon"]!).ShouldBe(epsilon);
        nodes.Max(node => (double)node["epsilon"]!).ShouldBe(epsilon);
        nodes.Select(node => (string?)node["name"]).ShouldBe(SiteFolders.Names);
        nodes.Select(node => node["sampling_rate"] is not null).ShouldBe([false, true, false], "a rate tells the number of rows");
    }
}
