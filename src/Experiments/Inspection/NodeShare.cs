using System.Text.Json.Serialization;
using Gossip.Objectives.Problems;

namespace Gossip.Experiments.Inspection;

/// <summary>Which rows a node gets.</summary>
/// <param name="Name">The node's number, or its name where a column says it.</param>
/// <param name="Rows">How many.</param>
/// <param name="Counts">How many of each class, or of each tenth of the targets where these are numbers.</param>
internal sealed record NodeShare(string Name, int Rows, IReadOnlyList<int> Counts)
{
    private const int Groups = 10;

    /// <summary>The node's own file, from the folder of all; null where the nodes share one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? File { get; init; }

    /// <summary>The shares of all nodes, and the names of the classes or ranges of targets.</summary>
    public static (IReadOnlyList<NodeShare> Shares, IReadOnlyList<string> Labels) Of(PreparedTables data)
    {
        IReadOnlyList<string>? classes = data.Features.Classes is { Count: > 0 } known ? known : null;
        double[] all = [.. data.Nodes.SelectMany(table => Enumerable.Range(0, table.Rows).Select(row => table.Target(row)[0])).Order()];
        double[] from = classes is not null ? [] : [.. Enumerable.Range(0, Groups).Select(k => all[(int)((long)k * all.Length / Groups)]).Distinct()];
        // two classes are -1 and 1
        bool isSigned = classes?.Count == 2 && all[0] < 0;
        int Group(double target) => classes is null ? Array.FindLastIndex(from, start => start <= target) : isSigned ? target > 0 ? 1 : 0 : (int)target;
        int count = classes?.Count ?? from.Length;
        return ([.. data.Nodes.Select((table, node) =>
        {
            int[] counts = new int[count];
            for (int row = 0; row < table.Rows; row++) counts[Group(table.Target(row)[0])]++;
            return new NodeShare(table.Owner ?? $"{node}", table.Rows, counts);
        })], classes ?? [.. from.Select(start => FormattableString.Invariant($"≥ {start:G4}"))]);
    }
}
