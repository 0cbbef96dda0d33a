using System.Buffers.Binary;
using Akka.Actor;
using Akka.Remote.Transport;
using Google.Protobuf;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>Akka's frames on one connection, each behind its length. Reading and writing have their own threads, so a busy pool delays no heartbeat.</summary>
#pragma warning disable CA1001 // The queue has no handle, and Akka never disposes of an association.
internal sealed class AkkaAssociation : AssociationHandle
#pragma warning restore CA1001
{
    public const int LongestFrame = 128_000;

    private const int MostWaiting = 256;

    /// <summary>A blocking collection would spin before it sleeps, which costs a resting process a sixth of its time.</summary>
    private readonly Queue<ByteString> _waiting = new();
    private readonly ServiceConnection _connection;
    private bool _hasEnded;

    public AkkaAssociation(Address local, Address remote, ServiceConnection connection, Action<string> notice, CancellationToken ended)
        : base(local, remote)
    {
        _connection = connection;
        Background.Start("sending to a member", Send, notice);
        Background.Start("receiving from a member", () => Receive(ended), notice);
    }

    /// <summary>Never blocks. After false, Akka tries again later.</summary>
    public override bool Write(ByteString payload)
    {
        lock (_waiting)
        {
            if (_hasEnded || _waiting.Count >= MostWaiting)
                return false;
            _waiting.Enqueue(payload);
            Monitor.Pulse(_waiting);
            return true;
        }
    }

    /// <summary>What waits is still sent.</summary>
    [Obsolete("As in the base class.")]
    public override void Disassociate() => EndWriting();

    private void EndWriting()
    {
        lock (_waiting)
        {
            _hasEnded = true;
            Monitor.Pulse(_waiting);
        }
    }

    /// <summary>Waits for the next payload; null once all are sent.</summary>
    private ByteString? Next()
    {
        lock (_waiting)
        {
            while (_waiting.Count == 0 && !_hasEnded)
                Monitor.Wait(_waiting);
            return _waiting.TryDequeue(out ByteString? payload) ? payload : null;
        }
    }

    private void Send()
    {
        try
        {
            while (Next() is { } payload)
            {
                byte[] frame = new byte[sizeof(int) + payload.Length];
                BinaryPrimitives.WriteInt32LittleEndian(frame, payload.Length);
                payload.CopyTo(frame, sizeof(int));
                _connection.Stream.Write(frame);
                _connection.Stream.Flush();
            }
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause)) { }
        _connection.Cut();
    }

    private void Receive(CancellationToken ended)
    {
        using CancellationTokenRegistration ending = ended.Register(_connection.Cut);
        try
        {
            ReadHandlerSource.Task.Wait(ended);
            for (int length = ReadLength(); length is >= 0 and <= LongestFrame; length = ReadLength())
            {
                byte[] frame = new byte[length];
                _connection.Stream.ReadExactly(frame);
                if (_connection.IsOfRelay && NodeLine.IsIn(frame))
                    continue;
                ReadHandlerSource.Task.Result.Notify(new InboundPayload(UnsafeByteOperations.UnsafeWrap(frame)));
            }
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause)) { }
        EndWriting();
        _connection.Dispose();
        if (ReadHandlerSource.Task.IsCompletedSuccessfully)
            ReadHandlerSource.Task.Result.Notify(new Disassociated(DisassociateInfo.Unknown));
    }

    private int ReadLength()
    {
        Span<byte> length = stackalloc byte[sizeof(int)];
        _connection.Stream.ReadExactly(length);
        return BinaryPrimitives.ReadInt32LittleEndian(length);
    }
}
