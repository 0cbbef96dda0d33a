using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>The means that the members may take at the start of an era. Messages carry these numbers.</summary>
internal enum EraMean
{
    /// <summary>Who has rows, and from which era.</summary>
    Census,

    /// <summary>The estimates that go on, and those of a second point.</summary>
    Present,
    Saved,

    /// <summary>The gradients at these two points.</summary>
    PresentGradient,
    SavedGradient,

    /// <summary>The steepest secant of a stage.</summary>
    Secant,

    /// <summary>Which of the two points is better.</summary>
    Vote,

    /// <summary>All rows, for the nodes that return.</summary>
    Rows,

    Shares,

    /// <summary>The share that is kept for node 0. Those of the other nodes follow.</summary>
    KeptShare,
}

/// <summary>One node's part in the means of an era's start, which follow a spanning tree of the members.</summary>
internal sealed class EraMeans
{
    private readonly SortedDictionary<EraMean, TreeMean> _means = [];
    private readonly Func<EraMean, TreeMean> _make;
    private readonly int _count;
    private RoundTrip _patience;
    private double _repeatAt;
    private int _progress;

    /// <param name="node">The node.</param>
    /// <param name="epoch">The members, and the graph between them.</param>
    /// <param name="header">The header of the node's messages in this era, with the time that it has reached.</param>
    /// <param name="post">Takes the messages.</param>
    /// <param name="firstRoundTrip">The seconds that a round trip is taken to last.</param>
    public EraMeans(int node, MembershipView epoch, EdgeHeader header, IMessageSender post, double firstRoundTrip)
    {
        int place = epoch.Members.IndexOf(node);
        int? parent = place == MemberTree.Root ? null : epoch.Members[epoch.Tree.ParentOf(place)];
        int[] children = [.. epoch.Tree.ChildrenOf(place).Select(child => epoch.Members[child])];
        _make = number => new(parent, children, (kind, to, message) => Send(number, kind, to, message), post);
        _count = (int)EraMean.KeptShare + epoch.Incarnations.Length;
        _patience = new(firstRoundTrip, Link.LeastDeadline);
        Time = header.Time;

        void Send(EraMean number, EdgeMessageKind kind, int to, double[] message) =>
            post.Send(header with { Kind = kind, To = to, Mean = (long)number, Time = Time }, message);
    }

    /// <summary>The latest time that the node has heard of. Every message carries it, so it is the same at all nodes once a mean is known.</summary>
    public double Time { get; private set; }

    /// <summary>A node whose message is missing; null for none.</summary>
    public int? Awaited => _means.Values.Select(mean => mean.Awaited).FirstOrDefault(node => node is not null);

    public TreeMean this[EraMean number] => _means.TryGetValue(number, out TreeMean? mean) ? mean : _means[number] = _make(number);

    /// <summary>Takes a subtotal or a total of this era.</summary>
    public void Receive(in EdgeHeader header, ReadOnlySpan<double> message)
    {
        if (header.Mean < 0 || header.Mean >= _count || !double.IsFinite(header.Time))
            return;
        Time = Math.Max(Time, header.Time);
        this[(EraMean)header.Mean].Receive(header.Kind, header.From, message);
    }

    /// <summary>Repeats what has had no answer for too long, and returns whether that was due. <paramref name="now"/> is in seconds.</summary>
    public bool Resend(double now)
    {
        int progress = _means.Values.Count(mean => mean.HasOwn) + _means.Values.Count(mean => mean.IsKnown);
        if (progress > _progress)
        {
            _patience.Answered();
            (_progress, _repeatAt) = (progress, now + _patience.Deadline);
        }
        else if (now >= _repeatAt)
        {
            _patience.Missed();
            _repeatAt = now + _patience.Deadline;
            foreach (TreeMean mean in _means.Values)
                mean.Repeat();
            return true;
        }
        return false;
    }

    /// <summary>Asks for all subtotals that are missing, since they may have come before the node's era began.</summary>
    public void AskChildren()
    {
        foreach (TreeMean mean in _means.Values)
            mean.AskChildren();
    }

    /// <inheritdoc cref="TreeMean.Release"/>
    public void Release()
    {
        foreach (TreeMean mean in _means.Values)
            mean.Release();
    }
}

/// <summary>A way to start an era (docs/adr/cluster.md).</summary>
internal interface IEraStart
{
    /// <summary>Goes on with the means that are known by now, and returns whether the members have agreed.</summary>
    bool Advance();

    /// <summary>Puts the agreed rows in place.</summary>
    AgreedStart Finish();
}

/// <summary>What a node takes from the start of an era, beside its rows.</summary>
/// <param name="Message">A vector near the messages of all members, and the same at all; empty for none.</param>
/// <param name="Kept">The shares of the nodes that are away.</param>
internal sealed record AgreedStart(double[] Message, IReadOnlyDictionary<int, KeptShare> Kept)
{
    public static AgreedStart Plain { get; } = new([], new Dictionary<int, KeptShare>());
}
