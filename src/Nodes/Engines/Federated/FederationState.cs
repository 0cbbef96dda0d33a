using System.Runtime.InteropServices;
using System.Text;
using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Nodes.Engines.State;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>
/// The servers' states and what each client is at: when its update arrives, and the update itself. A client holds d numbers, what it
/// keeps from round to round (<see cref="LocalUpdate.MemoryLength"/>), and some 80 bytes.
/// </summary>
internal sealed class FederationState : IDisposable
{
    private readonly AlignedBuffer _slots;
    private readonly AlignedBuffer? _memory, _references;
    private readonly int _length, _stride, _kept;

    internal FederationState(ClientRouting around, int dimension, LocalUpdate? local = null, ReadOnlySpan<double> start = default, bool isCoded = false)
    {
        Around = around;
        int clients = around.Ears.Length;
        Servers = new ServerState[around.Clients.Length];
        for (int s = 0; s < Servers.Length; s++) Servers[s] = new(around.Clients[s].Length, dimension, start);
        _length = Padding.Of(dimension);
        _stride = _length % 512 == 0 ? _length + Padding.Lanes : _length;
        _slots = new AlignedBuffer((long)clients * _stride);
        _kept = local?.MemoryLength(_length) ?? 0;
        _memory = _kept > 0 ? new AlignedBuffer((long)clients * _kept) : null;
        (Arrival, LocalRounds, Base, IsLost) = (new double[clients], new long[clients], new long[clients], new bool[clients]);
        Control = new double[local?.Correction.HasControls == true ? _length : 0];
        Began = new double[clients];
        Batches = local?.Growth is { } growth ? new(growth, clients) : null;
        _references = isCoded ? new AlignedBuffer(2L * clients * _length) : null;
        for (int i = 0; isCoded && i < clients; i++) start.CopyTo(References(i));
        Array.Fill(Arrival, double.NaN);
    }

    /// <summary>The start of a federation, from the model <paramref name="start"/> of length d; zero where it is empty.</summary>
    public static FederationState Start(Federation federation, ReadOnlySpan<double> start = default)
    {
        FederatedMethod method = federation.Method;
        FederationState state = new(ClientRouting.Of(federation.Graph, federation.Clients), federation.Dimension, method.Local, start, federation.Compression is not null) { HasTerm = method.Term is not null, Attack = method.Distrust?.Attack, Protocol = method.Protocol?.Protocol.Start(method.Protocol) };
        foreach (ServerState server in state.Servers) server.For(method);
        return state;
    }

    /// <summary>The one server's, or that of node 0.</summary>
    public ServerState Server => Servers[0];

    /// <summary>The one server's, or those of the nodes.</summary>
    public IReadOnlyList<ServerState> States => Servers;

    /// <summary>Number of clients.</summary>
    public int Clients => Arrival.Length;

    /// <summary>Updates that have arrived, each counted once however many servers hear it.</summary>
    public long Updates => Servers.Length == 1 ? Server.AllUpdates : UpdatesEach.Sum();

    /// <summary>The same of each client.</summary>
    internal IEnumerable<long> UpdatesEach => Servers.Length == 1 ? Server.Updates : Servers.Select((s, i) => s.Updates[Around.PlaceOf(i)]);

    /// <summary>Updates that servers have taken in.</summary>
    public long Deliveries => Servers.Sum(s => s.AllUpdates);

    internal ServerState[] Servers { get; }

    internal ClientRouting Around { get; }

    /// <summary>All that happens up to and including this time has happened.</summary>
    public double Time { get; internal set; }

    /// <summary>Whether the first models have been handed out.</summary>
    internal bool IsOpen { get; set; }

    /// <summary>When each client's update arrives; NaN for one that waits for the server.</summary>
    internal double[] Arrival { get; }

    /// <summary>When each client received its model. It is saved only with a term, whose step follows that of the client.</summary>
    internal double[] Began { get; }

    /// <summary>How many local rounds each client has begun.</summary>
    internal long[] LocalRounds { get; }

    /// <summary>The round whose model each client started from.</summary>
    internal long[] Base { get; }

    /// <summary>Whether each client's update is going to be lost.</summary>
    internal bool[] IsLost { get; }

    /// <summary>Client i's place for the model that it starts from, and then for its difference; padded.</summary>
    public Span<double> Slot(int client) => _slots.Slice((long)client * _stride, _length);

    /// <summary>What client i keeps from one local round to the next; empty where that is nothing.</summary>
    internal Span<double> Memory(int client) => _memory is null ? [] : _memory.Slice((long)client * _kept, _kept);

    /// <summary>The last model that reached client i, and its last update that reached the server; empty where nothing is compressed.</summary>
    internal Span<double> References(int client) => _references is null ? [] : _references.Slice(2L * client * _length, 2 * _length);

    /// <summary>How large batches have grown; null where they do not grow.</summary>
    public GrowingBatches? Batches { get; }

