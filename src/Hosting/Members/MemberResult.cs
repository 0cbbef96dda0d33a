using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Trust;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Drawing;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>How a run has ended, as all its members have agreed.</summary>
/// <param name="Reason">Why it ended.</param>
/// <param name="Last">The last measurement, by the names of columns.</param>
/// <param name="Sites">The names of the members at the end.</param>
/// <param name="Lacking">The names of the members or nodes that were absent at the end, or excluded.</param>
internal sealed record MemberResult(
    StopReason Reason,
    IReadOnlyDictionary<string, double> Last,
    IReadOnlyList<string> Sites,
    IReadOnlyList<string> Lacking
)
{
    /// <summary>The model.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public double[] Model { get; init; } = [];

    /// <summary>The numbers of the nodes behind <see cref="Lacking"/>; empty in results of earlier releases.</summary>
    public IReadOnlyList<int> LackingNodes { get; init; } = [];

    public long[][]? Confusion { get; init; }

    /// <summary>The bytes that the members' sums took during the training, which are part of the column <c>bytes</c>.</summary>
    public long MeasuringBytes { get; init; }

    /// <summary>The seconds of training, without the time in which members outside a pool paused to wait for one.</summary>
    public double Seconds { get; init; }

    /// <summary>The privacy that each node has spent; empty without privacy, and in results of earlier releases.</summary>
    public IReadOnlyList<MemberPrivacy> Privacy { get; init; } = [];

    /// <summary>The names of the members or nodes whose data weigh less in the model, because they were slow.</summary>
    public IReadOnlyList<string> Underweighted { get; init; } = [];

    /// <inheritdoc cref="Outcome.Away"/>
    public string Away { get; init; } = "";

    /// <inheritdoc cref="Outcome.Absences"/>
    public IReadOnlyList<Interruption> Absences { get; init; } = [];

    /// <inheritdoc cref="Outcome.Lag"/>
    public Methods.Linear.CoordinateLag? Lag { get; init; }

    public byte[] ToBytes() => AgreedResult.Pack(this, new Tally { Vector = Model }.ToBytes());

    public static MemberResult Parse(byte[] bytes) =>
        AgreedResult.Unpack<MemberResult>(bytes, out ReadOnlySpan<byte> x) with
        {
            Model = Tally.Parse(x.ToArray()).Vector,
        };
}

/// <summary>The privacy that one node has spent. Its sampling rate and its noise stay at its member, since they tell the number of its rows.</summary>
internal sealed record MemberPrivacy(int Node, string Name, double Epsilon, double Releases, double RenyiBound)
{
    /// <summary>What a node of this member has spent by the last measurement.</summary>
    public static MemberPrivacy Of(Ledger ledger, int node, string name, Row last)
    {
        PrivacyAccount account = ledger.Account!;
        double releases = Math.Min(account.Settings.IsOfRows ? ledger.Releases(node) : last["rounds"], account.Limit(node));
        double epsilon = account.Settings.IsOfRows ? account.Epsilon(node, releases) : last["epsilon"];
        return new(node, name, epsilon, releases, account[node].RenyiBound(releases));
    }

    /// <summary>The privacy of a run. Its worst node may be one that was absent at the end.</summary>
    public static PrivacyFacts Facts(PrivacyAccount account, MemberResult result)
    {
        double epsilon = result.Last.GetValueOrDefault("epsilon", double.NaN);
        MemberPrivacy unknown = new(-1, "unknown", epsilon, double.NaN, double.NaN);
        MemberPrivacy worst = result.Privacy.FirstOrDefault(node => node.Epsilon >= epsilon) ?? unknown;
        PrivacySettings keys = account.Settings;
        return new(keys.Protects, Whole(worst), worst.RenyiBound, keys.Delta, keys.Clip, false, [.. result.Privacy.Select(Whole)]);

        NodePrivacy Whole(MemberPrivacy node) =>
            account.Opened.Contains(node.Node)
                ? new(node.Name, node.Epsilon, node.Releases, account[node.Node].SamplingRate, account[node.Node].Sigma)
                : new(node.Name, node.Epsilon, node.Releases, double.NaN, double.NaN);
    }
}
