using System.Globalization;
using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Runs.Drawing;

namespace Gossip.Runs.Results;

/// <summary>
/// Keeps the seconds for which each node has been away beside the checkpoints, so that the report of a continued run has all absences.
/// The file has one line <c>node,seconds</c> for each node that was away, and one line <c>from,to,words</c> for each band of the curves.
/// It exists only after an absence.
/// </summary>
internal sealed class AbsenceFile
{
    private readonly string? _path;
    private readonly Lock _gate = new();
    private double[] _kept;
    private IReadOnlyList<Interruption> _bands;

    /// <param name="path">The file; null for a run that cannot be continued.</param>
    /// <param name="nodes">The number of all nodes.</param>
    /// <param name="continues">Whether an existing file belongs to this run. Otherwise it is deleted.</param>
    public AbsenceFile(string? path, int nodes, bool continues)
    {
        _path = path;
        if (!continues && File.Exists(path))
            DiskFile.Delete(path);
        CsvRow[] lines = path is null ? [] : [.. PlainCsv.ReadWhole(path)];
        Earlier = _kept = TotalsOf(lines, nodes);
        EarlierBands = _bands = [.. BandsOf(lines)];
    }

    /// <summary>The seconds of each node in the earlier starts.</summary>
    public IReadOnlyList<double> Earlier { get; }

    public IReadOnlyList<Interruption> EarlierBands { get; }

    /// <summary>Writes the file whenever the whole seconds of a node have grown, or a band is new or has other words.</summary>
    public void Keep(double[] seconds, IReadOnlyList<Interruption>? bands = null)
    {
        using Lock.Scope turn = _gate.EnterScope();
        bands ??= _bands;
        bool hasGrown = seconds.Zip(_kept).Any(pair => Math.Ceiling(pair.First) > Math.Ceiling(pair.Second));
        if (_path is null || (!hasGrown && bands.Select(band => band.Words).SequenceEqual(_bands.Select(band => band.Words))))
            return;
        _kept = [.. seconds.Zip(_kept, Math.Max)];
        _bands = bands;
        IEnumerable<string> totals =
            from node in Enumerable.Range(0, seconds.Length)
            where _kept[node] > 0
            select PlainCsv.Line(node, _kept[node]);
        IEnumerable<string> spans = bands.Select(band => PlainCsv.Line(band.From, band.To, band.Words));
        try
        {
            AtomicFile.WriteLines(_path, totals.Concat(spans));
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            // The checkpoints in the same folder tell of a full disk, and this file must not end a run.
        }
    }

    /// <summary>A damaged line is skipped, since only the report needs it.</summary>
    private static double[] TotalsOf(CsvRow[] lines, int nodes)
    {
        double[] all = new double[nodes];
        foreach (CsvRow line in lines)
        {
            if (line.Cells is not [var first, _] || !uint.TryParse(first, CultureInfo.InvariantCulture, out uint node))
                continue;
            if (node < nodes && SecondsOf(line, 1) is { } seconds)
                all[node] = seconds;
        }
        return all;
    }

    private static IEnumerable<Interruption> BandsOf(CsvRow[] lines)
    {
        foreach (CsvRow line in lines)
        {
            if (line.Cells is [_, _, _, ..] && SecondsOf(line, 0) is { } start && SecondsOf(line, 1) is { } end)
                yield return new(PlainCsv.Line(line.Cells[2..]), start, end);
        }
    }

    private static double? SecondsOf(CsvRow line, int column) =>
        line.Number(column) is { } seconds && double.IsFinite(seconds) ? seconds : null;
}
