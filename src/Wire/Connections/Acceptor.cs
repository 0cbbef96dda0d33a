using System.Collections.Concurrent;

namespace Gossip.Wire.Connections;

/// <summary>Takes the connections that others have made: secures each, reads its request, and hands it to that service.</summary>
internal sealed class Acceptor(
    MutualTls[] layers,
    ConnectionTable connections,
    TransportOptions options,
    Action<WireException, string> refused
)
{
    private readonly ConcurrentDictionary<string, Action<ServiceConnection, string>> _services = [];
    private readonly List<ServiceConnection> _strangers = [];

    /// <summary>Names who takes the connections of a service, with the request's argument. It welcomes a connection and owns it, or throws.</summary>
    public void Serve(string service, Action<ServiceConnection, string> take) => _services[service] = take;

    public void Withdraw(string service, Action<ServiceConnection, string> take) => _services.TryRemove(new(service, take));

    /// <summary>Lets a connection wait for its greeting. The oldest makes room for the newest, so members get through a crowd of silent strangers.</summary>
    public void Queue(ServiceConnection connection)
    {
        lock (_strangers)
        {
            _strangers.Add(connection);
            if (_strangers.Count <= 2 * options.MaxGreetings)
                return;
            _strangers[0].Cut();
            _strangers.RemoveAt(0);
        }
    }

    /// <summary>Blocks as long as the service does.</summary>
    public void Greet(ServiceConnection connection)
    {
        try
        {
            string argument = Admit(connection);
            if (!_services.TryGetValue(connection.Service, out Action<ServiceConnection, string>? take))
                throw new WireException(RefusalCause.Lost, "the process does not serve this now");
            take(connection, argument);
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause))
        {
            if (cause is WireException why)
                Refuse(connection, why);
            connection.Dispose();
        }
        finally
        {
            Forget(connection);
        }
    }

    /// <summary>Finds out who calls and what for, and returns the request's argument.</summary>
    private string Admit(ServiceConnection connection)
    {
        using CancellationTokenSource deadline = new(options.HandshakeDeadline);
        if (!connection.IsSecured)
        {
            RequireTls(connection, deadline.Token);
            connection.Secure(layers, dials: false, deadline.Token);
        }
        if (connection.Hear(GreetingType.Request, deadline.Token).Split(' ') is not [var service, var caller, var argument])
            throw WireException.Format("a request that is invalid");
        if (connection.IsOfOtherUser)
            throw new WireException(RefusalCause.User, $"its port {Core.LocalCaller.Rule}, unless both ends have a secret");
        (connection.Service, connection.Peer) = (service, PeerInfo.AddressOf(caller));
        connections.Add(connection);
        Forget(connection);
        return argument;
    }

    /// <summary>A caller without TLS is told so, or that its version differs.</summary>
    private void RequireTls(ServiceConnection connection, CancellationToken stop)
    {
        if (layers.Length == 0 || connection.Via is not null || !connection.BeginsPlainly(stop))
            return;
        connection.Hear(GreetingType.Request, stop);
        throw layers[0].IsOfSecret
            ? new WireException(RefusalCause.Secret, "a cluster secret is set at one end only")
            : new WireException(RefusalCause.NotGossip, MutualTls.OneEndOnly);
    }

    private void Refuse(ServiceConnection connection, WireException why)
    {
        refused(why, connection.Remote);
        using CancellationTokenSource deadline = new(options.HandshakeDeadline);
        if (!why.ByPeer)
            connection.Refuse(why, deadline.Token);
    }

    private void Forget(ServiceConnection connection)
    {
        lock (_strangers)
            _strangers.Remove(connection);
    }
}
