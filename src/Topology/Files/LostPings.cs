namespace Gossip.Topology.Files;

/// <summary>Tools write a time of 0, or none, where no ping was answered. Only another column tells that from a very fast link.</summary>
/// <param name="names">The names of the table's columns.</param>
/// <param name="header">What these columns are.</param>
internal sealed class LostPings(string[] names, LinkHeader header)
{
    private const string Failed = "-1";

    /// <summary>Marks the time in the cells of a link as failed, where they say that all its pings were lost.</summary>
    public void Mark(string[] cells)
    {
        for (int k = 0; k < cells.Length; k++)
        {
            if (header.Columns[k]?.Weight is LinkWeight.Time or LinkWeight.Latency && IsNoTime(cells[k]) && AreAllLost(cells))
                cells[k] = Failed;
        }
    }

    /// <summary>Whether a column tells how many pings were answered.</summary>
    public static bool Reads(string name) => LinkColumn.WordsOf(name).Any(word => IsLoss(word) || IsReceipt(word) || IsStatus(word));

    private static bool IsLoss(string word) => word is "loss" or "lost";

    private static bool IsReceipt(string word) => word is "received" or "receive" or "recv" or "rcvd";

    private static bool IsStatus(string word) => word is "status" or "result" or "success" or "succeeded";

    private static bool IsNoTime(string cell) => LinkMeasurements.ValueOf(cell) is double.NaN || NumberIn(cell) == 0;

    /// <summary>The number before a unit or a percent sign.</summary>
    private static double NumberIn(string cell) => GraphText.Number(string.Concat(cell.TakeWhile(c => char.IsAsciiDigit(c) || c == '.')));

    private static bool TellsLoss(string name, string cell)
    {
        string[] words = LinkColumn.WordsOf(name);
        bool isPercent = $"{name}{cell}".Contains('%') || words.Any(word => word is "pct" or "percent" or "percentage");
        return words.Any(IsLoss) ? NumberIn(cell) == 100 || (NumberIn(cell) == 1 && !isPercent)
            : words.Any(IsReceipt) ? NumberIn(cell) == 0
            : words.Any(IsStatus)
                && (cell.ToLowerInvariant() is "false" or "timedout" || LinkMeasurements.ValueOf(cell) is double.PositiveInfinity);
    }

    private bool AreAllLost(string[] cells) =>
        Enumerable.Range(0, cells.Length).Any(k => k != header.From && k != header.To && TellsLoss(names[k], cells[k]));
}
