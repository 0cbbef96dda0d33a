using System.Buffers;

namespace Gossip.Wire.Connections;

/// <summary>
/// Lies under TLS, on a stream that blocks. What is written waits for a flush, so that many records take one call of the system, or fill
/// the records of an outer TLS. One thread may read while another writes.
/// </summary>
internal sealed class CoalescingStream(Stream inner) : LaneStream
{
    private const int MostWaiting = 128 << 10;

    private readonly ArrayBufferWriter<byte> _waiting = new();

    /// <summary>TLS asks for no bytes before each record, to wait without a buffer. A thread that blocks gains nothing by that.</summary>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        buffer.IsEmpty ? ValueTask.FromResult(0) : inner.ReadAsync(buffer, cancellationToken);

    public override int Read(Span<byte> buffer) => buffer.IsEmpty ? 0 : inner.Read(buffer);

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        Write(buffer.Span);
        return ValueTask.CompletedTask;
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        if (_waiting.WrittenCount + buffer.Length > MostWaiting)
            Flush();
        _waiting.Write(buffer);
    }

    public override Task FlushAsync(CancellationToken cancellationToken)
    {
        Send(cancellationToken);
        return Task.CompletedTask;
    }

    public override void Flush() => Send(default);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            inner.Dispose();
        base.Dispose(disposing);
    }

    private void Send(CancellationToken stop)
    {
        if (_waiting.WrittenCount == 0)
            return;
        inner.WriteAsync(_waiting.WrittenMemory, stop).AsTask().GetAwaiter().GetResult();
        inner.Flush();
        _waiting.ResetWrittenCount();
    }
}
