using System.Collections.Immutable;
using System.Globalization;
using Gossip.Sdp;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip optimize-rates</c> prints for people.</summary>
internal static class PlanText
{
    public static string Of(Plan plan, PlanTiming? timing, string? times, string? file, string? picture)
    {
        RateProgram program = plan.Program;
        ImmutableArray<double> rates = plan.Rated.Rates;
        string objective = program.Objective.ToString().ToLowerInvariant();
        bool hasCosts = program.Costs.Any(c => c != 1);
        string rate = hasCosts ? "cost of the rates" : "total rate", unit = hasCosts ? "unit cost" : "unit total rate";
        (string value, string bound) = program.Objective switch
        {
            RateObjective.Communications => ($"{rate} with χ₁χ₂ = {FactTable.Number(program.Kappa)}", "no cheaper rates satisfy χ₂ on the edges kept"),
            RateObjective.Time => ($"load B of the busiest node with χ₁χ₂ = {FactTable.Number(program.Kappa)}", "no rates that satisfy χ₂ on the edges kept have less"),
            RateObjective.Connectivity => ($"λ₂ at {unit}", "no rates reach more"),
            _ => ($"total effective resistance at {unit}", "no rates reach less"),
        };
        int silent = rates.Count(r => r == 0);
        double least = rates.Where(r => r > 0).Min();
        FactTable table = new FactTable()
            .Line("graph", $"{program.Graph.Name}: {program.Graph.Nodes} nodes, {program.Graph.Edges.Length} edges")
            .Line("objective", times is null ? objective : $"{objective}; {times}")
            .Line("value", $"{plan.Value.ToString("G10", CultureInfo.InvariantCulture)}, the {value}")
            .Line("bound", $"{plan.Bound.ToString("G10", CultureInfo.InvariantCulture)}: {bound}")
            .Line("gap", $"{plan.Gap.ToString("G3", CultureInfo.InvariantCulture)}, the relative difference between value and bound{(plan.Termination == Termination.Fastest ? "; these rates were chosen by their seconds" : "")}")
            .Line("rates", $"{FactTable.Number(least)} to {FactTable.Number(rates.Max())} exchanges per unit of time, {FactTable.Number(plan.Rated.TotalRate)} in total")
            .Line("edges dropped", silent == 0 ? "none" : $"{silent} of {program.Graph.Edges.Length}")
            .Line("χ₁, χ₂", $"{FactTable.Number(plan.Chi1)}, {FactTable.Number(plan.Chi2)}")
            .Line("T = √(χ₁χ₂)", $"{FactTable.Number(plan.T)} at {unit}, {FactTable.Number(plan.UniformT)} with equal rates")
            .Line("gain factor", $"{FactTable.Number(plan.Gain)} over equal rates, in {(timing is null ? objective : "load")}")
            .Line("solved", $"{plan.Iterations} iterations, {plan.Seconds.ToString("0.###", CultureInfo.InvariantCulture)} s");
        if (timing is not null)
            table.Line("unit of time", $"{TimeOptions.Text(timing.Of(plan))} on a cluster, {TimeOptions.Text(timing.OfEqualRates(plan))} with equal rates")
                .Line("", times is null ? "for DADAO's certified constants, costs in ms and gradients of 1 ms" : TimeOptions.Assumptions(timing.KnowsGradients));
        if (plan.IsCautious) table.Line("precision", "value, bound, χ₁ and χ₂ have a small margin on the safe side");
        table.Line("plan", file ?? "not saved; --out FILE writes it with its proof");
        if (picture is not null) table.Line("picture", picture);
        return table.ToString();
    }
}
