using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>
/// A report as numbered messages for a <see cref="Courier"/>. The rows of all nodes are cut into blocks, one for each message, so that
/// neither end needs a second copy of them. Message 0 has a line of JSON with all else before its block, and is often the only one.
/// </summary>
internal static class ReportMessages
{
    /// <summary>The numbers of the first block. They are few, since a repeated question sends them again.</summary>
    public const int FirstBlock = 1 << 15;

    /// <summary>The numbers of each further block.</summary>
    public const int Block = Courier.Window / sizeof(double);

    public static long Numbers(ProcessReport report) => report.Nodes.Sum(node => (long)node.Rows.Length);

    public static bool Has(ProcessReport report, long number) => StartOf(number) < Numbers(report);

    /// <summary>Writes a message, into <paramref name="spare"/> if that has its length.</summary>
    public static byte[] Write(ProcessReport report, long number, byte[] spare)
    {
        byte[] head = number == 0 ? [.. HeadOf(report).ToBytes(), (byte)'\n'] : [];
        int length = head.Length + BytesOf(report, number);
        byte[] message = spare.Length == length ? spare : new byte[length];
        using MemoryStream to = new(message);
        to.Write(head);
        foreach (Memory<double> piece in PiecesOf(report, number))
            to.Write(MemoryMarshal.AsBytes(piece.Span));
        return message;
    }

    /// <summary>Reads message 0, and leaves room for the further blocks; null for bytes that are no report.</summary>
    public static ProcessReport? ReadFirst(ReadOnlySpan<byte> message)
    {
        int end = message.IndexOf((byte)'\n') + 1;
        if (ReportWire.Parse(message[..end]) is not { Report: { } head, Lengths: { } lengths })
            return null;
        IEnumerable<double[]> rows = lengths.Select(length => LongVectors.New(Math.Clamp(length, 0, Array.MaxLength)));
        ProcessReport report = head with { Nodes = [.. head.Nodes.Zip(rows, (node, own) => node with { Rows = own })] };
        return TryFill(report, 0, message[end..]) ? report : null;
    }

    /// <summary>Copies a block into the rows of a report; false if it has the wrong length.</summary>
    public static bool TryFill(ProcessReport report, long number, ReadOnlySpan<byte> block)
    {
        if (block.Length != BytesOf(report, number))
            return false;
        foreach (Memory<double> piece in PiecesOf(report, number))
        {
            Span<byte> to = MemoryMarshal.AsBytes(piece.Span);
            block[..to.Length].CopyTo(to);
            block = block[to.Length..];
        }
        return true;
    }

    private static ReportWire HeadOf(ProcessReport report) =>
        new()
        {
            Report = report with { Nodes = [.. report.Nodes.Select(node => node with { Rows = [] })] },
            Lengths = [.. report.Nodes.Select(node => node.Rows.Length)],
        };

    private static long StartOf(long number) => number == 0 ? 0 : FirstBlock + (number - 1) * Block;

    private static int BytesOf(ProcessReport report, long number) => sizeof(double) * PiecesOf(report, number).Sum(piece => piece.Length);

    /// <summary>The part of each node's rows that lies in a block.</summary>
    private static IEnumerable<Memory<double>> PiecesOf(ProcessReport report, long number)
    {
        long before = 0;
        foreach (double[] rows in report.Nodes.Select(node => node.Rows))
        {
            int from = (int)Math.Clamp(StartOf(number) - before, 0, rows.Length);
            int to = (int)Math.Clamp(StartOf(number + 1) - before, from, rows.Length);
            yield return rows.AsMemory(from..to);
            before += rows.Length;
        }
    }
}
