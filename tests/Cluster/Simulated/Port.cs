using System.Net.Sockets;
using System.Threading.Channels;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>A port in the simulated network, which has neither TLS nor relays. The real <see cref="Transport"/> runs on its connections.</summary>
internal sealed class Port : IPort, ILinks
{
    private readonly Machine _machine;
    private readonly TransportOptions _options;
    private readonly Channel<IIncoming> _calls = Channel.CreateUnbounded<IIncoming>();

    public Port(Machine machine, TransportOptions options)
    {
        (_machine, _options, Instance) = (machine, options, $"{machine.World.NextNumber()}");
        Address = options.Reach == Reach.Visitor ? new($"{Instance}.visitor", 1) : new(options.PublicHost ?? options.Host, options.Port);
        if (!World.Ports.TryAdd(Address, this))
            throw options.Unavailable(new((int)SocketError.AddressAlreadyInUse));
        machine.Ending += Dispose;
    }

    public event Action<WireException, string>? Refused
    {
        add { }
        remove { }
    }

    public PeerAddress Address { get; }

    public string Instance { get; }

    public bool IsSecured => false;

    public bool MayBeShutOff => false;

    public bool HasRelay => false;

    public string? RelayRefusal => null;

    public bool Blocking => false;

    private World World => _machine.World;

    public bool MayBeSite(string member) => true;

    public void Meet(IReadOnlyList<KnownMember> members) { }

    public void Hide() => throw new NotSupportedException();

    public Task<bool?> IsReachedBy(PeerAddress other) => throw new NotSupportedException();

    public Transport OpenLane() => new(this, _options);

    public ICluster Enter(HostOptions options, MemberRoles roles) => new Life(_machine, Address, roles) { Expels = options.Absence.Expels };

    public async Task<Probe> Look(PeerAddress at)
    {
        try
        {
            using Deadline deadline = new(Timeouts.MembershipConnection, _machine, default);
            Port other = await Call(at, deadline.Token);
            return new(PeerProbe.Same, new(other.Instance, at, Convert.ToHexStringLower(other._options.Experiment.Span), [at], []));
        }
        catch (Exception cause) when (cause is IOException or OperationCanceledException)
        {
            return new(cause is IOException ? PeerProbe.Refused : PeerProbe.NobodyThere);
        }
    }

    public async Task<Stream> DialAsync(PeerAddress to, CancellationToken stop)
    {
        Port other = await Call(to, stop);
        (Pipe here, Pipe there) = Pipe.Between(_machine, other._machine);
        other._machine.After(0, () => other._calls.Writer.TryWrite(new Incoming(Address, there)));
        return here;
    }

    public async Task<IIncoming> AcceptAsync(CancellationToken stop) => await _calls.Reader.ReadAsync(stop);

    public void Dispose() => World.Ports.TryRemove(new(Address, this));

    public ValueTask DisposeAsync()
    {
        Dispose();
        return default;
    }

    /// <summary>The port at an address, once its process answers. A closed port refuses at once, and a cut link is silent.</summary>
    private async Task<Port> Call(PeerAddress to, CancellationToken stop)
    {
        string host = World.NameAt(to);
        TimeSpan pause = TimeSpan.FromSeconds(2 * World.CableOf(_machine.Name, host).Delay);
        for (; ; pause = TimeSpan.FromSeconds(0.2))
        {
            await Task.Delay(pause, _machine, stop);
            if (!World.Connects(_machine.Name, host))
                continue;
            if (!World.Ports.TryGetValue(to, out Port? other))
                throw new IOException("connection refused", new SocketException((int)SocketError.ConnectionRefused));
            if (other._machine.IsRunning)
                return other;
        }
    }

    private sealed record Incoming(PeerAddress Caller, Stream Stream) : IIncoming
    {
        public string Remote => $"{Caller}";

        public Task<Stream> SecureAsync(CancellationToken stop) => Task.FromResult(Stream);

        public void Dispose() => Stream.Dispose();
    }
}
