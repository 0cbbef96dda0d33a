using System.Globalization;

namespace Gossip.Nodes.Live;

/// <summary>What one member tells another of the privacy that nodes have spent.</summary>
/// <param name="Sender">The sender's life, without spaces.</param>
/// <param name="IsQuestion">Whether the receiver is to store the entries and answer with its own.</param>
/// <param name="IsWhole">Whether the entries are all that the sender knows.</param>
/// <param name="Entries">The spending of some nodes.</param>
internal sealed record SpendingLine(string Sender, bool IsQuestion, bool IsWhole, IReadOnlyDictionary<int, Spending> Entries)
{
    private const string Word = "spent";

    /// <summary>Reads a line of <see cref="ToString"/>; null if it is something else.</summary>
    public static SpendingLine? Parse(string line)
    {
        if (line.Split(' ') is not [Word, var sender, var mood, var extent, .. var cells])
            return null;
        Dictionary<int, Spending> entries = [];
        foreach (string cell in cells)
        {
            if (
                cell.Split(':') is not [var first, var second, var third]
                || !int.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out int node)
                || !long.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out long releases)
                || !double.TryParse(third, CultureInfo.InvariantCulture, out double epsilon)
                || double.IsNaN(epsilon)
            )
                return null;
            entries[node] = new(releases, epsilon);
        }
        return new(sender, mood == "question", extent == "whole", entries);
    }

    /// <inheritdoc/>
    public override string ToString()
    {
        IEnumerable<string> cells = Entries.Select(entry =>
            string.Create(CultureInfo.InvariantCulture, $" {entry.Key}:{entry.Value.Releases}:{entry.Value.Epsilon}")
        );
        return $"{Word} {Sender} {(IsQuestion ? "question" : "answer")} {(IsWhole ? "whole" : "part")}{string.Concat(cells)}";
    }
}
