using System.Globalization;
using Gossip.Sdp.Files;
using Gossip.Sdp.Mixing;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip optimize-rates</c> prints for people about weights in rounds.</summary>
internal static class MixingText
{
    public static string Of(MixingPlan plan, string? file, string? weights) => new FactTable()
        .Line("graph", $"{plan.Graph.Name}: {plan.Graph.Nodes} nodes, {plan.Graph.Edges.Length} edges")
        .Line("objective", MixingFile.Word(plan.Objective))
        .Line("value", $"{Digits(plan.Value)}, the factor ρ by which a round shrinks the distance from the mean")
        .Line("bound", $"{Digits(plan.Bound)}: no symmetric weights{(plan.Objective == MixingObjective.FastestMixing ? " ≥ 0" : "")} reach less")
        .Line("gap", $"{plan.Gap.ToString("G3", CultureInfo.InvariantCulture)} of 1 − ρ")
        .Line("weights", $"{FactTable.Number(plan.Weights.Min())} to {FactTable.Number(plan.Weights.Max())}")
        .Line("Metropolis", $"ρ = {Digits(plan.Metropolis)} with the weights 1/(the larger degree)")
        .Line("usual", $"ρ = {Digits(plan.Usual)} with the weights 1/(1 + the larger degree), which runs use by default")
        .Line("plan", file ?? "not saved; --out FILE writes it with its proof")
        .Line("table", weights ?? "not saved; --weights FILE writes it for a run")
        .ToString();

    private static string Digits(double x) => x.ToString("0.##########", CultureInfo.InvariantCulture);
}
