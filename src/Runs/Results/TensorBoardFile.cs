using System.Buffers.Binary;
using System.Numerics;
using Gossip.Core;

namespace Gossip.Runs.Results;

/// <summary>
/// Scalars as an event file of TensorBoard: records of length, checksum, content, checksum (TFRecord), each content an <c>Event</c> of its protocol
/// buffers: wall_time 1, step 2, file_version 3, summary 5 with values 1 of tag 1 and simple_value 2. A row of metrics is one event. Its step counts
/// gradients (rounds of online learners and servers), its wall time is the run's own time in seconds since 1970, so that equal runs give
/// equal files.
/// </summary>
internal static class TensorBoardFile
{
    /// <summary>Writes the file; it is there as a whole or not at all.</summary>
    public static void Write(string path, MetricsTable metrics) => AtomicFile.WriteBytes(path, to =>
    {
        Record(to, Event(0, 0).Add(3, "brain.Event:2"));
        double[]? steps = metrics["gradients"] is { } gradients && gradients.Any(g => g > 0) ? gradients : metrics["round"] ?? metrics["rounds"];
        double[] times = metrics["time"] ?? metrics["round"]!;
        for (int row = 0; row < metrics.Rows; row++)
        {
            ProtobufMessage summary = new();
            foreach ((string name, double[] column) in metrics.Named)
                if (double.IsFinite(column[row])) summary.Add(1, new ProtobufMessage().Add(1, name).Add(2, (float)column[row]));
            Record(to, Event(times[row], (long)(steps?[row] ?? row)).Add(5, summary));
        }
    });

    /// <summary>CRC-32C, rotated and shifted so that checksums of checksums are no zeros, as TFRecord has it.</summary>
    internal static uint Masked(ReadOnlySpan<byte> bytes)
    {
        uint crc = uint.MaxValue;
        foreach (byte b in bytes) crc = BitOperations.Crc32C(crc, b);
        return BitOperations.RotateRight(~crc, 15) + 0xa282ead8;
    }

    private static void Record(Stream to, ProtobufMessage message)
    {
        byte[] content = message.ToArray(), length = new byte[8], checksum = new byte[4];
        BinaryPrimitives.WriteUInt64LittleEndian(length, (ulong)content.Length);
        foreach (byte[] part in (byte[][])[length, content])
        {
            to.Write(part);
            BinaryPrimitives.WriteUInt32LittleEndian(checksum, Masked(part));
            to.Write(checksum);
        }
    }

    private static ProtobufMessage Event(double time, long step) => new ProtobufMessage().Add(1, time).Add(2, step);
}
