using System.Buffers.Binary;

namespace Gossip.Wire;

/// <summary>
/// What travels on an edge beside its vector, 24 bytes for most exchanges. The epoch takes 8. Kind, from, to, the vector's length, era, sequence, time and
/// unit follow in LEB128, and then zeros up to a multiple of 8. Time and unit have their bytes reversed, so that round ones are short.
/// </summary>
/// <param name="Kind">What the message says.</param>
/// <param name="From">Node that sends.</param>
/// <param name="To">Node that receives.</param>
/// <param name="Epoch">Topology epoch the message belongs to.</param>
/// <param name="Era">How often the sender has begun anew; the sequence number counts in it. Elsewhere a number that the kind gives a meaning.</param>
/// <param name="Sequence">Number of the exchange on its edge.</param>
/// <param name="Time">Time of the event, in units of the method.</param>
/// <param name="Unit">Seconds in one unit of the method's time, as the sender has it.</param>
internal readonly record struct EdgeHeader(
    EdgeMessageKind Kind, int From, int To, ulong Epoch, ulong Era, long Sequence, double Time, double Unit)
{
    /// <summary>Most bytes of a header.</summary>
    internal const int MaxSize = 64;

    /// <summary>Of an exchange in real time: the seconds that the sender waited in the exchange before; NaN after a loss.</summary>
    internal double Lead => Time;

    /// <summary>Of a <see cref="EdgeMessageKind.Clock"/>: the ticks in a unit of time.</summary>
    internal double Rate { get => Time; init => Time = value; }

    /// <summary>At the start of an era: which of its means the message belongs to.</summary>
    internal long Mean { get => Sequence; init => Sequence = value; }

    /// <summary>Of a probe and its echo: how many more probes belong to this measurement.</summary>
    internal ulong ProbesToFollow { get => Epoch; init => Epoch = value; }

    /// <summary>Of a probe and its echo: when the probe was sent, in seconds of its sender's wall clock, to a microsecond.</summary>
    internal double SentAt { get => Sequence * 1e-6; init => Sequence = (long)(value * 1e6); }

    /// <summary>Of an exchange in real time: whether the message has been sent before.</summary>
    internal bool IsRepeated { get => Unit != 0; init => Unit = value ? 2 : 0; }

    /// <summary>The same header with a <see cref="Lead"/>, in 20 significant bits.</summary>
    internal EdgeHeader WithLead(double seconds) => this with { Time = Cut(seconds, 20) };

    /// <summary>How many bytes <see cref="Write"/> writes.</summary>
    internal int Size(int count) => Write(stackalloc byte[MaxSize], count);

    /// <summary>Writes it, and returns its size.</summary>
    internal int Write(Span<byte> bytes, int count)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, Epoch);
        int at = sizeof(ulong);
        foreach (ulong field in (ReadOnlySpan<ulong>)[(ulong)Kind, (uint)From, (uint)To, (uint)count, Era, (ulong)Sequence, Reversed(Time), Reversed(Unit)])
        {
            ulong rest = field;
            for (; rest > 127; rest >>= 7) bytes[at++] = (byte)(rest | 128);
            bytes[at++] = (byte)rest;
        }
        bytes[at..Frame.Padded(at)].Clear();
        return Frame.Padded(at);
    }

    /// <summary>Takes a header off the front of <paramref name="bytes"/>.</summary>
    /// <exception cref="WireException">It is cut off, the kind is unknown, or the count is too large.</exception>
    internal static EdgeHeader Read(scoped ref ReadOnlySpan<byte> bytes, out int count)
    {
        Span<ulong> fields = [0, 0, 0, 0, 0, 0, 0, 0];
        int at = sizeof(ulong), end = Math.Min(MaxSize, bytes.Length & ~7);
        foreach (ref ulong field in fields)
            for (int shift = 0; shift == 0 || bytes[at - 1] > 127; shift += 7)
                field |= at < end ? (bytes[at++] & 127UL) << shift : throw WireException.Format("a header without an end");
        if (fields[0] is < (ulong)EdgeMessageKind.Offer or > (ulong)EdgeMessageKind.Waiting) throw WireException.Format($"message kind {fields[0]}");
        count = fields[3] <= int.MaxValue ? (int)fields[3] : throw WireException.Format($"a count of {fields[3]} numbers");
        ulong epoch = BinaryPrimitives.ReadUInt64LittleEndian(bytes);
        bytes = bytes[Frame.Padded(at)..];
        return new((EdgeMessageKind)fields[0], (int)fields[1], (int)fields[2], epoch, fields[4], (long)fields[5], Reversed(fields[6]), Reversed(fields[7]));
    }

    private static double Cut(double number, int bits) => BitConverter.UInt64BitsToDouble(BitConverter.DoubleToUInt64Bits(number) & ulong.MaxValue << (52 - bits));

    private static ulong Reversed(double number) => BinaryPrimitives.ReverseEndianness(BitConverter.DoubleToUInt64Bits(number));

    private static double Reversed(ulong field) => BitConverter.UInt64BitsToDouble(BinaryPrimitives.ReverseEndianness(field));
}
