using System.Diagnostics;
using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Papers.Tests;

/// <summary>The table of docs/methods/papers.md against its commands, and these against references from outside the program.</summary>
public sealed partial class The_claims_of_the_papers(ExampleRuns runs) : IClassFixture<ExampleRuns>
{
    /// <summary>What the bold numbers of each example's row are, in their order; see <see cref="ExampleRuns.Figure"/>.</summary>
    private static readonly Dictionary<string, string[]> s_figures = new()
    {
        ["dadao/linear"] = ["gradients"],
        ["fedfix/softmax"] = ["suboptimality"],
        ["sea/stream"] = ["regret", "bound"],
        ["diffgrad"] = Finals("diffGrad", "Adam"),
        ["fedspeed"] = Finals("FedSpeed", "FedAvg"),
        ["frugal"] = Finals("FRUGAL", "Adam"),
        ["pruning"] = ["test_accuracy", "pruned_by_fisher", "pruned_by_size"],
        ["policy-gradient"] = Finals("N-PG-IGT", "N-HARPG", "REINFORCE"),
        ["sso"] = Finals("SSO", "SGD"),
        ["refined"] = Finals("3 & refined", "3 & linear", "1 & constant"),
        ["adadagrad"] = Finals("AdAdaGrad", "batches of 32"),
        ["diff2"] = Finals("10", "1"),
        ["curricula"] = Finals("easy rows", "none"),
        ["cooldown"] = Finals("cooldown", "low", "middle", "high"),
        ["orthogonal"] = ["FOT 0.97: final", "plain: final", "FOT 0.97: test_accuracy", "plain: test_accuracy"],
        ["fzoos"] = Finals(
            "{name: fzoos, step-size: 0.3}",
            "{name: finite-differences, step-size: 0.1, directions: 2}",
            "{name: finite-differences, step-size: 3}"
        ),
        ["cbo"] = Finals("cbo", "allreduce-gd"),
        ["adversarial"] = Finals("true & 0.1", "false & 0.03"),
        ["relu"] = Finals("relu-admm", "allreduce-gd"),
        ["bilevel"] = ["learned_l2"],
        ["lv-hba"] = ["learned_l2"],
        ["quadrics"] = Finals("{1: {quadrics: sphere.csv}} & 0.03"),
        ["funbat"] = Finals("smooth", "unrelated"),
        ["multitask-bandits"] = Finals("gossip", "alone", "features known"),
        ["adam-batches"] = Finals("small batch", "root", "unchanged"),
        ["stability"] = ["single_trace", "full_trace"],
        ["influence"] = [ExampleRuns.Retraining],
        ["joint-codebooks"] = Finals("joint", "levels"),
        ["functional-hashing"] = ["hashed: candidates", "all: candidates"],
        ["stretched-directions"] = ["iterations", "levels_alone", "conjugate_gradients"],
        ["tangent-kernel"] = Finals("width 16", "width 4096", "kernel"),
        ["training-time"] = ["20: final@30", "20: final", "34: final@30", "34: final"],
        ["lazy-to-rich"] = ["rich: final@100", "rich: final", "lazy: final"],
        ["attention"] = ["degrees_from_svm"],
        ["score-estimation"] = ["test_loss@3", "test_loss"],
        ["f-distill"] = ["forward_kl_s", "jensen_shannon_s", "reverse_kl_s"],
        ["programmable-variational"] = Finals("enumerate", "reinforce"),
        ["spectral-refiner"] = Finals("H-1", "L2"),
    };

    private static readonly MatchCollection s_rows = Row().Matches(File.ReadAllText(Repository.PathOf("docs/methods/papers.md")));

    public static TheoryData<string> Shown => [.. s_figures.Keys];

    public static TheoryData<string> Referenced => [.. Reference.Rows("papers", "claims.csv").Select(row => row["example"]).Distinct()];

    [Fact]
    public void The_table_has_a_command_for_each_of_38_papers()
    {
        s_rows.Count.ShouldBe(38);
        s_rows.Select(row => row.Groups["example"].Value).ShouldBe(s_figures.Keys, ignoreOrder: true);
        foreach (Match row in s_rows)
        {
            row.Groups["verb"].Value.ShouldBe(ExampleRuns.IsSweep(row.Groups["example"].Value) ? "sweep" : "run", row.Value);
            Bold().Count(row.Value).ShouldBe(s_figures[row.Groups["example"].Value].Length, row.Value);
        }
    }

