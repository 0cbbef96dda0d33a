using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Experiments.Figures;

/// <summary>The curves of a sweep, one for each combination, with their bands over the seeds.</summary>
internal static class SweepCurves
{
    /// <summary>Reads them.</summary>
    public static IReadOnlyList<FigureCurve> Read(string path, FigureSettings settings)
    {
        SweepFolder folder = new(path);
        Sweep sweep = Sweep.Read(folder[SweepFolder.Sweep]);
        int grid = settings.Grid is null ? -1 : sweep.Axes.ToList().FindIndex(axis => axis.Name == settings.Grid);
        string[] axes = [.. sweep.Axes.Select(axis => axis.Name)];
        if (settings.Grid is { } key && grid < 0) throw InputException.At("--grid", $"'{key}'", $"a swept key: {string.Join(", ", axes)}{Nearest.Hint(key, axes)}");
        SweepGroup[] groups = [.. sweep.AllCells().Select(cell => new SweepRow(cell, folder.Kept(cell))).GroupBy(row => row.Cell.Group).Select(rows => new SweepGroup(sweep, [.. rows])).Where(group => group.Bands.Count > 0)];
        if (groups.Length == 0) throw InputException.At(path, "no finished cell", "a sweep with results");
        if (groups.Any(group => group.Measure != groups[0].Measure)) throw InputException.At(path, "combinations with different measures", "a sweep with one measure");
        int along = sweep.Axes.ToList().FindIndex(axis => axis.Name == settings.X && axis.Numbers is not null);
        Quantity? x = Quantity.All.FirstOrDefault(quantity => quantity.Name == (settings.X == "messages" ? "exchanges" : settings.X));
        if (x is null && along < 0)
            throw InputException.At("--x", $"'{settings.X}'", $"one of {string.Join(", ", Quantity.All.Select(quantity => quantity.Name).Concat(sweep.Axes.Where(axis => axis.Numbers is not null).Select(axis => axis.Name)))} for a sweep");
        if (along >= 0 && along == grid) throw InputException.At("--grid", $"'{settings.X}', as in --x", "another swept key");
        int[] named = [.. Enumerable.Range(0, axes.Length).Where(axis => axis != grid && axis != along && (sweep.Axes[axis].Values.Count > 1 || axes.Length == 1))];
        string[] names = [.. groups.Select(group => named.Length == 0 ? sweep.Name : group.NameBy(sweep.Axes, named)).Distinct()];
        if (settings.Labels.Count > 0 && settings.Labels.Count != names.Length) throw InputException.At("--labels", $"{settings.Labels.Count} names", $"{names.Length}, for {string.Join("; ", names)}");
        if (along >= 0)
            return
            [
                .. from y in LastMeasuresOf(groups, settings.Y)
                   from curve in groups.OrderBy(At).GroupBy(found => (Name: NameOf(found), Panel: PanelOf(found)))
                   select new FigureCurve(curve.Key.Name, curve.Key.Panel, y, [.. curve.Select(At)],
                       [.. curve.Select(found => y == found.Measure ? found.Final : sweep.EstimateOf(found.Runs.Select(run => run.Summary.MeasureOf(y.Name) ?? double.NaN), y.IsLog))], IsReached: true),
            ];
        return
        [
            .. from y in MeasuresOf(groups, settings.Y)
               from found in groups
               let bands = y == groups[0].Measure ? found.Bands : found.Accuracies
               select new FigureCurve(NameOf(found), PanelOf(found), y,
                   [.. bands.Select(band => x!.Of(band.Point) * (settings.X == "messages" ? 2 : 1))], [.. bands.Select(band => band.Value)], 2 * found.Reached > found.Rows.Count),
        ];

        double At(SweepGroup found) => double.Parse(found.Values[along].Label, CultureInfo.InvariantCulture);

        string PanelOf(SweepGroup found) => grid < 0 ? "" : found.NameBy(sweep.Axes, [grid]);

        string NameOf(SweepGroup found)
        {
            string name = named.Length == 0 ? sweep.Name : found.NameBy(sweep.Axes, named);
            return settings.Labels.Count > 0 ? settings.Labels[Array.IndexOf(names, name)] : name;
        }
    }

    /// <summary>Of the end of a run, a sweep keeps what it compares, and the further measures of the experiment or of its program.</summary>
    private static Column[] LastMeasuresOf(SweepGroup[] groups, IReadOnlyList<string> wanted)
    {
        string[] kept = [.. groups.SelectMany(group => group.Runs).SelectMany(run => run.Summary.Measures?.Keys.ToArray() ?? []).Prepend(groups[0].Measure!.Name).Distinct()];
        return wanted.Count == 0 ? [groups[0].Measure!]
            : [.. wanted.Select(each => Column.Named(each, "--y") is var column && kept.Contains(column.Name) ? column
            : throw InputException.At("--y", $"'{each}'", $"{string.Join(" or ", kept)}; for others, set 'measure: {each}' in the sweep file"))];
    }

    /// <summary>A sweep keeps what it compares, and the accuracy.</summary>
    private static Column[] MeasuresOf(SweepGroup[] groups, IReadOnlyList<string> wanted)
    {
        Column measure = groups[0].Measure!, accuracy = Column.Of("accuracy");
        Column[] kept = groups.All(group => group.Accuracies.Count > 0) && measure != accuracy ? [measure, accuracy] : [measure];
        return wanted.Count == 0 ? [measure] : [.. wanted.Select(each => kept.FirstOrDefault(Column.Named(each, "--y").Equals)
            ?? throw InputException.At("--y", $"'{each}'", $"{string.Join(" or ", kept.Select(column => column.Name))}; for others, set 'measure: {each}' in the sweep file"))];
    }
}
