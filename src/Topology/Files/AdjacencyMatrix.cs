using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>Links from a square of numbers: a_ij is what stands at the link from i to j, and 0 where there is none. NaN is a blank, for which the other direction counts. The diagonal says nothing about links.</summary>
internal static class AdjacencyMatrix
{
    /// <summary>Adds the links of a whole matrix, row by row, of nodes that are there. One that is symmetric but for rounding has each link once.</summary>
    public static void Add(GraphDraft to, double[][] rows)
    {
        rows = [.. rows.Select((row, i) => row.Select((_, j) => Filled(i, j)).ToArray())];
        double largest = rows.Max(row => row.Max(value => double.IsFinite(value) ? Math.Abs(value) : 0));
        bool isSymmetric = rows.Index().All(row => row.Item.Index().All(cell => cell.Item == rows[cell.Index][row.Index] || Math.Abs(cell.Item - rows[cell.Index][row.Index]) <= 1e-9 * largest));
        to.IsDirected = !isSymmetric;
        if (to.Reading.Weight is null or LinkWeight.Ignore && rows.Index().Any(row => row.Item[row.Index] != 0) && rows.All(row => Math.Abs(row.Sum() - 1) < 1e-6))
            to.Notes.Add("this is a mixing matrix, of which only the links are used; to run with its weights, save it as .npy of shape (1, n, n)");
        for (int i = 0; i < rows.Length; i++) AddRow(to, i, isSymmetric ? rows[i].Take(i) : rows[i]);

        double Filled(int i, int j) => !double.IsNaN(rows[i][j]) ? rows[i][j] : double.IsNaN(rows[j][i]) ? 0 : rows[j][i];
    }

    /// <summary>Adds the links from one node.</summary>
    public static void AddRow(GraphDraft to, int node, IEnumerable<double> row)
    {
        foreach ((int other, double value) in row.Index())
        {
            if (double.IsNaN(value) || other >= to.Ids.Count)
            {
                string found = other < to.Ids.Count ? "no number" : $"{other + 1} numbers";
                throw InputException.At(to.Name, $"{found} in row {node + 1}", $"{to.Ids.Count} numbers");
            }
            if (other == node || value == 0) continue;
            to.Link(node, other);
            to.Numbers.Add(to.Links.Count - 1, LinkWeight.Ignore, value);
        }
    }
}
