using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>
/// Rounds with given weights as a table. A line of <c>round,from,to,weight</c> is one message, and a line of <c>round,i,j,w</c> is an exchange.
/// If the second kind has a diagonal, or a pair both ways in one round, its lines are the entries W_ij of matrices instead.
/// </summary>
[Choice("rounds", "the weights of rounds, as a table with the header round,i,j,w or round,from,to,weight")]
internal sealed class RoundTable : GraphFormat
{
    public override bool Knows(GraphText file) => Columns(file) is not null;

    public override void Read(GraphText file, GraphDraft to)
    {
        (string[] head, int round, int first, int second, int weight) = Columns(file)!.Value;
        Dictionary<(int Round, int First, int Second), double> lines = [];
        foreach ((int line, string text) in EdgeList.Rows(file).Skip(1))
        {
            string[] cells = LineCells.Of(text);
            if (cells.Length != head.Length) throw file.Wrong(line, $"{cells.Length} columns", $"{head.Length} as in the header");
            double number = GraphText.Number(cells[weight]);
            if (!double.IsFinite(number)) throw file.Wrong(line, $"'{cells[weight]}'", "a weight");
            if (!lines.TryAdd((file.Whole32(line, EdgeList.Id(cells[round]), "the number of a round"), to.Node(EdgeList.Id(cells[first])), to.Node(EdgeList.Id(cells[second]))), number))
                throw file.Wrong(line, $"{cells[first]} and {cells[second]} again in round {cells[round]}", "one weight for them");
        }
        bool areMessages = head[first].Length > 1, areEntries = lines.Keys.Any(key => lines.ContainsKey((key.Round, key.Second, key.First)));
        foreach (((int t, int i, int j), double w) in lines)
        {
            if (areMessages || !areEntries) to.Rounds.Add(t, new(i, j, w));
            if (!areMessages) to.Rounds.Add(t, new(j, i, w));
        }
    }

    private static (string[] Head, int Round, int First, int Second, int Weight)? Columns(GraphText file)
    {
        if (!file.Start.Contains("round", StringComparison.OrdinalIgnoreCase)) return null;
        string[] head = LineCells.Of(EdgeList.Rows(file).FirstOrDefault().Text?.ToLowerInvariant() ?? "");
        (int round, int weight) = (Array.IndexOf(head, "round"), Array.FindIndex(head, word => word is "w" or "weight"));
        return round >= 0 && weight >= 0 && EdgeList.Head(file, head) is var (first, second) && first != round && second != round ? (head, round, first, second, weight) : null;
    }
}
