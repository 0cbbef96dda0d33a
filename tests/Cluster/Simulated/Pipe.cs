using System.Threading.Channels;
using Gossip.Wire;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>One end of a simulated TCP connection. Bytes keep their order, and those that meet a cut link arrive when it has healed.</summary>
internal sealed class Pipe : LaneStream
{
    private const double RetrySeconds = 0.2;

    private readonly Machine _machine;
    private readonly Channel<byte[]> _arrived = Channel.CreateUnbounded<byte[]>();
    private readonly Queue<byte[]> _underWay = new();
    private Pipe _other = null!;
    private ReadOnlyMemory<byte> _unread;
    private double _freeAt;
    private bool _isClosed;

    private Pipe(Machine machine)
    {
        _machine = machine;
        machine.Ending += SendEnd;
    }

    private World World => _machine.World;

    private Random Jitter => field ??= World.RandomFor($"from {_machine.Name} to {_other._machine.Name}");

    public static (Pipe, Pipe) Between(Machine one, Machine other)
    {
        (Pipe here, Pipe there) = (new(one), new(other));
        (here._other, there._other) = (there, here);
        return (here, there);
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_unread.IsEmpty && await _arrived.Reader.WaitToReadAsync(cancellationToken))
            _unread = await _arrived.Reader.ReadAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isClosed, this);
        int count = Math.Min(buffer.Length, _unread.Length);
        _unread[..count].CopyTo(buffer);
        _unread = _unread[count..];
        return count;
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        if (!buffer.IsEmpty)
            Send(buffer.ToArray());
        return default;
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override void Flush() { }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        SendEnd();
        _arrived.Writer.TryComplete();
        base.Dispose(disposing);
    }

    /// <summary>No bytes stand for the end of the stream.</summary>
    private void SendEnd()
    {
        if (!_isClosed)
            Send([]);
        _isClosed = true;
        _machine.Ending -= SendEnd;
    }

    private void Send(byte[] bytes)
    {
        Cable cable = World.CableOf(_machine.Name, _other._machine.Name);
        _freeAt = Math.Max(World.Now, _freeAt) + cable.Busy + bytes.Length / (sizeof(double) * cable.Bandwidth);
        _underWay.Enqueue(bytes);
        _other._machine.After(_freeAt - World.Now + cable.Delay * (1 + cable.Jitter * Jitter.NextDouble()), Deliver);
    }

    private void Deliver()
    {
        if (!World.Connects(_machine.Name, _other._machine.Name))
            _other._machine.After(RetrySeconds, Deliver);
        else if (_underWay.Dequeue() is { Length: > 0 } bytes)
            _other._arrived.Writer.TryWrite(bytes);
        else
            _other._arrived.Writer.TryComplete();
    }
}