    /// <summary>The method's protocol at work; null where it has none.</summary>
    public ProtocolRun? Protocol { get; private init; }

    /// <summary>The server's c of <see cref="Scaffold"/>, padded; empty for other methods.</summary>
    internal double[] Control { get; }

    /// <summary>Where c goes to client i, and the change of cᵢ comes back.</summary>
    internal Span<double> ControlMessage(int client) => new ControlVariates(Memory(client), Control.Length).Message;

    /// <summary>The local rounds that a client has finished, lost ones included.</summary>
    public long FinishedRounds(int client) => LocalRounds[client] - (double.IsNaN(Arrival[client]) ? 0 : 1);

    /// <summary>What a protected client has cost at all servers that hear it.</summary>
    public double Releases(int client) => Around.Ears[client].Sum(ear => Servers[ear.Server].Releases[ear.Place]);

    private bool HasTerm { get; init; }

    private Methods.Trust.Attack? Attack { get; init; }

    /// <summary>The servers whose models count.</summary>
    private ServerState[] Honest => field ??= Servers.Length == 1 ? Servers : [.. Servers.Where((_, node) => Attack?.Has(node) != true)];

    /// <summary>The mean of the servers' models, length d.</summary>
    public double[] MeanModel()
    {
        double[] mean = new double[Server.Dimension];
        foreach (ServerState server in Honest)
            for (int k = 0; k < mean.Length; k++) mean[k] += server.Model[k] / Honest.Length;
        return mean;
    }

    /// <summary>The mean over the servers of the means of their models over the rounds that count for it, length d; null before the first of these.</summary>
    public double[]? MeanOverRounds()
    {
        double[] mean = new double[Server.Dimension];
        foreach (ServerState server in Honest)
        {
            if (server.MeanModel() is not { } own) return null;
            for (int k = 0; k < mean.Length; k++) mean[k] += own[k] / Honest.Length;
        }
        return mean;
    }

    /// <summary>SHA-256 over the servers' models: equal for equal runs, on every runtime and machine.</summary>
    public string Digest()
    {
        using StateDigest digest = new();
        foreach (ServerState server in Servers) digest.Add(server.Model[..server.Dimension]);
        return digest.ToString();
    }

    /// <summary>Takes the one server's state over as a process of a run in real time reports it, as of a time.</summary>
    public void Take(ReadOnlySpan<double> book, double time)
    {
        ReadServer(Server, book);
        (Time, IsOpen) = (time, true);
    }

    /// <summary>Writes all of it, little-endian.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(Time);
        to.Write(IsOpen);
        foreach (ServerState server in Servers) server.Save(to);
        to.Write(MemoryMarshal.AsBytes<double>(Control));
        to.Write(MemoryMarshal.AsBytes<double>(Arrival));
        to.Write(MemoryMarshal.AsBytes<long>(LocalRounds));
        to.Write(MemoryMarshal.AsBytes<long>(Base));
        to.Write(MemoryMarshal.AsBytes<bool>(IsLost));
        for (int i = 0; i < Clients; i++)
        {
            if (NeedsSlot(i)) to.Write(MemoryMarshal.AsBytes(Slot(i)));
            to.Write(MemoryMarshal.AsBytes(Memory(i)));
            to.Write(MemoryMarshal.AsBytes(References(i)));
        }
        Batches?.Save(to);
        Protocol?.Save(to);
        if (HasTerm) to.Write(MemoryMarshal.AsBytes<double>(Began));
        Server.Latest?.Save(to);
    }

    /// <summary>Reads what <see cref="Save"/> of a state of the same shape wrote.</summary>
    public void Load(BinaryReader from)
    {
        (Time, IsOpen) = (from.ReadDouble(), from.ReadBoolean());
        foreach (ServerState server in Servers) server.Load(from);
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Control.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Arrival.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(LocalRounds.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Base.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(IsLost.AsSpan()));
        for (int i = 0; i < Clients; i++)
        {
            if (NeedsSlot(i)) from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Slot(i)));
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Memory(i)));
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(References(i)));
        }
        Batches?.Load(from);
        Protocol?.Load(from);
        if (HasTerm) from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Began.AsSpan()));
        Server.Latest?.Load(from);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (ServerState server in Servers) server.Dispose();
        _slots.Dispose();
        _memory?.Dispose();
        _references?.Dispose();
    }

    /// <summary>Liars also look at the updates that have been delivered.</summary>
    private bool NeedsSlot(int client) => Attack is not null || !double.IsNaN(Arrival[client]) && !IsLost[client];

    /// <summary>Reads the server's state alone out of a book.</summary>
    internal static void ReadServer(ServerState state, ReadOnlySpan<double> from)
    {
        using BinaryReader bytes = new(new MemoryStream(MemoryMarshal.AsBytes(from).ToArray()), Encoding.UTF8);
        state.Load(bytes);
    }
}
