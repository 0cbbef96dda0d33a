using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods.Linear;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// What a live node knows of the stage, where the constants are measured. The first node that finds the stage over begins an era, whose
/// start is a <see cref="StageRestart"/>. While the pull of an absent node is kept, the pooled loss lacks its part, so the stage goes on.
/// </summary>
internal sealed class LiveStages
{
    /// <summary>The first point of the stage, and its members; null where the node has not seen that point.</summary>
    private (double[] X, ImmutableArray<int> Members)? _anchor;

    /// <summary>Whether the node's last gradient belongs to the rows that it has now.</summary>
    private bool _hasLast;

    /// <summary>The node's gradients in this stage.</summary>
    private int _gradients;

    /// <summary>The numbers of a node's part in the census.</summary>
    public static int Numbers => 1 + StageNumbers.Count;

    /// <summary>The present stage; null before the first. Other threads may read it.</summary>
    public AdaptiveStage? Stage { get; private set; }

    /// <summary>The steepest secant of the node in this stage.</summary>
    public double Steepest { get; private set; }

    /// <summary>The last <see cref="PooledPoint.Scales"/> that it has seen; empty before the first. The array never changes.</summary>
    public double[] Scales { get; private set; } = [];

    /// <summary>Whether all members have begun the stage together, and none has been away since.</summary>
    public bool IsCommon { get; private set; }

    /// <summary>
    /// Whether it has seen a secant in this stage. Where gradients have spans, all nodes take their first at the stage's first point.
    /// </summary>
    public bool HasSecant => _gradients >= 2;

    /// <summary>Whether the stage ends at a time, unless a node is away.</summary>
    public bool IsDue(double time) => time >= Stage!.End;

    /// <summary>Takes the secant of a gradient, and returns whether that gradient may move the rows.</summary>
    public bool Admits(Secant secant)
    {
        if (_hasLast || !double.IsFinite(secant.Square))
            Steepest = Math.Max(Steepest, Stage!.SteepnessOf(secant));
        _hasLast = true;
        _gradients++;
        return !Stage!.IsCutBy(Steepest);
    }

    /// <summary>The node's part in the census: whether it has the stage's first point, and its stage.</summary>
    public double[] Entry(MembershipView epoch) => [AnchorOf(epoch).IsEmpty ? 0 : 1, .. StageNumbers.ToArray(Stage)];

    /// <summary>Whether all members have begun the stage together, so that each has its first point.</summary>
    public static bool HaveAnchor(Census census, MembershipView epoch) =>
        epoch.Members.All(node => census.Current.Contains(node) && census[node].Stage[0] > 0.5);

    /// <summary>The first point of the stage, if that had the same members; else empty.</summary>
    public ReadOnlyMemory<double> AnchorOf(MembershipView epoch) =>
        _anchor is var (x, members) && epoch.Members.AsSpan().SequenceEqual(members.AsSpan()) ? x : default;

    /// <summary>Goes on with the stage of a checkpoint.</summary>
    public void Resume(NodeCheckpoint saved) => (Stage, Scales) = (saved.Stage, saved.Scales);

    /// <summary>Goes on with the stage of the model that a census has chosen.</summary>
    /// <param name="census">The census.</param>
    /// <param name="isOwn">Whether that is the node's own model.</param>
    public void Join(Census census, bool isOwn)
    {
        IsCommon = false;
        Stage = census.Current.Order().Select(node => StageNumbers.Of(census[node].Stage.AsSpan(1))).FirstOrDefault(one => one is not null);
        _hasLast = false;
        if (isOwn)
            return;
        _anchor = null;
        Steepest = 0;
        _gradients = 0;
    }

    /// <summary>Begins a stage at a point at which the node has just taken a gradient.</summary>
    public void Begin(NextStage next, ReadOnlySpan<double> x, MembershipView epoch)
    {
        double[] anchor = _anchor?.X ?? LongVectors.New(x.Length);
        x.CopyTo(anchor);
        Stage = next.Stage;
        Scales = next.Scales;
        Steepest = 0;
        _gradients = 0;
        IsCommon = true;
        _anchor = (anchor, epoch.Members);
        _hasLast = true;
    }
}

/// <summary>Starts an era with the next stage: it takes the sums of a <see cref="StageEnd"/> over the members' tree.</summary>
/// <param name="means">The members' means.</param>
/// <param name="rows">The node's rows.</param>
/// <param name="epoch">The members.</param>
/// <param name="stages">The node's stage, which is that of all members.</param>
/// <param name="allHaveAnchor">Whether all have the first point of the stage, so that no fallback need travel.</param>
internal sealed class StageRestart(EraMeans means, LiveRows rows, MembershipView epoch, LiveStages stages, bool allHaveAnchor) : IRestart
{
    private readonly Adaptation _adaptation = epoch.Kernel.Method.Adaptation!;

