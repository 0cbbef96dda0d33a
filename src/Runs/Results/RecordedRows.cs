using Gossip.Core;
using Gossip.Experiments.Measures;

namespace Gossip.Runs.Results;

/// <summary>The measurements that an unfinished run has left. A power cut may have taken the end of their file, or all of it.</summary>
internal static class RecordedRows
{
    /// <summary>Reads up to <paramref name="most"/> rows, as far as their lines are whole.</summary>
    public static List<Row> Read(RunFolder folder, Columns columns, int most = int.MaxValue)
    {
        string path = folder[RunFolder.Metrics];
        int rows = File.Exists(path) ? Math.Min(most, WholeLines(path) - 1) : 0;
        return rows > 0 ? columns.Read(path, rows) : [];
    }

    /// <summary>A file system may fill the blocks that it has lost with zeros.</summary>
    private static int WholeLines(string path)
    {
        using FileStream file = DiskFile.OpenRead(path);
        int lines = 0;
        for (int next; (next = file.ReadByte()) > 0; )
            lines += next == '\n' ? 1 : 0;
        return lines;
    }
}
