using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Core.Randomness;
using Gossip.Experiments.Running;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>With secret noise, rows reach a model only through clipped sums.</summary>
public sealed partial class One_row_among_private_ones : IDisposable
{
    private const int Rows = 40;
    private const double Noise = 1e6;
    private const string Secret = "privacy: { noise: 1 }\nstop: { time: 6 }\nrecord: { every: 1 }";
    private readonly Bench _bench = new($"problem: {{ loss: logistic, l2: 0.1, data: rows.csv }}\ngraph: ring:4\n{Secret}");

    public One_row_among_private_ones() => _bench.Write("rows.csv", Cancer.Split(1)[0]);

    public void Dispose() => _bench.Dispose();

    /// <summary>
    /// Whatever the rows are, the clip lets a sum of them differ by at most 2 · rows · clip, while its noise has the size noise · clip.
    /// Methods amplify both alike, so two models with the same noise differ by about 2 · rows / noise of their size at most.
    /// </summary>
    [Fact]
    public void Changes_no_number_of_what_is_shared_by_more_than_the_clip_allows() => Effort.Seeds(1500, seed =>
        {
            Dice dice = new((int)seed);
            string experiment = Draw(dice, out bool hasClasses);
            double[][] rows = [.. Enumerable.Range(0, Rows).Select(r => Row(dice, r, 1, hasClasses))];
            double[][] neighbour = [.. rows];
            int changed = dice.Between(2, Rows - 1);
            neighbour[changed] = Row(dice, changed + 1, dice.Scale(10, 1e15), hasClasses);

            Output[] outputs = Covered(experiment, rows, seed);
            Output[] others = Covered(experiment, neighbour, seed);

            others.Select(output => output.Words).ShouldBe(outputs.Select(output => output.Words), experiment);
            foreach ((Output one, Output other) in outputs.Zip(others))
            {
                double allowed = 10 * (2 * Rows / Noise) * one.Numbers.Select(Math.Abs).DefaultIfEmpty().Max();
                IEnumerable<double> differences = one.Numbers.Zip(other.Numbers, (a, b) => Math.Abs(a - b));
                differences.ShouldAllBe(difference => difference <= allowed, $"{experiment}\n{one.Words}");
            }
        });

    [Fact]
    public void Cannot_end_the_run_by_its_loss()
    {
        double[][] rows = Cancer.Split(1)[0];
        rows[7] = [.. rows[7][..6].Select(feature => 1e15 * feature), rows[7][6]];
        _bench.Write("rows.csv", rows);
        string[] changes = ["problem.loss=least-squares", "method={ name: ad-psgd, step-size: 0.1 }", "privacy.clip=1"];

        _bench.Run(changes).StopReason.ShouldBe(StopReason.Time);
        NotCovered().ShouldBeEmpty();
        _bench.Run([.. changes, "privacy.generator=seed"]).StopReason.ShouldBe(StopReason.Diverged);
        NotCovered().ShouldBe(["privacy.generator"]);
    }

    [Fact]
    public void Is_not_needed_to_see_that_a_model_diverges() =>
        _bench.Run("method={ name: dgd, step-size: 1e6 }").StopReason.ShouldBe(StopReason.Diverged);

    [Theory]
    [InlineData("problem.standardise=true", "problem.means")]
    [InlineData("problem.missing=mean", "exact statistics")]
    [InlineData("problem.split=dirichlet", "move other rows")]
    public void Enters_no_statistic_that_prepares_the_data(string change, string reason)
    {
        Should.Throw<InputException>(() => _bench.Run(change)).Message.ShouldContain(reason);
        File.Exists(_bench["out/experiment.yaml"]).ShouldBeFalse();
    }

    [Theory]
    [InlineData("method=dadao")]
    [InlineData("method=ad-psgd;problem.batch=10")]
    [InlineData("graph=null;clients=4;method=fedavg")]
    public void Is_needed_by_no_other_process_to_agree_on_step_sizes(string changes)
    {
        foreach ((int node, double[][] rows) in Cancer.Split(4).Index())
        {
            _bench.Write($"all/node-{node}.csv", rows);
            _bench.Write($"site-{node}/node-{node}.csv", rows);
        }
        using Setup whole = Setup.Of(_bench.Read([.. changes.Split(';'), "problem.data=all", "runtime=cluster"]));
        for (int node = 0; node < 4; node++)
        {
            Experiment experiment = _bench.Read([.. changes.Split(';'), $"problem.data=site-{node}"]);
            NodeSetup site = NodeSetup.Of(experiment, $"{node}", "--nodes", new() { Ledger = new(_bench[""]) });
            (site.Live?.Digest ?? site.Federated!.Digest).ToArray().ShouldBe(whole.Digest.ToArray());
        }
    }

