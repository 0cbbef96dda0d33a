using System.Globalization;
using Gossip.Hosting.Node;
using Gossip.Runs.Config;
using Gossip.Wire;

namespace Gossip.Hosting.Launch;

/// <summary>A place in the cluster: a name, its nodes, and the lives of the process that holds it, one after another.</summary>
internal sealed class SupervisedProcess(string name, IReadOnlyList<int> nodes) : IDisposable
{
    private readonly ReservedPort _port = new();

    public string Name => name;

    public IReadOnlyList<int> Nodes => nodes;

    /// <summary>What others give as a seed, in all lives.</summary>
    public PeerAddress Address => new("127.0.0.1", _port.Number);

    /// <summary>The present or last life.</summary>
    public NodeProcess? Process { get; set; }

    /// <summary>Where it listens or last listened.</summary>
    public NodeReady? Ready { get; set; }

    /// <summary>Whether its end has been told.</summary>
    public bool IsMourned { get; set; }

    /// <summary>Lives in a row that ended soon after they began.</summary>
    public int ShortLives { get; set; }

    /// <summary>Lives begun.</summary>
    public int Lives { get; set; }

    /// <summary>The arguments of <c>gossip</c> for its next life.</summary>
    public IEnumerable<string> Arguments(string file, string? checkpoints, string? events, IReadOnlyList<PeerAddress> seeds) =>
    [
        "node", file, "--name", name, "--nodes", NodeList.Text(nodes), "--with-parent",
        .. checkpoints is null ? (string[])[] : ["--checkpoint", checkpoints],
        .. events is null ? (string[])[] : ["--events", Path.Combine(events, $"{name}-{Lives}.csv")],
        "--port", Port(_port.Number),
        .. seeds.Count == 0 ? (string[])[] : ["--seeds", string.Join(',', seeds)],
    ];

    public void Dispose()
    {
        Process?.Dispose();
        _port.Dispose();
    }

    private static string Port(int port) => port.ToString(CultureInfo.InvariantCulture);
}
