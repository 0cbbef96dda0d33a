using System.Text.Json;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>Questions to a process and its answers, as JSON in control messages; rows follow as messages of their own.</summary>
internal sealed record ReportWire
{
    private const int MostNodes = 64, MostEdges = 400;

    /// <summary>A report's nodes in parts for one control message each, which is of limited length: so many that they have no more than 500 edges together, one at least.</summary>
    public static IEnumerable<NodeReport[]> Parts(IEnumerable<NodeReport> nodes)
    {
        List<NodeReport> part = [];
        foreach (NodeReport node in nodes)
        {
            if (part.Count > 0 && (part.Count == MostNodes || part.Sum(n => n.Edges.Length) + node.Edges.Length > MostEdges))
            {
                yield return [.. part];
                part.Clear();
            }
            part.Add(node);
        }
        yield return [.. part];
    }

    /// <summary>report, part, done, leave or order, of a question.</summary>
    public string? Ask { get; init; }

    /// <summary>The question's number, repeated in answers and in the sequence of rows.</summary>
    public long Query { get; init; }

    /// <summary>Whether all rows are wanted, and not the estimate alone.</summary>
    public bool AllRows { get; init; }

    /// <summary>The most numbers that the asker takes in one message; 0 takes the rows of each node whole.</summary>
    public int PartLength { get; init; }

    /// <summary>Of a question for a part: the node.</summary>
    public int Node { get; init; }

    /// <summary>Of a question for a part: where the part begins in the node's rows.</summary>
    public int Offset { get; init; }

    /// <summary>A time that the run is known to have reached, for a process whose clock has begun again.</summary>
    public double Reached { get; init; }

    /// <summary>Of a question: the time of the last snapshot that the asker has measured. It wants the later ones, or all rows of that one.</summary>
    public double? LastSnapshot { get; init; }

    /// <summary>Of an answer: the length of the rows of each of its nodes, where they are to be fetched in parts.</summary>
    public int[]? Lengths { get; init; }

    /// <summary>Of an answer: the report is still being made.</summary>
    public bool IsBusy { get; init; }

    /// <summary>What is ordered.</summary>
    public OperatorCommand? Order { get; init; }

    /// <summary>Of an answer to an order: why it was refused; empty where it was taken.</summary>
    public string? Refusal { get; init; }

    /// <summary>Of an answer: the report, with a part of its nodes and without their rows.</summary>
    public ProcessReport? Report { get; init; }

    /// <summary>Of an answer: how many nodes the process has.</summary>
    public int NodesInAll { get; init; }

    /// <summary>The header that control messages carry.</summary>
    public static EdgeHeader Header { get; } = new(EdgeMessageKind.Control, -1, -1, 0, 0, 0, 0, 0);

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, ReportWireJson.Default.ReportWire);

    /// <summary>Reads such a message; null where it is none.</summary>
    public static ReportWire? Parse(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return JsonSerializer.Deserialize(bytes, ReportWireJson.Default.ReportWire);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
