using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.VirtualTime;

/// <summary>
/// An order to a process of a run in virtual time, or its answer, as JSON in a control message. Orders are repeated until
/// they are answered and do the same when they come twice.
/// </summary>
internal sealed record RunWire
{
    /// <summary>Tells that the process is there, and whether all nodes are.</summary>
    public const string Hello = "hello";

    /// <summary>Runs its nodes to a time.</summary>
    public const string Advance = "advance";

    /// <summary>Sends the rows of all its nodes.</summary>
    public const string Rows = "rows";

    /// <summary>Goes on from the rows that were sent before, at a time.</summary>
    public const string Load = "load";

    /// <summary>Ends.</summary>
    public const string Stop = "stop";

    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
    };

    /// <summary>What is wanted; null in an answer.</summary>
    public string? Order { get; init; }

    /// <summary>The order's number, repeated in answers and as the sequence of rows.</summary>
    public long Number { get; init; }

    /// <summary>Of an order: the time it speaks of.</summary>
    public double Time { get; init; }

    /// <summary>The incarnation of the process; 0 in a first order.</summary>
    public uint Incarnation { get; init; }

    /// <summary>Of an answer: whether the order is carried out.</summary>
    public bool Done { get; init; }

    /// <summary>Of an answer: what the process waits for.</summary>
    public string? Waiting { get; init; }

    /// <summary>Of an answer: why the run cannot go on.</summary>
    public string? Failure { get; init; }

    /// <summary>Of an answer: gradients of its nodes so far.</summary>
    public long Gradients { get; init; }

    /// <summary>Of an answer: exchanges so far.</summary>
    public long Exchanges { get; init; }

    /// <summary>Of an answer: how many nodes it owns.</summary>
    public int Nodes { get; init; }

    /// <summary>Of an answer to a greeting: the fingerprint of what it runs.</summary>
    public string? Fingerprint { get; init; }

    /// <summary>The header that such messages carry.</summary>
    public static EdgeHeader Header { get; } = new(EdgeMessageKind.Control, -1, -1, 0, 1, 0, 0, 0);

    /// <summary>Whether a control message is one of these.</summary>
    public static bool Is(in EdgeHeader header) => header.Era == Header.Era;

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, Options);

    /// <summary>Reads such a message; null where it is none.</summary>
    public static RunWire? Parse(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return JsonSerializer.Deserialize<RunWire>(bytes, Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
