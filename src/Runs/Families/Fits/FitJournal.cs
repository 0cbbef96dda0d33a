using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Runs.Families.Fits;

/// <summary>
/// What every member of a job keeps of a fit, so that any of them can become the root. A method computes the same bits from the same
/// totals, so a new root regains all its memory by taking them again.
/// </summary>
internal sealed record FitJournal
{
    /// <summary>The most bytes of totals. Beyond them, a new root goes on from the best parameters alone.</summary>
    public const int Room = 64 << 20;

    /// <summary>The message from which the method has begun, and the total of each pass; empty once they outgrow the room.</summary>
    public List<byte[]> Entries { get; init; } = [];

    /// <summary>The request that is being answered.</summary>
    public byte[] Request { get; set; } = [];

    /// <summary>The answers to it so far.</summary>
    public OpenSum Answers { get; set; } = new();

    /// <summary>The sums of the first table, where some nodes are given up.</summary>
    public OpenSum FirstTable { get; init; } = new();

    /// <summary>The progress and the best parameters, while the journal travels.</summary>
    public byte[] Best { get; init; } = [];

    public bool HasRoomFor(byte[] total) => Entries.Count > 0 && Entries.Sum(entry => (long)entry.Length) + total.Length <= Room;

    /// <summary>Takes the entry of a message; null if the root keeps no journal any more.</summary>
    public void Add(byte[]? entry)
    {
        if (entry is null)
            Entries.Clear();
        else
            Entries.Add(entry);
    }

    /// <summary>Takes the next request. The answers so far stay if it is the same.</summary>
    public void Ask(byte[] request)
    {
        if (!request.SequenceEqual(Request))
            (Request, Answers) = (request, new());
    }
}
