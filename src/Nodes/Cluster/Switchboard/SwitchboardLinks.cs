using System.Threading.Channels;

namespace Gossip.Nodes.Wire;

/// <summary>The lane's connections, as a service of a switchboard. It owns that switchboard.</summary>
internal sealed class SwitchboardLinks : ILinks
{
    private readonly Switchboard _board;
    private readonly Channel<IIncoming> _incoming;

    public SwitchboardLinks(Switchboard board, int mostWaiting)
    {
        (_board, _incoming) = (board, Channel.CreateBounded<IIncoming>(mostWaiting));
        board.Reception.Serve(Service.Lane, Take);
    }

    public PeerAddress Address => _board.Address;

    public bool Blocking => true;

    public IReadOnlyList<RelayedLink> Relayed => _board.Lines.Relayed;

    public Task<Stream> DialAsync(PeerAddress to, CancellationToken stop) => Task.FromResult(_board.Dial(to, Service.Lane, stop).Stream);

    public async Task<IIncoming> AcceptAsync(CancellationToken stop) => await _incoming.Reader.ReadAsync(stop).ConfigureAwait(false);

    public ValueTask DisposeAsync()
    {
        _board.Dispose();
        return ValueTask.CompletedTask;
    }

    private void Take(Line line, string argument)
    {
        line.Welcome();
        if (!_incoming.Writer.TryWrite(new Incoming(line)))
            line.Dispose();
    }

    private sealed class Incoming(Line line) : IIncoming
    {
        public string Remote => line.Remote;

        public PeerAddress Caller => line.Peer;

        public Task<Stream> SecureAsync(CancellationToken stop) => Task.FromResult(line.Stream);

        public void Dispose() => line.Dispose();
    }
}
