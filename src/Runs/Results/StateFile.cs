using System.Globalization;
using Gossip.Nodes;
using Gossip.Topology;
using Gossip.Topology.Files;

namespace Gossip.Runs.Results;

/// <summary>state.csv: every row of every node at its own last event.</summary>
internal static class StateFile
{
    /// <summary>
    /// Writes <c>node,time,row,c1..cd</c>, with the nodes' names; numbers round-trip. <paramref name="nodes"/> says which nodes these are, where they
    /// are not all.
    /// </summary>
    public static void Write(TextWriter text, StateVectors state, Graph graph, IReadOnlyList<int>? nodes = null)
    {
        WriteHead(text, state.Dimension);
        for (int i = 0; i < state.Nodes; i++)
            for (int r = 0; r < state.RowCount; r++) WriteRow(text, graph.NameOf(nodes?[i] ?? i), state.Time(i), state.Names[r], state.Row(i, r));
    }

    /// <summary>The line of column names.</summary>
    internal static void WriteHead(TextWriter text, int dimension) =>
        text.WriteLine($"node,time,row,{string.Join(',', Enumerable.Range(1, dimension).Select(c => $"c{c}"))}");

    /// <summary>The line of one row of a node, or of a server.</summary>
    internal static void WriteRow(TextWriter text, string node, double time, string row, ReadOnlySpan<double> values)
    {
        text.Write(string.Create(CultureInfo.InvariantCulture, $"{LineCells.Quoted(node)},{time},{row}"));
        foreach (double value in values)
        {
            text.Write(',');
            text.Write(value.ToString(CultureInfo.InvariantCulture));
        }
        text.WriteLine();
    }
}
