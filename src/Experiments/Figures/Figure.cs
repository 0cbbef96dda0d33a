using Gossip.Core;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Figures;

/// <summary>Runs, or a sweep, in one picture.</summary>
/// <param name="Svg">The picture.</param>
/// <param name="Notes">What the reader should know, a sentence each.</param>
internal sealed record Figure(string Svg, IReadOnlyList<string> Notes)
{
    /// <summary>Units of a drawing for each millimetre on paper: letters of 12 units are 7 points high.</summary>
    private const double Units = 12 / 7.0 * 72 / 25.4;

    private const int MostInRow = 4;

    /// <summary>Draws the runs in some folders, or the sweep in one. Mistakes are <see cref="InputException"/>s.</summary>
    public static Figure Of(IReadOnlyList<string> folders, FigureSettings settings)
    {
        string? sweep = folders.FirstOrDefault(folder => File.Exists(new SweepFolder(folder)[SweepFolder.Sweep]));
        if (sweep is not null && folders.Count > 1) throw InputException.At(sweep, "a sweep and other folders", "one sweep, or runs");
        IReadOnlyList<FigureCurve> curves = sweep is null ? RunCurves.Read(folders, settings) : SweepCurves.Read(sweep, settings);
        if (settings.IsTogether) curves = Together(curves);
        string[] names = [.. curves.Select(curve => curve.Name).Distinct()];
        if (names.Length > PagePlan.MostCurves) throw InputException.At(folders[0], $"{names.Length} curves", $"at most {PagePlan.MostCurves}; --grid KEY draws a panel for each value of a key");

        IGrouping<Column, FigureCurve>[] rows = [.. curves.GroupBy(curve => curve.Axis)];
        int values = curves.Select(curve => curve.Panel).Distinct().Count(), panels = rows.Length * values;
        double whole = settings.Millimetres is { } paper ? Units * paper : PlotPanel.Width * (panels == 1 ? 1 : Columns(2 * PlotPanel.Width));
        int columns = Columns(whole);
        List<string> notes = [];
        Sheet sheet = new(string.Join(", ", rows.Select(row => row.Key.Heading)), [.. rows.SelectMany(Panels)], columns)
        {
            Legend = names.Length == 1 ? [] : [.. names.Select((name, k) => (Picture.Short(name), PagePlan.StyleOf(k)))],
            Millimetres = settings.Millimetres,
        };
        return new(sheet.Svg(), notes);

        // several measures of several values stand in a row each
        int Columns(double width) => rows.Length > 1 && values is > 1 and <= MostInRow ? values : Math.Clamp((int)Math.Round(width / PlotPanel.Width), 1, panels);

        IEnumerable<Panel> Panels(IGrouping<Column, FigureCurve> row)
        {
            double end = AxisEnd.Of([.. row.Select(curve => (curve.X[^1], curve.IsReached))]);
            foreach (FigureCurve curve in row.Where(curve => curve.X[^1] > end)) notes.Add($"{curve.Name} never reaches its target; its curve continues outside the plot to {XName(settings.X)} {Display.Number(curve.X[^1])}");
            BandPanel.Series[] all = [.. row.Select(Series)];
            string heading = row.All(curve => curve.Y != curve.Axis) ? row.First().Y.Heading : row.Key.Heading;
            foreach (IGrouping<string, FigureCurve> panel in row.GroupBy(curve => curve.Panel))
            {
                BandPanel drawn = new(panel.Key.Length > 0 ? $"{heading}, {panel.Key}" : heading, XName(settings.X), settings.IsLog ?? row.Key.IsLog, [.. panel.Select(Series)], end, all) { Width = whole / columns };
                yield return new(drawn.Width, PlotPanel.Height, drawn.Description, drawn.Draw());
            }
        }

        BandPanel.Series Series(FigureCurve curve) => new(curve.Name, PagePlan.StyleOf(Array.IndexOf(names, curve.Name)), curve.X, curve.Values);
    }

    /// <summary>The curves on the axis of the first, each named by what it shows.</summary>
    private static FigureCurve[] Together(IReadOnlyList<FigureCurve> curves)
    {
        if (curves.All(curve => curve.Axis == curves[0].Axis)) throw InputException.At("--together", "curves that share a panel anyway", "further columns in --y");
        bool isOne = curves.GroupBy(curve => (curve.Y, curve.Panel)).All(alike => alike.Count() == 1);
        return [.. curves.Select(curve => curve with { Name = isOne ? curve.Y.Heading : $"{curve.Name}, {curve.Y.Heading}", Y = curves[0].Y })];
    }

    private static string XName(string x) => x switch
    {
        "simulated_time" => "simulated time",
        "simulated_seconds" => "simulated seconds",
        "round" => "rounds",
        _ => x,
    };
}
