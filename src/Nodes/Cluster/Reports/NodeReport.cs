using System.Text.Json.Serialization;
using Gossip.Nodes.Cluster.Node;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>Where a node stands.</summary>
/// <param name="Node">Its number.</param>
/// <param name="Time">The time that it has reached.</param>
/// <param name="Gradients">Gradients applied, in all lives.</param>
/// <param name="Exchanges">Exchanges applied at this end in this life.</param>
/// <param name="GradientSeconds">How long a gradient takes, smoothed.</param>
/// <param name="Resends">Messages that were sent again.</param>
/// <param name="Edges">Its edges to nodes with higher numbers.</param>
/// <param name="Rows">Its estimate x, or all its rows one after another, each of length d; behind them what its objective remembers.</param>
internal sealed record NodeReport(
    int Node, double Time, long Gradients, long Exchanges, double GradientSeconds, long Resends, EdgeReport[] Edges, double[] Rows)
{
    /// <summary>Units of time since its last event.</summary>
    public double Staleness { get; init; }

    /// <summary>The share of the time in which it has computed lately, from 0 to 1; null where that is not measured.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double? Busy { get; init; }

    /// <summary>Gradients that its checkpoint brought from earlier lives.</summary>
    public long EarlierGradients { get; init; }

    /// <summary>Of a server on a graph: the rounds that have ended.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Rounds { get; init; }

    /// <summary>Of a server on a graph: the updates of its own client in this life.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Updates { get; init; }

    /// <summary>
    /// Whether it has yet to agree with the other nodes on the model that goes on, so that its estimate may be an old one.
    /// </summary>
    internal bool IsStarting { get; init; }

    /// <summary>Of a node on a graph: the epoch that it is in, which may be behind that of its process.</summary>
    internal ulong Epoch { get; init; }

    /// <inheritdoc cref="LiveNode.TimeWithAll"/>
    internal double TimeWithAll { get; init; }

    /// <summary>The <see cref="Methods.Linear.AdaptiveStage.Excess"/> of its stage; null where it has none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal double? ExcessLoss { get; set; }

    /// <summary>Those of its gradients in this life that it took while some node was away.</summary>
    [JsonInclude]
    internal long GradientsInAbsences { get; set; }

    /// <summary>Those of its exchanges that it applied while some node was away.</summary>
    [JsonInclude]
    internal long ExchangesInAbsences { get; set; }
}
