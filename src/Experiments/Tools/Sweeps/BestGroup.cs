using Gossip.Experiments.Measures;
using Gossip.Experiments.Report;
using Gossip.Objectives.Measures;

namespace Gossip.Experiments.Sweeps;

/// <summary>The combination that did best: with a target the one that reached it most often, and of those with the least effort; else the one that ended best.</summary>
internal static class BestGroup
{
    /// <summary>The combination, with the reason in words; null where there is nothing to choose from.</summary>
    /// <param name="groups">All combinations.</param>
    /// <param name="effort">What effort is counted in.</param>
    public static (SweepGroup Group, string Why)? Of(IReadOnlyList<SweepGroup> groups, Quantity effort)
    {
        if (groups.Count < 2 || groups.Select(group => group.Measure).OfType<Column>().Distinct().ToArray() is not [var measure]) return null;
        SweepGroup[] reached = [.. groups.Where(group => group.Reached > 0)];
        if (reached.Length > 0)
        {
            SweepGroup best = reached.OrderByDescending(group => (double)group.Reached / group.Rows.Count).ThenBy(group => Known(group.Needed[effort.Name].Center)).First();
            return (best, $"{Display.Number(best.Needed[effort.Name].Center)} {effort.Title} to {measure.Title} {Display.Number(best.Target)}{(best.Reached < best.Rows.Count ? $", reached by {best.Reached} of {best.Rows.Count} runs" : "")}");
        }
        SweepGroup[] ended = [.. groups.Where(group => double.IsFinite(group.Final.Center))];
        if (ended.Length == 0) return null;
        SweepGroup last = measure.Kind == MeasureKind.Quality ? ended.MaxBy(group => group.Final.Center)! : ended.MinBy(group => group.Final.Center)!;
        return (last, $"{measure.Title} {Display.Number(last.Final.Center)} at the end");

        static double Known(double value) => double.IsNaN(value) ? double.PositiveInfinity : value;
    }
}
