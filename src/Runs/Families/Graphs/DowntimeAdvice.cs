using Gossip.Experiments;
using Gossip.Methods.Linear;
using Gossip.Runs.Inputs;
using Gossip.Topology;
using static System.FormattableString;

namespace Gossip.Runs.Families.Graphs;

/// <summary>
/// The total rate that keeps DADAO safe beside absent nodes. An exchange needs both of its nodes, so only a share h of the exchanges
/// happens, and χ₁χ₂ ≤ κ becomes χ₁χ₂ ≤ κh².
/// </summary>
internal static class DowntimeAdvice
{
    /// <summary>The note that names a sufficient total; null where the rates suffice.</summary>
    public static string? Note(GossipSetup setup, Dadao dadao)
    {
        double h = Math.Pow(1 - setup.Machines.AwayShare, 2);
        if (h == 1)
            return null;
        double largestχ1 = setup.Experiment.LargestChiProduct * h * h / setup.Schedule.Chi2;
        // Higher rates lower both χ₁ and χ₂, but a given χ₁ stays.
        double factor = Math.Max(Math.Sqrt(setup.Schedule.Chi1 / largestχ1), (dadao.Chi1 ?? 0) / largestχ1);
        if (factor <= 1 + 1e-9)
            return null;
        double total = RateValidator.RoundUp(factor * PresentTotal(setup), digits: 3);
        string instead = setup.Experiment.Rates switch
        {
            { LocalSteps: not null } => " instead of local-steps",
            { Plan.HasLimits: true } => " instead of caps and budgets",
            _ => "",
        };
        return Invariant(
            $"outside the safe region: exchanges need both nodes, so only {h:P0} happen; set edge-rates.total = {total:G12}{instead}"
        );
    }

    /// <summary>The key also counts the links that fail, which the schedule lacks. They are taken to have the highest rate.</summary>
    private static double PresentTotal(GossipSetup setup)
    {
        (Experiment experiment, TimeVaryingGraph schedule) = (setup.Experiment, setup.Schedule);
        if (experiment.Rates.TotalFor(schedule.Nodes) is { } given)
            return given;
        return experiment.Graph.LinkFailure > 0
            ? schedule.Graphs.Zip(Networks.Graphs(experiment), (up, all) => up.Rates.DefaultIfEmpty().Max() * all.Graph.Edges.Length).Max()
            : schedule.Graphs.Max(graph => graph.TotalRate);
    }
}
