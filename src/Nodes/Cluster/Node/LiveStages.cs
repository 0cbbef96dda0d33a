using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// What a live node knows of the stage, where the constants are measured. The first node that finds the stage over begins an era, whose
/// start is a <see cref="StageEnd"/>. While the pull of an absent node is kept, the pooled loss lacks its part, so the stage goes on.
/// </summary>
internal sealed class LiveStages
{
    /// <summary>The numbers of a node's part in the census.</summary>
    public const int Numbers = 2 + AdaptiveStage.Numbers;

    /// <summary>The first point of the stage, and its members; null where the node has not seen that point.</summary>
    private (double[] X, int[] Members)? _anchor;
    private double _steepest;

    /// <summary>Whether the node's last gradient belongs to the rows that it has now.</summary>
    private bool _hasLast;

    /// <summary>The present stage; null before the first. Other threads may read it.</summary>
    public AdaptiveStage? Stage { get; private set; }

    /// <summary>Whether the stage ends at a time, unless a node is away.</summary>
    public bool IsDue(double time) => time >= Stage!.End;

    /// <summary>Takes the secant of a gradient, and returns whether that gradient may move the rows.</summary>
    public bool Admits(Secant secant)
    {
        if (_hasLast || !double.IsFinite(secant.Square))
            _steepest = Math.Max(_steepest, Stage!.SteepnessOf(secant));
        _hasLast = true;
        return !Stage!.IsCutBy(_steepest);
    }

    /// <summary>The node's part in the census: its steepest secant, whether it has the stage's first point, and its stage.</summary>
    public double[] Entry(MembershipView epoch) =>
        [_steepest, AnchorOf(epoch).IsEmpty ? 0 : 1, .. Stage?.ToArray() ?? new double[AdaptiveStage.Numbers]];

    /// <summary>The stage of the model that goes on; null where it has none.</summary>
    public static AdaptiveStage? StageOf(Census census) =>
        census.Current.Order().Select(node => AdaptiveStage.Of(census[node].Stage.AsSpan(2))).FirstOrDefault(stage => stage.L > 0);

    /// <summary>The steepest secant of the model that goes on.</summary>
    public static double SteepestOf(Census census) => census.Largest(entry => entry.Stage[0]);

    /// <summary>Whether all members have begun the stage together, so that each has its first point.</summary>
    public static bool HaveAnchor(Census census, MembershipView epoch) =>
        epoch.Members.All(node => census.Current.Contains(node) && census[node].Stage[1] > 0.5);

    /// <summary>The first point of the stage, if that had the same members; else empty.</summary>
    public ReadOnlyMemory<double> AnchorOf(MembershipView epoch) =>
        _anchor is var (x, members) && epoch.Members.SequenceEqual(members) ? x : default;

    /// <summary>Goes on with a stage that others have begun, or that a checkpoint has kept.</summary>
    /// <param name="stage">The stage.</param>
    /// <param name="isOwn">Whether it is the node's own stage.</param>
    public void Join(AdaptiveStage? stage, bool isOwn)
    {
        Stage = stage;
        _hasLast = false;
        if (isOwn)
            return;
        _anchor = null;
        _steepest = 0;
    }

    /// <summary>Begins a stage at a point at which the node has just taken a gradient.</summary>
    public void Begin(AdaptiveStage stage, ReadOnlySpan<double> x, MembershipView epoch)
    {
        double[] anchor = _anchor?.X ?? LongVectors.New(x.Length);
        x.CopyTo(anchor);
        Stage = stage;
        _anchor = (anchor, [.. epoch.Members]);
        _steepest = 0;
        _hasLast = true;
    }
}

/// <summary>
/// Starts an era with the next stage. The members agree on their mean and their mean momentum, and on a second point, which is the first
/// one of the stage as a rule. Each takes its loss and gradient at the mean, and at the second point unless the loss has clearly fallen.
/// </summary>
internal sealed class StageEnd(EraMeans means, LiveRows rows, MembershipView epoch, Census census, LiveStages stages) : IRestart
{
    private readonly Adaptation _adaptation = epoch.Kernel.Method.Adaptation!;
    private readonly AdaptiveStage? _stage = LiveStages.StageOf(census);

    /// <summary>Then the second point need not travel.</summary>
    private readonly bool _allHaveAnchor = LiveStages.HaveAnchor(census, epoch);
    private PooledPoint? _end;

    public ReadOnlySpan<double> PresentMean => means[EraMean.Present].IsKnown ? PointOf(EraMean.Present).Span : [];

    public ReadOnlySpan<double> AskedPoint => NextPoint is { } point ? PointOf(point).Span : [];

    public bool MayOverflow => NextPoint == EraMean.Present && HasSecondPoint;

    private int Dimension => rows.Dimension;

    private bool HasPoints => means[EraMean.Present].IsKnown && (_allHaveAnchor || means[EraMean.Saved].IsKnown);

