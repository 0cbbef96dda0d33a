using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>Several learners that are fed the same live lines.</summary>
public sealed class Learners_on_one_stream : IDisposable
{
    private const string Stream = "problem: { stream: { input: stdin, loss: logistic, features: 2, on-invalid-line: skip }, standardise: true }\n";
    private const string Careful = "{ name: ogd, domain: { ball: 5 }, step-size: 0.001 }", Bold = "{ name: ogd, domain: { ball: 5 }, step-size: 0.5 }";
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [FullFact]
    public void Come_to_what_each_comes_to_alone()
    {
        _shell.Write("all.yaml", $"{Stream}method: [adagrad, {Careful}, {Bold}]\n");
        _shell.Write("alone.yaml", $"{Stream}method: {Bold}\n");
        JsonNode all = Run("all.yaml"), alone = Run("alone.yaml");
        foreach (string file in (string[])["metrics.csv", "predictions.csv", "state.csv"]) _shell.Read($"runs/all/ogd-2/{file}").ShouldBe(_shell.Read($"runs/alone/{file}"));
        JsonNode[] learners = [.. all["learners"]!.AsArray().OfType<JsonNode>()];
        learners.Select(learner => (string?)learner["learner"]).ShouldBe(["adagrad", "ogd", "ogd-2"], ignoreOrder: true);
        double[] losses = [.. learners.Select(learner => learner["summary"]!["loss"]!.GetValue<double>())];
        losses.ShouldBe(losses.Order());
        learners[^1]["learner"]!.GetValue<string>().ShouldBe("ogd");
        learners.Single(learner => (string?)learner["learner"] == "ogd-2")["summary"]!["digest"]!.GetValue<string>().ShouldBe(alone["digest"]!.GetValue<string>());

        string[] table = _shell.Read("runs/all/learners.csv").TrimEnd().Split('\n');
        table[0].ShouldBe("learner,rounds,loss,regret,regret_standard_error");
        table[1..].Select(line => double.Parse(line.Split(',')[2], CultureInfo.InvariantCulture)).ShouldBe(losses);
        string picture = _shell.Read("runs/all/convergence.svg");
        foreach (string name in (string[])["adagrad", "ogd", "ogd-2"]) picture.ShouldContain($">{name}</text>");

        // all go on together, with the lines of another day
        Run("--resume", "runs/all")["learners"]!.AsArray().ShouldAllBe(learner => learner!["summary"]!["rounds"]!.GetValue<int>() == 600);
    }

    private JsonNode Run(params string[] arguments)
    {
        using Process process = _shell.Start(["run", .. arguments, "--json"]);
        for (int k = 0; k < 300; k++)
            process.StandardInput.WriteLine(k == 150 ? "rubbish" : string.Create(CultureInfo.InvariantCulture, $$"""{"x": [{{Math.Sin(k)}}, {{Math.Cos(3 * k)}}], "y": {{(Math.Sin(k) + 0.5 * Math.Cos(7 * k) > 0 ? 1 : 0)}}}"""));
        process.StandardInput.WriteLine("""{"x": [0.5, 0.5], "y": 1}""");
        process.StandardInput.Close();
        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(0, finished.Error);
        finished.Error.Split('\n').Count(line => line.StartsWith("note: skipped: standard input, line 151", StringComparison.Ordinal)).ShouldBe(1);
        return JsonNode.Parse(finished.Out)!;
    }
}
