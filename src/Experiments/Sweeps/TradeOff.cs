using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Sweeps;

/// <summary>Bytes against simulated time to the target, one point for each combination. The axis with most values names the points, and the others colour them.</summary>
internal sealed class TradeOff
{
    private const int MostPoints = 64, MostColours = PagePlan.MostDrawn;

    public TradeOff(SweepReport report, PagePlan plan)
    {
        IReadOnlyList<Axis> axes = report.Sweep.Axes;
        if (plan.Quantities.FirstOrDefault(q => q.Name is "simulated_time" or "simulated_seconds") is not { } duration) return;
        SweepGroup[] reached = [.. report.Groups.Where(g => Time(g) is > 0 and < double.PositiveInfinity && Bytes(g) > 0)];
        if (reached.Length is < 2 or > MostPoints) return;
        int[] all = [.. Enumerable.Range(0, axes.Count).Where(a => axes[a].Values.Count > 1)], naming = [all.MaxBy(a => axes[a].Values.Count)], others = [.. all.Except(naming)];
        List<string> colours = [.. reached.Select(g => g.NameBy(axes, others)).Distinct()];
        if (colours.Count > MostColours) (naming, others, colours) = (all, [], [""]);
        Legend = colours is [""] ? [] : [.. colours.Select((name, k) => (name, PagePlan.StyleOf(k)))];
        string target = reached.Select(g => g.Target).Distinct().ToArray() is [var one] && !double.IsNaN(one) ? $"{plan.Measure.Title} {Display.Number(one)}" : "the target";
        string method = reached.SelectMany(g => g.Runs).Select(run => run.Summary.Method).Distinct().ToArray() is [var only] ? $", by {only}" : "";
        string[] missing = [.. report.Groups.Except(reached).Select(g => g.NameBy(axes, all))];
        Panels = [new ScatterPanel($"Bytes and time to {target}{method}", SweepPanels.XName(duration), "bytes sent, all nodes together",
            [.. reached.Select(g => new ScatterPanel.Mark(Picture.Short(g.NameBy(axes, naming), 40), PagePlan.StyleOf(colours.IndexOf(g.NameBy(axes, others))), Time(g), Bytes(g)))],
            missing.Length == 0 ? "" : $"Left out, as not reached or at zero: {string.Join("; ", missing)}") { YText = Size }.Draw()];

        double Time(SweepGroup g) => g.Needed[duration.Name].Center;

        static double Bytes(SweepGroup g) => g.Needed["bytes"].Center;
    }

    /// <summary>The drawing; none without a target, bytes or a simulated time.</summary>
    public IReadOnlyList<Panel> Panels { get; } = [];

    /// <summary>What its colours stand for.</summary>
    public IReadOnlyList<(string Name, string Style)> Legend { get; } = [];

    private static string Size(double bytes)
    {
        string[] units = ["B", "kB", "MB", "GB", "TB"];
        int unit = Math.Clamp((int)(Math.Log10(bytes) / 3 + 1e-9), 0, units.Length - 1);
        return $"{Display.Number(bytes / Math.Pow(1000, unit))} {units[unit]}";
    }
}
