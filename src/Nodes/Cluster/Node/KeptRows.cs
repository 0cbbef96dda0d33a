using System.Collections.Immutable;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// Starts an era without resetting a row, and without a gradient. No event changes the sum of the nodes' shares dᵢ, which is zero. So the
/// members' shares add up to minus those of the nodes that are away, whose pull stays in the problem.
/// <list type="number">
/// <item>A node that returns takes the mean of the latest rows, but with its own share. If it has lost that, it gets the one kept for it,
/// or else that of its checkpoint.</item>
/// <item>One sum finds what all known shares leave over. That rest belongs to the nodes that were just lost, and is kept for them.
/// If there are none, the nodes with shares from checkpoints divide it.</item>
/// </list>
/// </summary>
internal sealed class KeptRows : IEraStart
{
    private readonly int _node;
    private readonly int _era;
    private readonly MembershipView _epoch;
    private readonly EraMeans _means;
    private readonly Census _census;
    private readonly LiveRows _rows;

    /// <summary>The nodes that are away, and the members that return.</summary>
    private readonly int[] _missed;
    private readonly bool _needsRows;
    private readonly double[] _savedShare;
    private Dictionary<int, KeptShare>? _known;

    /// <summary>Gives the node's part of the first means.</summary>
    /// <param name="node">The node.</param>
    /// <param name="era">The name of the era.</param>
    /// <param name="epoch">Its members.</param>
    /// <param name="means">Their means.</param>
    /// <param name="census">Who of them has rows.</param>
    /// <param name="rows">The node's rows.</param>
    /// <param name="own">The lineage of these.</param>
    /// <param name="savedShare">The share of the node's checkpoint; empty for none.</param>
    public KeptRows(int node, int era, MembershipView epoch, EraMeans means, Census census, LiveRows rows, Lineage own, double[] savedShare)
    {
        Invariants.Assert(census.HasRows, "only rows of the era's objective are kept");
        _savedShare = savedShare;
        (_node, _era, _epoch, _means, _census, _rows) = (node, era, epoch, means, census, rows);
        _missed = [.. epoch.Members.Except(census.Current).Concat(epoch.Away)];
        _needsRows = census.Current.Count < epoch.Members.Length || rows.Method.Compression is not null;
        if (_needsRows)
            means[EraMean.Rows].Give(IsCurrent ? rows.ToArray() : []);
        foreach (int other in _missed)
            KeptFor(other).Give(IsCurrent && own.Kept.TryGetValue(other, out KeptShare? kept) ? [kept.Loss, kept.Time, .. kept.Share] : []);
    }

    /// <summary>
    /// Whether a member has turned out to lack a share that no sum can find, so that the method must start anew. Of nodes that were lost
    /// together, only the sum of the shares is known. Without recent checkpoints, dividing it can diverge where curvatures differ much.
    /// But once a node of another loss is away, all may never be there again, and the members divide it all the same.
    /// </summary>
    public bool HasFailed { get; private set; }

    /// <summary>The mean of the estimates that go on, once it <see cref="HasFailed"/>.</summary>
    public double[] PresentMean => MeanOf(_rows.Method.Estimate);

    private bool IsCurrent => _census.Current.Contains(_node);

    /// <summary>The nodes whose shares are neither kept nor in their rows.</summary>
    private IEnumerable<int> Uncertain => _missed.Where(node => !_known!.ContainsKey(node) && _census[node].Share != ShareSource.Rows);

    /// <summary>Those of them that have no recent checkpoint either.</summary>
    private int[] Unknown => [.. Uncertain.Where(node => !HasRecentShare(node))];

    public bool Advance()
    {
        if (_known is null && (!_needsRows || _means[EraMean.Rows].IsKnown) && _missed.All(node => KeptFor(node).IsKnown))
        {
            _known = KnownShares();
            HasFailed = Unknown is [_, _, ..] unknown && unknown.Any(_epoch.Has) && !_epoch.Away.Except(unknown).Any();
            if (!HasFailed)
                _means[EraMean.Shares].Give(OwnShare());
        }
        return _means[EraMean.Shares].IsKnown;
    }

