using System.Globalization;
using Gossip.Core;

namespace Gossip.Runs.Config;

/// <summary>Node numbers as people write them: <c>0-3,7</c>.</summary>
internal static class NodeList
{
    /// <summary>Reads numbers below <paramref name="nodes"/>, in ascending order; <paramref name="place"/> is what mistakes are told under, and <paramref name="all"/> says how many there are.</summary>
    public static IReadOnlyList<int> Parse(string text, int nodes, string place, string? all = null)
    {
        SortedSet<int> found = [];
        foreach (string part in text.Split(',', StringSplitOptions.TrimEntries))
        {
            string[] ends = part.Split('-', StringSplitOptions.TrimEntries);
            if (ends.Length > 2 || !TryRead(ends[0], out int first) || !TryRead(ends[^1], out int last) || first > last)
                throw InputException.At(place, $"'{text}'", "node numbers and ranges, such as 0-3,7");
            if (last >= nodes) throw InputException.At(place, $"node {last}", $"0 to {nodes - 1}: {all ?? $"the graph has {nodes} nodes"}");
            for (int node = first; node <= last; node++)
                if (!found.Add(node)) throw InputException.At(place, $"node {node} twice", "each node once");
        }
        return [.. found];
    }

    /// <summary>The same back as text, as short as it goes.</summary>
    public static string Text(IEnumerable<int> nodes)
    {
        List<string> parts = [];
        int? first = null, last = null;
        foreach (int node in nodes.Order().Append(int.MaxValue))
        {
            if (node == last + 1)
            {
                last = node;
                continue;
            }
            if (first is { } f) parts.Add(f == last ? Number(f) : $"{Number(f)}-{Number(last!.Value)}");
            (first, last) = (node, node);
        }
        return string.Join(',', parts);
    }

    /// <summary>The same with its noun: <c>node 2</c>, or <c>nodes 0-3,7</c>.</summary>
    internal static string Named(IReadOnlyCollection<int> nodes, string noun = "node") => $"{noun}{(nodes.Count == 1 ? "" : "s")} {Text(nodes)}";

    /// <summary>Whether two texts list the same nodes, as <c>0-1</c> and <c>1,0</c> do. Any other text lists none.</summary>
    internal static bool AreSame(string one, string other)
    {
        const int MostNodes = 1 << 20;
        try
        {
            return Parse(one, MostNodes, "").SequenceEqual(Parse(other, MostNodes, ""));
        }
        catch (InputException)
        {
            return false;
        }
    }

    private static string Number(int node) => node.ToString(CultureInfo.InvariantCulture);

    private static bool TryRead(string text, out int node) => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out node);
}