    private static string Draw(Dice dice, out bool hasClasses)
    {
        string loss = dice.Pick("logistic", "least-squares", "softmax", "huber");
        hasClasses = loss is "logistic" or "softmax";
        string table = dice.Pick("bias: true", "bias: false", "bias: true, scale: 3", "bias: true, standardise: true");
        string classes = loss == "softmax" ? "classes: 2, " : "";
        string data = $"loss: {loss}, {classes}l2: 0.1, data: rows.csv, {table}{dice.Pick("", "", ", test: 0.2", ", split: sorted")}";
        string batch = dice.Pick("", ", batch: 4");
        string term = dice.Pick("", ", regulariser: { l1: 0.01 }", ", domain: nonnegative");
        string local = dice.Pick("steps: 1", "steps: 3", "steps: 2, optimizer: adam", "steps: 2, correction: fedprox");
        string server =
            $"method: {{ name: {dice.Pick("fedavg", "async-fedavg", "fedbuff, buffer: 2")}, local: {{ {local} }} }}\nclients: 4";
        string stream = $"stream: {{ file: rows.csv, loss: {loss} }}, {table}";
        string learner = $"method: {dice.Pick("ogd", "sea-omd", "optimistic-ftrl", "adagrad")}";
        (string problem, string method, string protects) = dice.Pick(
            (data + batch + term, $"method: {dice.Pick("dadao", "nids")}\ngraph: ring:4", "rows"),
            (data + batch, $"method: {dice.Pick("ad-psgd", "a2cid2", "dgd", "extra", "gradient-tracking")}\ngraph: ring:4", "rows"),
            (data + batch, server, "rows"),
            (data + batch, server, "clients"),
            (stream, learner + dice.Pick("", "\ngraph: ring:4"), "rows")
        );
        bool hasEvents = method == server || method.Contains("dadao") || method.Contains("ad-psgd") || method.Contains("a2cid2");
        string levels = problem == stream && loss == "softmax" ? ", levels: { x4: [0, 1] }" : "";
        return $$"""
            problem: { {{problem}} }
            {{method}}
            privacy: { noise: {{Key.Text(Noise)}}, clip: {{Key.Text(dice.Scale(0.01, 1))}}, protects: {{protects}}{{levels}} }
            {{(problem == stream ? "" : $"stop: {{ time: {dice.Between(2, 6)} }}")}}
            record: { state: true, every: 1{{(hasEvents ? ", events: true" : "")}} }
            """;
    }

    private static double[] Row(Dice dice, int number, double size, bool hasClasses) =>
        [size * dice.Normal(), size * dice.Normal(), size * dice.Normal(), hasClasses ? number % 2 : size * dice.Normal()];

    /// <summary>
    /// All that epsilon is said to cover: the end of the run, the stamp, the files of the model, when events happen, and the nodes' states,
    /// of which their messages are made. A file that the run leaves is either compared or known to be unprotected. A refusal is all words.
    /// </summary>
    private static Output[] Covered(string experiment, double[][] rows, ulong seed)
    {
        using Bench bench = new(experiment);
        bench.Write("rows.csv", rows);
        Summary summary;
        try
        {
            RunOptions options = new()
            {
                Folder = bench["out"],
                Predicts = false,
                SecretNoise = node => new SeededNoise(seed, node),
            };
            summary = Runner.Run(bench.Read(), options).Summary;
        }
        catch (InputException refusal) when (refusal.Message.Contains("exact means") || refusal.Message.Contains("private label"))
        {
            return [new(refusal.Message.Replace(bench[""], ""), [])];
        }
        JsonObject model = JsonNode.Parse(File.ReadAllText(bench["out/model.json"]))!.AsObject();
        string stamp = model["privacy"]!.ToJsonString();
        model.Remove("privacy");
        // The list of files has the hashes of the others, and no export contains it.
        string[] unprotected = ["summary.json", "metrics.csv", "report.html", "convergence.svg", "predictions.csv", ".gossip-files"];
        string[] files = [.. Directory.GetFiles(bench["out"]).Select(file => Path.GetFileName(file)).Except(unprotected).Order()];
        files.ShouldContain("state.csv");
        return
        [
            new($"{summary.StopReason} {summary.Time} {summary.Gradients} {summary.BytesSent} {stamp}", []),
            .. files.Select(file =>
                file switch
                {
                    "model.json" => Apart(model.ToJsonString()),
                    "state.csv" or "coefficients.csv" => Apart(File.ReadAllText(bench[$"out/{file}"])),
                    _ => new(File.ReadAllText(bench[$"out/{file}"]), []),
                }
            ),
        ];
    }

    private static Output Apart(string text) =>
        new(Number().Replace(text, "#"), [.. Number().Matches(text).Select(match => Reference.Number(match.Value))]);

    [GeneratedRegex(@"(?<=[:,\[])-?\d[\d.]*([eE][-+]?\d+)?")]
    private static partial Regex Number();

    private IEnumerable<string> NotCovered() =>
        JsonNode.Parse(File.ReadAllText(_bench["out/model.json"]))!["privacy"]!["not_covered"]!.AsArray().GetValues<string>();

    /// <summary>An output with its numbers apart from all else.</summary>
    private sealed record Output(string Words, double[] Numbers);
}
