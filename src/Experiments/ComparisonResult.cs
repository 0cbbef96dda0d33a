using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Gossip.Experiments.Running;
using Gossip.Runs.Drawing;

namespace Gossip.Experiments;

/// <summary>Which of several learners was best on one stream.</summary>
/// <param name="Name">The name of all together.</param>
/// <param name="Folder">Where their folders are.</param>
/// <param name="Learners">The learners, the one with the least loss first.</param>
internal sealed record ComparisonResult(string Name, string Folder, IReadOnlyList<ComparedLearner> Learners)
{
    private const int Colours = 8;

    /// <summary>How it ended, in a sentence without its subject.</summary>
    public string Outcome => double.IsInfinity(Learners[0].Loss) ? "no lines came"
        : $"{Learners[0].Name} is best of {Learners.Count} learners after {Display.Count(Learners[0].Result!.Summary.Rounds!.Value)} rounds, by its mean loss";

    /// <summary>As one JSON object, with the summary of each learner.</summary>
    public string ToJson() => new JsonObject
    {
        ["name"] = Name,
        ["outcome"] = Outcome,
        ["folder"] = Folder,
        ["learners"] = new JsonArray([.. Learners.Select(learner => (JsonNode)new JsonObject
        {
            ["learner"] = learner.Name,
            ["summary"] = learner.Result is { } result ? JsonNode.Parse(result.Summary.ToJson()) : null,
            ["error"] = learner.Result is null ? learner.Error : null,
        })]),
    }.ToJsonString(Summary.Options);

    /// <summary>Writes the table, a line for each learner.</summary>
    internal void WriteTable(TextWriter text)
    {
        text.Write("learner,rounds,loss,regret,regret_standard_error\n");
        foreach (ComparedLearner learner in Learners)
        {
            Summary? summary = learner.Result?.Summary;
            text.Write(string.Create(CultureInfo.InvariantCulture, $"{learner.Name},{summary?.Rounds},{summary?.Loss},{summary?.Regret},{summary?.RegretStandardError}\n"));
        }
    }

    /// <summary>Regret and mean loss, a curve for each learner.</summary>
    internal string Picture()
    {
        double[] rounds = [.. Learners.SelectMany(learner => learner.Points.Of("round")).Distinct().Order()];
        return ConvergencePlot.Svg([Panel("Regret", "regret"), Panel("Mean loss", "loss")], Name);

        PlotPanel Panel(string title, string column)
        {
            Curve[] curves = [.. Learners.Select((learner, k) => new Curve(learner.Name, $"c{k % Colours}", ConvergencePlot.FromFirstMove(Values(learner, column))))];
            return new(title, "rounds", rounds, curves, ValueAxis.Covering(curves.SelectMany(curve => curve.Values)));
        }

        double[] Values(ComparedLearner learner, string column)
        {
            Dictionary<double, double> known = learner.Points.ToDictionary(point => point.Time, point => point[column]);
            return [.. rounds.Select(round => known.GetValueOrDefault(round, double.NaN))];
        }
    }
}
