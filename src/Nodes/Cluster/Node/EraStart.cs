using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>Where a node's estimate comes from. Of the members' estimates, only those from the best source count.</summary>
internal enum EstimateSource
{
    /// <summary>The node has learned nothing.</summary>
    None,

    /// <summary>A checkpoint, which may be old.</summary>
    Checkpoint,

    /// <summary>The node has been running until now.</summary>
    Running,
}

/// <summary>
/// How the members start an era (docs/adr/cluster.md). They agree on its logical time: the latest that one of them has reached.
/// For a method with dual rows, they also agree on a point: the mean of their estimates.
/// Each takes a gradient there, and one sum tells each how far its gradient deviates from the mean gradient.
/// <para>
/// If the same members have run together before, the mean of their estimates at that time is a second point; or else that of the
/// checkpoints which members bring. The others may have moved far from it meanwhile, towards their own optimum. The members start from it
/// if its gradient is less than half as long.
/// </para>
/// </summary>
internal sealed class EraStart
{
    // The means, by the numbers that their messages carry. The mean gradient at point k has the number Gradient + k.
    private const int Present = 0,
        Earlier = 1,
        Gradient = 2,
        Vote = 4;

    private readonly TreeMean[] _means;
    private readonly IProximal? _term;
    private readonly double _γ;
    private RoundTrip _patience;
    private double _repeatAt;
    private int _progress;

    /// <summary>A node's part. Nothing is sent before <see cref="Begin"/>.</summary>
    /// <param name="node">The node.</param>
    /// <param name="epoch">The members, and the graph between them.</param>
    /// <param name="header">The header of the node's messages in this era, with the time that it has reached.</param>
    /// <param name="post">Takes the messages.</param>
    /// <param name="firstRoundTrip">The seconds that a round trip is taken to last.</param>
    /// <param name="term">The node's penalty or set; null for none.</param>
    public EraStart(int node, MembershipView epoch, EdgeHeader header, IMessageSender post, double firstRoundTrip, IProximal? term)
    {
        int place = epoch.Members.IndexOf(node);
        int? parent = place == MemberTree.Root ? null : epoch.Members[epoch.Tree.ParentOf(place)];
        int[] children = [.. epoch.Tree.ChildrenOf(place).Select(child => epoch.Members[child])];
        _means = [.. Enumerable.Range(0, Vote + 1).Select(number => new TreeMean(parent, children, SenderOf(number), post))];
        _patience = new(firstRoundTrip, Link.LeastDeadline);
        Time = header.Time;
        (_term, _γ) = (term, -epoch.Kernel.Method.GradientGain[0]);

        Action<EdgeMessageKind, int, double[]> SenderOf(int number) =>
            (kind, to, message) => post.Send(header with { Kind = kind, To = to, Mean = number, Time = Time }, message);
    }

    /// <summary>The latest time that the node has heard of. Every message carries it, so it is the same at all nodes once a mean is known.</summary>
    public double Time { get; private set; }

    /// <summary>A node whose message is missing; null for none.</summary>
    public int? Awaited => _means.Select(mean => mean.Awaited).FirstOrDefault(node => node is not null);

    /// <summary>The mean of the members' estimates; empty until it is known, and where nobody has learned.</summary>
    public ReadOnlySpan<double> PresentMean => _means[Present].IsKnown ? _means[Present].Mean : [];

    /// <summary>The number of the point at which the node is to take its next gradient; null while there is none.</summary>
    public int? NextPoint => HasPoints ? Points.Where(k => !_means[Gradient + k].HasOwn).Cast<int?>().FirstOrDefault() : null;

    /// <summary>Whether the members have agreed, so that <see cref="Finish"/> is to be called.</summary>
    public bool IsAgreed => HasPoints && Points.All(k => _means[Gradient + k].IsKnown) && (Points.Count() < 2 || _means[Vote].IsKnown);

    private bool HasPoints => _means[Present].IsKnown && _means[Earlier].IsKnown;

    private IEnumerable<int> Points => Enumerable.Range(Present, 2).Where(k => !Point(k).IsEmpty);

    /// <summary>A point by its number.</summary>
    public ReadOnlySpan<double> Point(int number) => _means[number].Mean;

