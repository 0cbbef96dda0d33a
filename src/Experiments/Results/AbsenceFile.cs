using System.Globalization;
using Gossip.Core;

namespace Gossip.Experiments.Results;

/// <summary>
/// Keeps the seconds for which each node has been away beside the checkpoints, so that the report of a continued run has all absences.
/// The file has one line <c>node,seconds</c> for each node that was away, and exists only after an absence.
/// </summary>
internal sealed class AbsenceFile
{
    private readonly string? _path;
    private double[] _kept;

    /// <param name="path">The file; null for a run that cannot be continued.</param>
    /// <param name="nodes">The number of all nodes.</param>
    /// <param name="continues">Whether an existing file belongs to this run. Otherwise it is deleted.</param>
    public AbsenceFile(string? path, int nodes, bool continues)
    {
        _path = path;
        if (!continues && File.Exists(path))
            DiskFile.Delete(path);
        _kept = File.Exists(path) ? Read(path, nodes) : new double[nodes];
        Earlier = _kept;
    }

    /// <summary>The seconds of each node in the earlier starts.</summary>
    public IReadOnlyList<double> Earlier { get; }

    /// <summary>Writes the file whenever the whole seconds of a node have grown.</summary>
    public void Keep(double[] seconds)
    {
        if (_path is null || seconds.Zip(_kept).All(pair => Math.Ceiling(pair.First) <= Math.Ceiling(pair.Second)))
            return;
        _kept = [.. seconds.Zip(_kept, Math.Max)];
        IEnumerable<string> lines =
            from node in Enumerable.Range(0, seconds.Length)
            where _kept[node] > 0
            select FormattableString.Invariant($"{node},{_kept[node]}\n");
        try
        {
            AtomicFile.Write(_path, string.Concat(lines));
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            // The checkpoints in the same folder tell of a full disk, and this file must not end a run.
        }
    }

    /// <summary>A damaged line is skipped, since only the report needs it.</summary>
    private static double[] Read(string path, int nodes)
    {
        double[] all = new double[nodes];
        foreach (string line in InputFile.Lines(path, "the absences of a run"))
        {
            if (line.Split(',') is not [var first, var second] || !uint.TryParse(first, CultureInfo.InvariantCulture, out uint node))
                continue;
            if (node < nodes && double.TryParse(second, CultureInfo.InvariantCulture, out double seconds) && double.IsFinite(seconds))
                all[node] = seconds;
        }
        return all;
    }
}