    private bool HasSecondPoint => _stage is not null && (_allHaveAnchor || !means[EraMean.Saved].Mean.IsEmpty);

    private bool IsSecondPointAnchor => _allHaveAnchor || means[EraMean.Saved].Rank == (int)SecondPoint.StartOfStage;

    /// <summary>Null until the sum at the members' mean is known.</summary>
    private PooledPoint? End => _end ??= HasPoints && GradientAt(EraMean.Present).IsKnown ? Pooled(EraMean.Present) : null;

    private bool NeedsSecondSum => HasSecondPoint && !(IsSecondPointAnchor && _stage!.IsClearlyAbove(End!));

    private EraMean? NextPoint =>
        !HasPoints ? null
        : !GradientAt(EraMean.Present).HasOwn ? EraMean.Present
        : End is not null && NeedsSecondSum && !GradientAt(EraMean.Saved).HasOwn ? EraMean.Saved
        : null;

    /// <summary>Gives the node's estimate with its momentum, and its second point.</summary>
    public void Begin(ReadOnlySpan<double> present, ReadOnlySpan<double> saved, SecondPoint source)
    {
        ReadOnlySpan<double> anchor = present.IsEmpty ? [] : stages.AnchorOf(epoch).Span;
        means[EraMean.Present].Give(present, present.IsEmpty ? [] : rows.Combination(rows.Method.Rest!.Lead));
        if (!_allHaveAnchor)
            means[EraMean.Saved].Give(anchor.IsEmpty ? saved : anchor, (int)(anchor.IsEmpty ? source : SecondPoint.StartOfStage));
    }

    public void GiveGradient(double[] gradient) =>
        GradientAt(NextPoint!.Value).Give(gradient, gradient.Length == 0 ? [] : _adaptation.Tally(rows.Value, gradient));

    public bool Advance()
    {
        if (!HasPoints)
            return false;
        means[EraMean.Present].Release();
        means[EraMean.Saved].Release();
        return End is not null && (!NeedsSecondSum || GradientAt(EraMean.Saved).IsKnown);
    }

    public AgreedStart Finish()
    {
        ReadOnlyMemory<double> both = means[EraMean.Present].HeldMean;
        ReadOnlyMemory<double> momentum = both.IsEmpty ? new double[Dimension] : both[Dimension..];
        (AdaptiveStage next, bool isUndone) = Decide(momentum);
        EraMean point = isUndone ? EraMean.Saved : EraMean.Present;
        ReadOnlySpan<double> x = PointOf(point).Span;
        rows.Rebase(epoch.Kernel.For(next), means.Time);
        rows.Reset(x, IsWhole(point) ? GradientAt(point).Deviation() : Broken(Dimension));
        if (next.HasMomentum)
            rows.Push(momentum.Span);
        stages.Begin(next, x, epoch);
        // A child gives its gradient only when it has these means.
        means[EraMean.Present].Forget();
        means[EraMean.Saved].Forget();
        LinearMethod method = rows.Method;
        if (method.Compression is null)
            return AgreedStart.Plain;
        return AgreedStart.Plain with { Message = method.Rest!.MessageAt(method, [.. x], next.HasMomentum ? momentum.ToArray() : null) };
    }

    private static double[] Broken(int length) => [.. Enumerable.Repeat(double.NaN, length)];

    private (AdaptiveStage Stage, bool IsUndone) Decide(ReadOnlyMemory<double> momentum)
    {
        if (!HasSecondPoint)
            return (_stage?.From(End!, means.Time) ?? AdaptiveStage.First(End!, means.Time), false);
        PooledPoint start = NeedsSecondSum ? Pooled(EraMean.Saved) : _adaptation.Remembered(PointOf(EraMean.Saved), _stage!);
        return _stage!.Next(start, End!, _adaptation.Turned(momentum), LiveStages.SteepestOf(census), means.Time);
    }

    /// <summary>Where no member has a finite estimate, the point is none either.</summary>
    private ReadOnlyMemory<double> PointOf(EraMean point) =>
        point == EraMean.Saved && _allHaveAnchor ? stages.AnchorOf(epoch)
        : means[point].Mean.IsEmpty ? Broken(Dimension)
        : means[point].HeldMean[..Dimension];

    private TreeMean GradientAt(EraMean point) => means[point == EraMean.Present ? EraMean.PresentGradient : EraMean.SavedGradient];

    /// <summary>Whether every member had a finite gradient at a point.</summary>
    private bool IsWhole(EraMean point) => GradientAt(point).Vectors == epoch.Members.Length;

    private PooledPoint Pooled(EraMean point)
    {
        ReadOnlyMemory<double> mean = IsWhole(point) ? GradientAt(point).HeldMean : Broken(Dimension + Adaptation.TallyLength);
        return _adaptation.Pooled(PointOf(point), mean[..Dimension], mean.Span[Dimension..]);
    }
}
