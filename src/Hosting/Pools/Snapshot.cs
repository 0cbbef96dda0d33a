using Gossip.Core;
using Gossip.Nodes.Cluster.Node;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Pools;

/// <summary>
/// The state of a pool's run, as a file or as a message. A head with the run's identity lists the parts, which follow it. The head and
/// each part have their SHA-256, so a reader can pass over the parts that it does not need.
/// </summary>
/// <param name="Identity">The inputs, and all that the writer has known of the built nodes.</param>
/// <param name="HasDiverged">Whether the run has ended so.</param>
/// <param name="Parts">The parts, with their lengths. A part that is damaged throws when it is read.</param>
internal sealed record Snapshot(RunIdentity Identity, bool HasDiverged, IReadOnlyList<(PoolState.Part Part, long Length)> Parts)
{
    private const string Stem = "gossip snapshot ";
    private const string Mark = $"{Stem}1";
    private const int HashBytes = 32;

    /// <summary>Reads the head. The stream must stay open while parts are read.</summary>
    /// <exception cref="InvalidDataException">The snapshot is damaged, or not whole.</exception>
    /// <exception cref="InputException">It is of a later release.</exception>
    public static Snapshot Read(Stream from, string place)
    {
        byte[] start = new byte[Mark.Length + 1 + sizeof(long) + HashBytes];
        int count = from.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        string mark = System.Text.Encoding.ASCII.GetString(start, 0, Mark.Length + 1);
        if (
            mark != $"{Mark}\n"
            && mark.StartsWith(Stem, StringComparison.Ordinal)
            && char.IsAsciiDigit(mark[Stem.Length])
            && mark[^1] == '\n'
        )
            throw InputException.At(place, "a snapshot of another version", $"a '{Mark}'");
        long length = BitConverter.ToInt64(start, mark.Length);
        Require(count == start.Length && mark == $"{Mark}\n" && length >= 0 && length <= from.Length - start.Length);
        using BinaryReader head = new(Checked(from, start.Length, length, start[^HashBytes..]).Open());

        (bool hasDiverged, RunIdentity identity) = (head.ReadBoolean(), RunIdentity.Read(head));
        long end = start.Length + length;
        List<(PoolState.Part, long)> parts = [];
        for (int left = head.ReadInt32(); left > 0; left--)
        {
            (string name, double progress, bool isModel) = (head.ReadString(), head.ReadDouble(), head.ReadBoolean());
            (long at, long bytes, byte[] hash) = (end, head.ReadInt64(), head.ReadBytes(HashBytes));
            parts.Add((new(name, progress, new(() => Checked(from, at, bytes, hash))) { IsModel = isModel }, bytes));
            end += bytes;
        }
        Require(end == from.Length);
        return new(identity, hasDiverged, parts);
    }

    public static Snapshot Of(RunIdentity identity, bool hasDiverged, IEnumerable<PoolState.Part> parts) =>
        new(identity, hasDiverged, [.. parts.Select(part => (part, part.Content.Value.Length))]);

    /// <summary>Writes it from its start to its end.</summary>
    public void Write(Stream to)
    {
        Blob head = Blob.Of(WriteHead);
        to.Write([.. System.Text.Encoding.ASCII.GetBytes($"{Mark}\n"), .. BitConverter.GetBytes(head.Length), .. head.Hash]);
        foreach (Blob blob in Parts.Select(each => each.Part.Content.Value).Prepend(head))
            blob.Open().CopyTo(to);
    }

    private static Blob Checked(Stream from, long at, long length, byte[] hash)
    {
        from.Position = at;
        Blob blob = Blob.Read(from, length);
        Require(blob.Hash.AsSpan().SequenceEqual(hash));
        return blob;
    }

    private static void Require(bool isIntact)
    {
        if (!isIntact)
            throw new InvalidDataException("it is damaged, or not whole");
    }

    private void WriteHead(BinaryWriter to)
    {
        to.Write(HasDiverged);
        Identity.Write(to);
        to.Write(Parts.Count);
        foreach ((PoolState.Part part, long length) in Parts)
        {
            to.Write(part.Name);
            to.Write(part.Progress);
            to.Write(part.IsModel);
            to.Write(length);
            to.Write(part.Content.Value.Hash);
        }
    }
}
