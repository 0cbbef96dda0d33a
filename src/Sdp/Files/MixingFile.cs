using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Gossip.Core;
using Gossip.Sdp.Mixing;
using Gossip.Topology;
using Gossip.Topology.Files;

namespace Gossip.Sdp.Files;

/// <summary>Plans of weights as JSON files, and their weights as a table. Numbers read back to the same bits.</summary>
internal static class MixingFile
{
    /// <summary>The word for an objective, in files and on the command line.</summary>
    public static string Word(MixingObjective objective) => JsonNamingPolicy.KebabCaseLower.ConvertName(objective.ToString());

    /// <summary>The objective of a word; null for any other word.</summary>
    public static MixingObjective? ObjectiveOf(string? word) => Enum.GetValues<MixingObjective>().Cast<MixingObjective?>().FirstOrDefault(objective => Word(objective!.Value) == word);

    /// <summary>One JSON object with the dual point, or an indented summary without it.</summary>
    public static string ToJson(MixingPlan plan, bool withDual = true) => JsonSerializer.Serialize(new MixingDocument
    {
        Format = withDual ? MixingDocument.Newest : null,
        Objective = Word(plan.Objective),
        Graph = plan.Graph.Name,
        Nodes = plan.Graph.Nodes,
        Names = plan.Graph.Names.IsEmpty ? null : [.. plan.Graph.Names],
        Edges = [.. plan.Graph.Edges.Select((edge, e) => new MixingDocument.EdgeRow { I = edge.I, J = edge.J, Weight = plan.Weights[e] })],
        Value = plan.Value,
        Bound = plan.Bound,
        Gap = plan.Gap,
        Metropolis = plan.Metropolis,
        Usual = plan.Usual,
        Iterations = plan.Iterations,
        Termination = PlanFile.Word(plan.Termination),
        Dual = withDual ? new() { Slow = [.. plan.Slow.Select(z => z.ToArray())], Alternating = [.. plan.Alternating.Select(z => z.ToArray())], Prices = [.. plan.Prices] } : null,
    }, withDual ? PlanFile.Options : Indented);

    private static JsonSerializerOptions Indented { get; } = new(PlanFile.Options) { WriteIndented = true, NewLine = "\n" };

    /// <summary>The table <c>round,i,j,w</c> of the one round, which a run takes as its graph.</summary>
    public static string ToTable(MixingPlan plan)
    {
        StringBuilder text = new("round,i,j,w\n");
        foreach ((int e, (int i, int j)) in plan.Graph.Edges.Index())
            text.Append(CultureInfo.InvariantCulture, $"1,{LineCells.Quoted(plan.Graph.NameOf(i))},{LineCells.Quoted(plan.Graph.NameOf(j))},{plan.Weights[e]:R}\n");
        return text.ToString();
    }

    /// <summary>Reads a plan of weights; null where the JSON has another objective or none. <paramref name="name"/> stands for the file in messages.</summary>
    /// <param name="json">The text.</param>
    /// <param name="name">The file.</param>
    /// <param name="contradictions">Gets what follows from the rest but is given otherwise.</param>
    public static MixingPlan? Parse(string json, string name, ICollection<string> contradictions)
    {
        if (ObjectiveIn(json) is not { } objective) return null;
        MixingDocument d = PlanFile.Deserialize<MixingDocument>(json, name);
        FileFormat.Require(name, d.Format, MixingDocument.Newest);
        if (d.Dual is null) throw InputException.At(name, "no dual", "a plan with its dual point");
        if (d.Nodes is < 2 or > MixingPlanner.MostNodes) throw InputException.At($"{name}, nodes", $"{d.Nodes}", $"2 to {MixingPlanner.MostNodes}");
        foreach (double[] row in (double[][])[d.Dual.Prices, .. d.Dual.Slow, .. d.Dual.Alternating]) PlanFile.Size(row?.Length ?? 0, d.Nodes, name, "a row of dual");
        MixingPlan plan = new()
        {
            Graph = PlanFile.GraphOf(d.Nodes, [.. d.Edges.Select(e => new Edge(e?.I ?? 0, e?.J ?? 0))], d.Graph, d.Names, name),
            Objective = objective,
            Weights = [.. d.Edges.Select(e => e.Weight)],
            Value = d.Value,
            Bound = d.Bound,
            Metropolis = d.Metropolis,
            Usual = d.Usual,
            Slow = [.. d.Dual.Slow.Select(z => z.ToImmutableArray())],
            Alternating = [.. d.Dual.Alternating.Select(z => z.ToImmutableArray())],
            Prices = [.. d.Dual.Prices],
            Iterations = d.Iterations,
            Termination = PlanFile.FromWord<Termination>(d.Termination, name, "termination"),
        };
        if (!(Math.Abs(d.Gap - plan.Gap) <= 1e-9 * plan.Gap)) contradictions.Add(FormattableString.Invariant($"gap is {d.Gap:R}, but the rest of the file gives {plan.Gap:R}"));
        return plan;
    }

    private static MixingObjective? ObjectiveIn(string json)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(json);
            return document.RootElement is { ValueKind: JsonValueKind.Object } root && root.TryGetProperty("objective", out JsonElement word) ? ObjectiveOf(word.ToString()) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