    /// <summary>Gives the node's present estimate, and its earlier one. An empty estimate counts as none.</summary>
    public void Begin(ReadOnlySpan<double> present, EstimateSource source, ReadOnlySpan<double> earlier, EstimateSource ofEarlier)
    {
        _means[Present].Give(present, (int)source);
        _means[Earlier].Give(earlier, (int)ofEarlier);
        // The question also tells a child of this era.
        _means[Present].AskChildren();
        _means[Earlier].AskChildren();
    }

    /// <summary>Gives the node's gradient at <see cref="NextPoint"/>.</summary>
    public void GiveGradient(ReadOnlySpan<double> gradient)
    {
        _means[Gradient + NextPoint!.Value].Give(gradient);
        CastVote();
    }

    /// <summary>Takes a subtotal or a total of this era.</summary>
    public void Receive(in EdgeHeader header, ReadOnlySpan<double> message)
    {
        if (header.Mean is < 0 or > Vote || !double.IsFinite(header.Time))
            return;
        Time = Math.Max(Time, header.Time);
        _means[header.Mean].Receive(header.Kind, header.From, message);
        CastVote();
    }

    /// <summary>Repeats what has had no answer for too long, and returns whether that was due. <paramref name="now"/> is in seconds.</summary>
    public bool Resend(double now)
    {
        int progress = _means.Count(mean => mean.HasOwn) + _means.Count(mean => mean.IsKnown);
        if (progress > _progress)
        {
            _patience.Answered();
            (_progress, _repeatAt) = (progress, now + _patience.Deadline);
        }
        else if (now >= _repeatAt)
        {
            _patience.Missed();
            _repeatAt = now + _patience.Deadline;
            Array.ForEach(_means, mean => mean.Repeat());
            return true;
        }
        return false;
    }

    /// <summary>The point x of the start, and ∇fᵢ(x) − ∇F(x). Both are empty where no member has learned.</summary>
    public (double[] Point, double[] Deviation) Finish()
    {
        int point = _means[Vote].IsKnown && _means[Vote].Mean is [> 0.5] ? Earlier : Points.FirstOrDefault();
        (double[], double[]) start = Points.Any() ? ([.. Point(point)], _means[Gradient + point].Deviation()) : ([], []);
        Array.ForEach(_means, mean => mean.Release());
        return start;
    }

    /// <summary>Nodes may have different sets, and so judge the two points differently: the majority decides.</summary>
    private void CastVote()
    {
        if (_means[Vote].HasOwn || !_means[Gradient + Present].IsKnown || !_means[Gradient + Earlier].IsKnown)
            return;
        _means[Vote].Give([StepLength(Earlier) < StepLength(Present) / 2 ? 1 : 0]);
    }

    /// <summary>|x − prox(x − γ∇F(x))| at a point, which is zero at the optimum; infinite where no node had a finite gradient.</summary>
    private double StepLength(int point)
    {
        ReadOnlySpan<double> x = Point(point);
        ReadOnlySpan<double> gradient = _means[Gradient + point].Mean;
        if (gradient.Length != x.Length)
            return double.PositiveInfinity;
        (double[] from, double[] to) = (Padding.Copy(x), Padding.Copy(x));
        Vectors.Add(-_γ, Padding.Copy(gradient), to);
        _term?.Prox(to, _γ);
        return Math.Sqrt(Vectors.SquaredDistance(from, to));
    }
}

/// <summary>A node's estimates at the moments when members were lost, for their return. It keeps those of the two largest sets of members.</summary>
internal sealed class EarlierEstimates
{
    private const int Most = 2;

    private readonly List<(ImmutableArray<int> Members, double[] Estimate)> _kept = [];

    /// <summary>Keeps the estimate with which the run of some members has ended.</summary>
    public void Keep(ImmutableArray<int> members, double[] estimate)
    {
        _kept.RemoveAll(kept => kept.Members.SequenceEqual(members));
        _kept.Add((members, estimate));
        if (_kept.Count > Most)
            _kept.Remove(_kept.MinBy(kept => kept.Members.Length));
    }

    /// <summary>The estimate that belongs to some members; empty where none is kept.</summary>
    public double[] Of(ImmutableArray<int> members) => _kept.Find(kept => kept.Members.SequenceEqual(members)).Estimate ?? [];
}
