using System.Buffers.Binary;
using System.Collections.Concurrent;

namespace Gossip.Nodes.Wire;

/// <summary>Takes the lines that others have made: secures each, reads its request, and hands it to that service.</summary>
internal sealed class Reception(MutualTls[] layers, Lines lines, TransportOptions options, Action<WireException, string> refused)
{
    /// <summary>Akka's first frame is never longer. Earlier releases begin with its length, where a request has its mark.</summary>
    private const int LongestFirstFrame = 1024;

    private readonly ConcurrentDictionary<string, Action<Line, string>> _services = [];
    private readonly List<Line> _strangers = [];

    /// <summary>Names who takes the lines of a service, with the request's argument. It welcomes a line and owns it, or throws.</summary>
    public void Serve(string service, Action<Line, string> take) => _services[service] = take;

    public void Withdraw(string service, Action<Line, string> take) => _services.TryRemove(new(service, take));

    /// <summary>Lets a line wait for its greeting. The oldest makes room for the newest, so members get through a crowd of silent strangers.</summary>
    public void Queue(Line line)
    {
        lock (_strangers)
        {
            _strangers.Add(line);
            if (_strangers.Count <= 2 * options.MaxGreetings)
                return;
            _strangers[0].Cut();
            _strangers.RemoveAt(0);
        }
    }

    /// <summary>Blocks as long as the service does.</summary>
    public void Greet(Line line)
    {
        try
        {
            string argument = Admit(line);
            if (!_services.TryGetValue(line.Service, out Action<Line, string>? take))
                throw new WireException(RefusalCause.Lost, "the process does not serve this now");
            take(line, argument);
        }
        catch (Exception cause) when (Line.IsFailure(cause))
        {
            if (cause is WireException why)
                Refuse(line, why);
            line.Dispose();
        }
        finally
        {
            Forget(line);
        }
    }

    /// <summary>Finds out who calls and what for, and returns the request's argument.</summary>
    private string Admit(Line line)
    {
        using CancellationTokenSource deadline = new(options.HandshakeDeadline);
        if (!line.IsSecured)
        {
            RequireTls(line, deadline.Token);
            line.Secure(layers, dials: false, deadline.Token);
        }
        byte[] mark = new byte[sizeof(int)];
        line.Stream.ReadExactlyAsync(mark, deadline.Token).AsTask().GetAwaiter().GetResult();
        string argument = "";
        if (BinaryPrimitives.ReadInt32LittleEndian(mark) is > 0 and <= LongestFirstFrame and var length)
            (line.Service, line.Peer, line.FirstFrame) = (Service.Membership, HiddenAddress.OfVisitor(), length);
        else if (line.Hear(GreetingType.Request, deadline.Token, mark).Split(' ') is [var service, var caller, var given])
            (line.Service, line.Peer, argument) = (service, Whereabouts.AddressOf(caller), given);
        else
            throw WireException.Format("a request that is invalid");
        lines.Add(line);
        Forget(line);
        return argument;
    }

    /// <summary>A caller without TLS is told so, or that its version differs.</summary>
    private void RequireTls(Line line, CancellationToken stop)
    {
        if (layers.Length == 0 || line.Via is not null || !line.BeginsPlainly(stop))
            return;
        line.Hear(GreetingType.Request, stop);
        throw layers[0].IsOfSecret
            ? new WireException(RefusalCause.Secret, "a cluster secret is set at one end only")
            : new WireException(RefusalCause.NotGossip, MutualTls.OneEndOnly);
    }

    private void Refuse(Line line, WireException why)
    {
        refused(why, line.Remote);
        using CancellationTokenSource deadline = new(options.HandshakeDeadline);
        if (!why.ByPeer)
            line.Refuse(why, deadline.Token);
    }

    private void Forget(Line line)
    {
        lock (_strangers)
            _strangers.Remove(line);
    }
}
