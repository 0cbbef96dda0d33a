using System.Text.Json;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>Questions to a process and its answers, as JSON in control messages.</summary>
internal sealed record ReportWire
{
    /// <summary>report, keep, done or order, of a question.</summary>
    public string? Ask { get; init; }

    /// <summary>The question's number, repeated in answers and in the packets of a report.</summary>
    public long Query { get; init; }

    /// <summary>Of a question: what it wants of the nodes' rows.</summary>
    public Detail Detail { get; init; }

    /// <summary>Of a question from the launcher: the nodes whose processes have ended, and will not be started again.</summary>
    public int[]? Lost { get; init; }

    /// <summary>Of an answer: the length of the rows of each of its nodes.</summary>
    public int[]? Lengths { get; init; }

    /// <summary>Of an answer: the report is still being made.</summary>
    public bool IsBusy { get; init; }

    /// <summary>What is ordered.</summary>
    public OperatorCommand? Order { get; init; }

    /// <summary>Of an answer to an order: why it was refused; empty where it was taken.</summary>
    public string? Refusal { get; init; }

    /// <summary>Of an answer: the report, without the rows of its nodes.</summary>
    public ProcessReport? Report { get; init; }

    /// <summary>Of a message that answers no question: how the run has ended.</summary>
    public RunEnd? End { get; init; }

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