    /// <summary>Within the rounding of the last digit, and 1% for other processors.</summary>
    [Theory]
    [MemberData(nameof(Shown))]
    public void The_figures_of_the_table_come_out(string example)
    {
        Assert.SkipUnless(Effort.IsFull, Effort.WhyNotFull ?? "");
        string row = s_rows.Single(row => row.Groups["example"].Value == example).Value;
        foreach ((string figure, Match number) in s_figures[example].Zip(Bold().Matches(row)))
        {
            double stated = Reference.Number(number.Groups["number"].Value);
            double lastDigit = Reference.Number($"1{number.Groups["exponent"]}") / Math.Pow(10, number.Groups["decimals"].Length);
            runs.Figure(example, figure).ShouldBe(stated, lastDigit / 2 + Math.Abs(stated) / 100, figure);
        }
    }

    [Theory]
    [MemberData(nameof(Referenced))]
    public void Examples_meet_closed_forms_dense_solutions_and_pooled_runs(string example)
    {
        Assert.SkipUnless(Effort.IsFull || example is "funbat" or "spectral-refiner", Effort.WhyNotFull ?? "");
        foreach (Dictionary<string, string> row in Reference.Rows("papers", "claims.csv").Where(row => row["example"] == example))
        {
            double expected = Reference.Number(row["value"]);
            runs.Figure(example, row["figure"]).ShouldBe(expected, Reference.Number(row["tolerance"]) * Math.Abs(expected), row["figure"]);
        }
    }

    [FullFact]
    public void A_teacher_of_four_parts_is_not_dealt_to_three_nodes() =>
        Should.Throw<InputException>(() => runs.Folder("f-distill", "graph=ring:3")).Message.ShouldContain("expected a multiple of 4");

    /// <summary>Four nodes draw a row each, so the bound is 8/η. The first minimum has the trace 9 + 1/9.</summary>
    [FullFact]
    public void Single_rows_leave_a_minimum_only_if_its_trace_exceeds_the_bound()
    {
        runs.Figure("stability", "loss").ShouldBeLessThan(1e-20);
        runs.Figure("stability", "single_trace").ShouldBeLessThan(8 / 1.25);
        runs.Figure("stability", "single_trace", "method.step-size=0.85").ShouldBe(9 + 1.0 / 9, 0.01);
        runs.Figure("stability", "single_trace", "method.step-size=0.95").ShouldBeLessThan(8 / 0.95);
    }

    [FullFact]
    public void On_a_larger_stretched_grid_learned_directions_reach_the_solution_of_Cholesky_sooner_than_the_levels_alone()
    {
        string folder = runs.Folder("stretched-directions");
        string[] arguments = [Repository.PathOf("examples/papers/conjugate-directions.py"), "--stretched", folder, "63"];
        ProcessStartInfo start = new(Python.With("numpy", "scipy"), arguments) { RedirectStandardOutput = true };
        start.Environment["PYTHONPATH"] = Repository.PathOf("python");
        start.Environment["OMP_NUM_THREADS"] = "1";
        using Process process = Process.Start(start)!;
        File.WriteAllText(Path.Combine(folder, "solvers.csv"), process.StandardOutput.ReadToEnd());

        var solvers = Reference.Rows(folder, "solvers.csv").ToDictionary(row => row["solver"]);
        Reference.Number(solvers["learned directions"]["error"]).ShouldBeLessThan(1e-5);
        Reference
            .Number(solvers["learned directions"]["iterations"])
            .ShouldBeLessThan(0.8 * Reference.Number(solvers["levels alone"]["iterations"]));
    }

    private static string[] Finals(params string[] combinations) => [.. combinations.Select(values => $"{values}: final")];

    [GeneratedRegex(
        @"^\|.*\| (?<verb>run|sweep) \[(?<example>[^\]]+)\]\(\.\./\.\./examples/papers/\k<example>\.yaml\) \|.*$",
        RegexOptions.Multiline
    )]
    private static partial Regex Row();

    [GeneratedRegex(@"\*\*(?<number>-?\d+(\.(?<decimals>\d+))?(?<exponent>e-\d+)?)\*\*")]
    private static partial Regex Bold();
}
