using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Methods.Messages;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// One end of a series of vectors, each sent as its compressed difference from the one before. A message begins with the hash of the message
/// before it, or with zero where a whole vector follows. So two ends with the same <see cref="Tag"/> have the same <see cref="Value"/>.
/// </summary>
internal sealed class CodedChannel(Compression compression, int d)
{
    private readonly double[] _r = new double[Padding.Of(d)], _o = new double[Padding.Of(d)], _coded = new double[1 + compression.Words(d)];
    private double[] _sent = [];

    /// <summary>The hash of the last message; 0 before the first.</summary>
    public ulong Tag { get; private set; }

    /// <summary>The header of the last message that was written.</summary>
    public EdgeHeader Header { get; private set; }

    /// <summary>The last vector as it arrives, length d.</summary>
    public ReadOnlySpan<double> Value => _r.AsSpan(0, d);

    public static ulong TagOf(ReadOnlySpan<double> message)
    {
        ulong hash = 1;
        foreach (ulong word in MemoryMarshal.Cast<double, ulong>(message)) hash = CounterStream.Mix(hash + word);
        return hash | 1;
    }

    /// <summary>The message for a vector of length d. One for the same local round is repeated byte for byte.</summary>
    public double[] Write(EdgeHeader header, ReadOnlySpan<double> vector)
    {
        bool isRepeated = Tag != 0 && (header.Epoch, header.Era, header.Sequence) == (Header.Epoch, Header.Era, Header.Sequence);
        Header = header;
        if (isRepeated) return _sent;
        vector.CopyTo(Tag == 0 ? _r : _o);
        if (Tag == 0) return Whole();
        _coded[0] = BitConverter.UInt64BitsToDouble(Tag);
        compression.Of(0, (long)Tag, d).Offer(_o, _r, MemoryMarshal.AsBytes(_coded.AsSpan(1)), _o);
        return Sent(_coded);
    }

    /// <summary>The last vector again, as a message that needs none before it.</summary>
    public double[] Whole() => Sent([0, .. Value]);

    /// <summary>Takes a message in; false where it follows one that has not come.</summary>
    public bool Read(ReadOnlySpan<double> message)
    {
        ulong tag = TagOf(message), before = BitConverter.DoubleToUInt64Bits(message[0]);
        if (before == 0 && message.Length == 1 + d) message[1..].CopyTo(_r);
        else if (before == Tag && message.Length == _coded.Length) compression.Of(0, (long)Tag, d).TakeOffer(MemoryMarshal.AsBytes(message[1..]), _r, _o);
        else return tag == Tag;
        Tag = tag;
        return true;
    }

    private double[] Sent(double[] message)
    {
        Tag = TagOf(message);
        return _sent = message;
    }
}