    public AgreedStart Finish()
    {
        TreeMean shares = _means[EraMean.Shares];
        Dictionary<int, KeptShare> kept = _known!.Where(each => !_epoch.Has(each.Key)).ToDictionary();
        // Where all shares are known, the rest comes from exchanges that only one end has applied, and all members bear it.
        int[] takers = Unknown is [_, ..] unknown ? unknown : [.. Uncertain.Any() ? Uncertain : _epoch.Members];
        bool takes = takers.Contains(_node);
        double[] own = shares.Deviation();
        double[] part = new double[own.Length];
        for (int c = 0; c < own.Length; c++)
        {
            double rest = -shares.Vectors * shares.Mean[c];
            foreach (KeptShare known in kept.Values)
                rest -= known.Share[c];
            part[c] = rest / takers.Length;
            own[c] += shares.Mean[c] + (takes ? part[c] : 0);
        }
        foreach (int node in takers.Where(node => !_epoch.Has(node)))
            kept[node] = new(_era, LostAt(node), part);
        Invariants.Assert(kept.Keys.Order().SequenceEqual(_epoch.Away), "a share is kept for each node that is away, and for no other");
        if (!IsCurrent)
            _rows.Start(_means[EraMean.Rows].Mean);
        _rows.SetShare(own);
        if (_needsRows && _epoch.Away.IsEmpty && _rows.Method.Rest!.Imbalance is [_, ..] imbalance)
            _rows.Balance(MeanOf(imbalance));
        AgreedStart start = new(_rows.Method.Compression is null ? [] : MeanOf(_rows.Method.Message), kept);
        // A child gives its share only when it has these means.
        foreach (TreeMean mean in _missed.Select(KeptFor).Append(_means[EraMean.Rows]))
            mean.Forget();
        return start;
    }

    /// <summary>The kept shares that still hold. Those of one loss hold while all its nodes are away, or if it was of a single node.</summary>
    private Dictionary<int, KeptShare> KnownShares()
    {
        IEnumerable<int> kept = _missed.Where(node => !KeptFor(node).Mean.IsEmpty);
        return (
            from loss in kept.GroupBy(node => (int)Math.Round(KeptFor(node).Mean[0]))
            where loss.Count() == 1 || !loss.Any(_epoch.Has)
            let share = KeptFor(loss.First()).Mean[2..].ToArray()
            from node in loss
            select KeyValuePair.Create(node, new KeptShare(loss.Key, LostAt(node), share))
        ).ToDictionary();
    }

    /// <summary>
    /// A share is as far off as the model was at its time. So one that is older than momentum lasts costs more than a restart.
    /// </summary>
    private bool HasRecentShare(int node) =>
        _census[node].Share == ShareSource.Checkpoint && Math.Abs(LostAt(node) - _census[node].SavedAt) < _rows.Method.Rest!.Momentum;

    private double LostAt(int node) => KeptFor(node).Mean is [_, var time, ..] ? time : _means.Time;

    private double[] OwnShare() =>
        _census[_node].Share == ShareSource.Rows ? _rows.Share()
        : _known!.TryGetValue(_node, out KeptShare? kept) ? kept.Share
        : HasRecentShare(_node) ? _savedShare
        : new double[_rows.Dimension];

    private TreeMean KeptFor(int node) => _means[EraMean.KeptShare + node];

    /// <summary>A combination of the mean rows, with one weight for each row.</summary>
    private double[] MeanOf(ImmutableArray<double> weights)
    {
        ReadOnlySpan<double> mean = _means[EraMean.Rows].Mean;
        double[] sum = new double[_rows.Dimension];
        for (int k = 0; k < mean.Length; k++)
            sum[k % sum.Length] += weights[k / sum.Length] * mean[k];
        return sum;
    }
}
