using Gossip.Core;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>
/// Terms are numbered, and named after whoever asked for them: 24 bits of the number, and 40 that follow from the process and its life. So two
/// processes never hold the same one, not even where everybody has forgotten what was promised.
/// </summary>
internal static class Terms
{
    private const int NameBits = 40;

    /// <summary>A term's number.</summary>
    public static ulong Number(ulong term) => term >> NameBits;

    /// <summary>What a life of a process asks for after a term.</summary>
    public static ulong After(ulong term, int seat, uint incarnation) =>
        (Number(term) + 1) << NameBits | CounterStream.Mix((ulong)(uint)seat << 32 | incarnation) >> (64 - NameBits);
}
