using System.Text.Json.Serialization;

namespace Gossip.Dashboard.Views;

/// <summary>Where a run stands now.</summary>
internal sealed record RunStatus
{
    /// <summary>Before anything is known.</summary>
    public static readonly RunStatus Nothing = new() { Title = "gossip", State = "waiting", Words = "no data yet" };

    /// <summary>The experiment's name.</summary>
    public required string Title { get; init; }

    /// <summary>What runs, in a line.</summary>
    public string Subtitle { get; init; } = "";

    /// <summary>running, paused, waiting, stopping, left, lost, or a state of <see cref="Gossip.Nodes.Cluster.Reports.RunEnd"/>.</summary>
    public required string State { get; init; }

    /// <summary>The same for people.</summary>
    public string Words { get; init; } = "";

    /// <summary>Whether it can be paused, resumed and stopped.</summary>
    public bool TakesOrders { get; init; }

    /// <summary>Whether its rates can be changed.</summary>
    public bool TakesRates { get; init; }

    /// <summary>The rates in force, in a word, where they are not the experiment's own.</summary>
    public string Rates { get; init; } = "";

    /// <summary>Whether the page links to a report.</summary>
    public bool HasReport => Report is not null;

    /// <summary>The file of that report.</summary>
    internal string? Report { get; init; }

    /// <summary>The figures above everything.</summary>
    public IReadOnlyList<Tile> Tiles { get; init; } = [];

    /// <summary>The nodes.</summary>
    public IReadOnlyList<NodeLine> Nodes { get; init; } = [];

    /// <summary>What a node's error is.</summary>
    public string ErrorName { get; init; } = "error";

    /// <summary>The least and the largest error of a node, for people.</summary>
    public IReadOnlyList<string> ErrorRange { get; init; } = [];

    /// <summary>The edges.</summary>
    public IReadOnlyList<EdgeLine> Edges { get; init; } = [];

    /// <summary>Whether the process of the page ends, so that this state is the last.</summary>
    [JsonInclude]
    internal bool IsLast { get; set; }

    /// <summary>The seconds of a cluster's run so far.</summary>
    [JsonInclude]
    internal double? Seconds { get; set; }

    /// <summary>Null outside a pool.</summary>
    [JsonInclude]
    internal PoolLines? Pool { get; set; }

    /// <summary>When nodes were away or moved.</summary>
    [JsonInclude]
    internal IReadOnlyList<Band> Absences { get; set; } = [];

    /// <summary>The training loops, where the run is one of peers.</summary>
    public IReadOnlyList<PeerLine> Peers { get; init; } = [];

    /// <summary>The processes.</summary>
    public IReadOnlyList<ProcessLine> Processes { get; init; } = [];

    /// <summary>The same without a sign of absent nodes.</summary>
    internal RunStatus WithAllNodes() =>
        this with
        {
            Tiles = [.. Tiles.Select(tile => tile.Name == "nodes" ? new(tile.Name, $"{Nodes.Count}") : tile)],
            Nodes = [.. Nodes.Select(node => node.IsThere ? node : node with { IsThere = true, Shade = "plain" })],
            Edges = [.. Edges.Select(edge => edge.State == "gone" ? edge with { State = "planned" } : edge)],
        };
}
