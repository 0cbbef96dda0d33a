using System.Globalization;
using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Process;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>The server's state as a process keeps it, and what it has promised, on disk: for its next life, and for the day on which all processes that keep the state die together.</summary>
internal static class ServerCheckpoint
{
    /// <summary>Version 3 may have the shares of latest models in its state, which some readers of version 2 do not know.</summary>
    private const string Mark = "gossip server 3", MarkWithPromise = "gossip server 2", MarkWithoutPromise = "gossip server 1";

    /// <summary>Numbers that are written at once. The stream that hashes them copies each part.</summary>
    private const int Part = 1 << 16;

    /// <summary>Gives a process what it kept in an earlier life, if a folder has that; false where that was no state.</summary>
    /// <exception cref="InputException">It is damaged, or of another experiment.</exception>
    public static bool Find(CheckpointShelf shelf, int seat, ReadOnlySpan<byte> digest, Replica replica, int tallySize)
    {
        string path = shelf.PlaceOf(NameOf(seat));
        using BinaryReader? from = shelf.Open(NameOf(seat));
        if (from is null)
        {
            return shelf.Has(NameOf(seat))
                ? throw InputException.At(path, "a damaged checkpoint", "an intact one; remove it to use those of other processes")
                : false;
        }
        string mark = from.ReadString();
        if (mark is not (Mark or MarkWithPromise or MarkWithoutPromise))
            throw InputException.At(path, "a checkpoint of another version", $"a '{Mark}'");
        // versions 1 and 2 may have a digest of another form, so only the length of their state can tell
        int length = SharedDigest.Suits(from.ReadBytes(digest.Length), digest) || mark != Mark ? from.ReadInt32() : -1;
        // earlier releases kept no counts of staleness at the end of the state; these then begin at zero
        if (length != replica.State.Length && length != replica.State.Length - tallySize)
            throw InputException.At(path, "a checkpoint of another experiment", "one of this experiment, or none; remove the checkpoint to begin anew");
        (ulong term, long version) = (from.ReadUInt64(), from.ReadInt64());
        double[] state = new double[replica.State.Length];
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(state.AsSpan(0, length)));
        replica.Keep(term, version, state);
        if (mark != MarkWithoutPromise) replica.Recall(from.ReadUInt64(), from.ReadInt32());
        return term > 0;
    }

    /// <summary>Writes what a process keeps.</summary>
    public static void Write(CheckpointShelf shelf, int seat, ReadOnlyMemory<byte> digest, Replica replica) =>
        Write(shelf, seat, digest, StampOf(replica), replica.State);

    /// <summary>Copies what a process keeps, and has the copy written on another thread.</summary>
    public static void WriteLater(CheckpointWriter writer, int seat, ReadOnlyMemory<byte> digest, Replica replica)
    {
        Stamp stamp = StampOf(replica);
        writer.WriteLater(seat, stamp, replica.State.Length, NameOf(seat), copy =>
        {
            replica.State.CopyTo(copy, 0);
            return () => Write(writer.Shelf, seat, digest, stamp, copy);
        });
    }

    /// <summary>The version of the state in a whole file.</summary>
    public static long VersionIn(BinaryReader from)
    {
        from.ReadString();
        from.BaseStream.Position += SharedDigest.Length + sizeof(int) + sizeof(ulong);
        return from.ReadInt64();
    }

    public static string NameOf(int seat) => string.Create(CultureInfo.InvariantCulture, $"server-{seat}.checkpoint");

    private static void Write(CheckpointShelf shelf, int seat, ReadOnlyMemory<byte> digest, Stamp stamp, double[] state)
    {
        shelf.Write(NameOf(seat), stamp.Version, Content);

        void Content(BinaryWriter to)
        {
            to.Write(Mark);
            to.Write(digest.Span);
            to.Write(state.Length);
            to.Write(stamp.Term);
            to.Write(stamp.Version);
            for (int k = 0; k < state.Length; k += Part) to.Write(MemoryMarshal.AsBytes(state.AsSpan(k, Math.Min(Part, state.Length - k))));
            to.Write(stamp.Promised);
            to.Write(stamp.PromisedTo);
        }
    }

    private static Stamp StampOf(Replica replica) => new(replica.Term, replica.Version, replica.Promised, replica.PromisedTo);

    /// <summary>What a checkpoint says beside the state.</summary>
    private sealed record Stamp(ulong Term, long Version, ulong Promised, int PromisedTo);
}