    /// <summary>Null until the members have agreed on its points.</summary>
    private StageEnd? _end;

    public ReadOnlySpan<double> PresentMean => means[EraMean.Present].IsKnown ? PointOf(EraMean.Present).Span : [];

    public ReadOnlySpan<double> AskedPoint => _end?.Awaited is { } point && !GradientAt(point).HasOwn ? _end[point].Span : [];

    public bool MayOverflow => _end?.MayOverflow == true;

    private int Dimension => rows.Dimension;

    private bool HasPoints =>
        means[EraMean.Present].IsKnown && means[EraMean.Secant].IsKnown && (allHaveAnchor || means[EraMean.Saved].IsKnown);

    /// <summary>Gives the node's steepest secant, its estimate with its momentum, and its fallback.</summary>
    public void Begin(ReadOnlySpan<double> present, ReadOnlySpan<double> saved, SecondPoint source)
    {
        ReadOnlySpan<double> anchor = present.IsEmpty ? [] : stages.AnchorOf(epoch).Span;
        means[EraMean.Secant].GiveToMaximum(stages.Steepest);
        means[EraMean.Present].Give(present, present.IsEmpty ? [] : rows.Combination(rows.Method.Rest!.Lead));
        if (!allHaveAnchor)
            means[EraMean.Saved].Give(anchor.IsEmpty ? saved : anchor, (int)(anchor.IsEmpty ? source : SecondPoint.StartOfStage));
    }

    public void GiveGradient(double[] gradient) =>
        GradientAt(_end!.Awaited!.Value).Give(gradient, gradient.Length == 0 ? [] : rows.Tally(gradient, stages.Scales));

    public bool Advance()
    {
        if (!HasPoints)
            return false;
        _end ??= BeginEnd();
        while (_end.Awaited is { } point && GradientAt(point).IsKnown)
        {
            ReadOnlyMemory<double> mean = IsWhole(point)
                ? GradientAt(point).HeldMean
                : Broken(Dimension + _adaptation.TallyLength(Dimension));
            _end.Take(mean[..Dimension], mean[Dimension..]);
        }
        return _end.Awaited is null;
    }

    public AgreedStart Finish()
    {
        NextStage next = _end!.Decide(means.Time);
        ReadOnlySpan<double> x = _end[next.Point].Span;
        bool hasMomentum = next.Stage.HasMomentum;
        rows.Rebase(epoch.Kernel.For(next.Stage), means.Time);
        rows.Reset(x, IsWhole(next.Point) ? GradientAt(next.Point).Deviation(Dimension) : Broken(Dimension));
        if (hasMomentum)
            rows.Push(_end.Momentum.Span);
        stages.Begin(next, x, epoch);
        // A child gives its gradient only when it has these means.
        means[EraMean.Present].Forget();
        means[EraMean.Saved].Forget();
        LinearMethod method = rows.Method;
        if (method.Compression is null)
            return AgreedStart.Plain;
        return AgreedStart.Plain with { Message = method.Rest!.MessageAt(method, [.. x], hasMomentum ? _end.Momentum.ToArray() : null) };
    }

    private static double[] Broken(int length) => [.. Enumerable.Repeat(double.NaN, length)];

    private StageEnd BeginEnd()
    {
        TreeMean present = means[EraMean.Present];
        TreeMean saved = means[EraMean.Saved];
        present.Release();
        saved.Release();
        return new(_adaptation, stages.Stage)
        {
            Mean = PointOf(EraMean.Present),
            Momentum = present.Mean.IsEmpty ? new double[Dimension] : present.HeldMean[Dimension..],
            IsDisturbed = !stages.IsCommon,
            Secant = means[EraMean.Secant].Maximum,
            Fallback = allHaveAnchor ? stages.AnchorOf(epoch) : saved.HeldMean,
            FallsBackToStart = allHaveAnchor || saved.Rank == (int)SecondPoint.StartOfStage,
        };
    }

    /// <summary>Where no member has a finite estimate, the point is none either.</summary>
    private ReadOnlyMemory<double> PointOf(EraMean point) =>
        means[point].Mean.IsEmpty ? Broken(Dimension) : means[point].HeldMean[..Dimension];

    private TreeMean GradientAt(StagePoint point) => means[point == StagePoint.Mean ? EraMean.PresentGradient : EraMean.SavedGradient];

    /// <summary>Whether every member had a finite gradient at a point.</summary>
    private bool IsWhole(StagePoint point) => GradientAt(point).Vectors == epoch.Members.Length;
}
