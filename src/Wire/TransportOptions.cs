using System.Net.Sockets;
using Gossip.Core;

namespace Gossip.Wire;

/// <summary>Who this process is, whom it trusts, and how much it takes.</summary>
internal sealed record TransportOptions
{
    internal const int UsualMaxVector = 1 << 24;
    internal const long UsualMaxQueuedBytes = 64 << 20;

    /// <summary>Address or name to listen on.</summary>
    public string Host { get; init; } = "127.0.0.1";

    /// <summary>Hears of work in the background that has failed.</summary>
    internal Action<string> Notice { get; init; } = Console.Error.WriteLine;

    /// <summary>Port to listen on; 0 takes any free one.</summary>
    public int Port { get; init; }

    /// <summary>Name or address that peers use, where it is another than <see cref="Host"/>.</summary>
    public string? PublicHost { get; init; }

    /// <summary>Name of this process, unique in the cluster; 1 to 200 characters.</summary>
    public required string Identity { get; init; }

    /// <summary>Nodes that this process owns; two live processes must not own the same one.</summary>
    public IReadOnlyList<int> Nodes { get; init; } = [];

    /// <summary>Which life of this identity: a later start has a higher number.</summary>
    public ulong Incarnation { get; init; }

    /// <summary>Digest of the experiment, 32 bytes; peers with another are refused.</summary>
    public ReadOnlyMemory<byte> Experiment { get; init; } = new byte[32];

    /// <summary>Secret of the cluster: both ends show in TLS that they have a key that follows from it. It is never sent.</summary>
    public string? Secret { get; init; }

    /// <summary>Another secret that the other end may show, while the cluster changes its secret.</summary>
    internal string? SecondSecret { get; init; }

    /// <summary>Mutual TLS with this certificate; peers need one of the same authority.</summary>
    public ClusterCertificate? Certificate { get; init; }

    /// <summary>Lets a process without certificate and secret listen beyond loopback.</summary>
    public bool Insecure { get; init; }

    /// <summary>
    /// Sends vectors as 32-bit floats: half the bytes, each entry rounded by at most 2^-24 of itself. Both ends of an exchange must apply
    /// the same numbers, so what is also applied at home goes through <c>SinglePrecision.Round</c> first.
    /// </summary>
    public bool Float32 { get; init; }

    /// <summary>Longest vector taken, in numbers; set it to the dimension of the experiment.</summary>
    public int MaxVector { get; init; } = UsualMaxVector;

    /// <summary>Most bytes of a control message.</summary>
    public int MaxControlBytes { get; init; } = 64 << 10;

    /// <summary>Most messages that wait for one peer.</summary>
    public int MaxQueuedMessages { get; init; } = 4096;

    /// <summary>Most bytes that wait for one peer; a single vector that is longer still passes when no other waits.</summary>
    public long MaxQueuedBytes { get; init; } = UsualMaxQueuedBytes;

    /// <summary>Most peers known at one time.</summary>
    public int MaxPeers { get; init; } = 1024;

    /// <summary>Most connections that are being greeted at one time; others are closed at once.</summary>
    public int MaxGreetings { get; init; } = 64;

    /// <summary>Time for a connection to be made and both ends to know each other.</summary>
    public TimeSpan HandshakeDeadline { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Longest time without sending anything.</summary>
    public TimeSpan Heartbeat { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>A connection on which nothing arrives for so long is closed.</summary>
    public TimeSpan SilenceLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A connection that takes nothing for so long is closed.</summary>
    public TimeSpan StallLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Longest pause between two attempts to reach a peer; the first is 20 ms and each is twice the one before, less some jitter.</summary>
    public TimeSpan MaxBackOff { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The clock of all deadlines.</summary>
    internal WireClock Clock { get; init; } = new();

    internal Reach Reach { get; init; }

    /// <summary>The processes through which one without a port calls others, before it knows the members.</summary>
    internal IReadOnlyList<PeerAddress> Relays { get; init; } = [];

    /// <summary>Whether the process has no data, and is there only to relay.</summary>
    internal bool OnlyRelays { get; init; }

    /// <summary>The names that the study's graph gives its sites; empty where it gives none.</summary>
    internal IReadOnlyList<string> SiteNames { get; init; } = [];

    /// <summary>Most members without a port whose lines are held.</summary>
    internal int MostHeld { get; init; } = 256;

    /// <summary>Most connections that are relayed at one time. A pair of members needs two.</summary>
    internal int MostSplices { get; init; } = 1024;

    /// <summary>Whether <see cref="Port"/> was given as <c>--port</c>, for messages.</summary>
    internal bool IsPortOption { get; init; }

    /// <summary>The mistake of a port that cannot be listened on.</summary>
    internal InputException Unavailable(SocketException cause)
    {
        if (IsPortOption) return InputException.At($"--port {Port}", $"a port that is not available at {Host} ({cause.Message})", "a free port, or 0 for any");
        string found = cause.SocketErrorCode switch
        {
            SocketError.AddressAlreadyInUse => "a port in use by another process",
            SocketError.AccessDenied => "a port that this user may not open",
            SocketError.AddressNotAvailable => "an address of another machine",
            _ => cause.Message,
        };
        return InputException.At($"{new PeerAddress(Host, Port)}", found, "an address and a free port to listen on");
    }

    internal void Check()
    {
        if (Identity.Length is 0 or > 200) throw InputException.At("identity", $"{Identity.Length} characters", "1 to 200");
        if (Port is < 0 or > 65535) throw InputException.At("port", $"{Port}", "0 to 65535");
        if (Nodes.Count > HandshakePayload.MaxNodes) throw InputException.At("nodes", $"{Nodes.Count}", $"at most {HandshakePayload.MaxNodes} in one process");
        if (Experiment.Length != HandshakePayload.DigestSize) throw new ArgumentException($"a digest of {HandshakePayload.DigestSize} bytes is needed");
        if (MaxVector < 0 || MaxControlBytes is < 0 or > 64 << 10 || MaxQueuedMessages < 1 || MaxQueuedBytes < 1) throw new ArgumentException("a limit is out of range");
    }
}
