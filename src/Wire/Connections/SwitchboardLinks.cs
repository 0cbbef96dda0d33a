using System.Threading.Channels;

namespace Gossip.Wire.Connections;

/// <summary>The lane's connections, as a service of a switchboard. It owns that switchboard.</summary>
internal sealed class SwitchboardLinks : ILinks
{
    private readonly Switchboard _board;
    private readonly Channel<IIncoming> _incoming;

    public SwitchboardLinks(Switchboard board, int mostWaiting)
    {
        (_board, _incoming) = (board, Channel.CreateBounded<IIncoming>(mostWaiting));
        board.Acceptor.Serve(Service.Lane, Take);
    }

    public PeerAddress Address => _board.Address;

    public bool Blocking => true;

    public IReadOnlyList<RelayedLink> Relayed => _board.Connections.Relayed;

    public Task<Stream> DialAsync(PeerAddress to, CancellationToken stop) => Task.FromResult(_board.Dial(to, Service.Lane, stop).Stream);

    public async Task<IIncoming> AcceptAsync(CancellationToken stop) => await _incoming.Reader.ReadAsync(stop).ConfigureAwait(false);

    public ValueTask DisposeAsync()
    {
        _board.Dispose();
        return ValueTask.CompletedTask;
    }

    private void Take(ServiceConnection connection, string argument)
    {
        connection.Welcome();
        if (!_incoming.Writer.TryWrite(new Incoming(connection)))
            connection.Dispose();
    }

    private sealed class Incoming(ServiceConnection connection) : IIncoming
    {
        public string Remote => connection.Remote;

        public PeerAddress Caller => connection.Peer;

        public Task<Stream> SecureAsync(CancellationToken stop) => Task.FromResult(connection.Stream);

        public void Dispose() => connection.Dispose();
    }
}
