using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Linear;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>Where a node has the second point of a <see cref="Restart"/> from. Only the points from the best source count.</summary>
internal enum SecondPoint
{
    /// <summary>A checkpoint, which may be old.</summary>
    Checkpoint = 1,

    /// <summary>Its estimate when the same members last ran together.</summary>
    BeforeLoss,

    /// <summary>The first point of the stage, where the constants are measured.</summary>
    StartOfStage,
}

/// <summary>A start of an era that puts all members at one point, and needs their gradients there.</summary>
internal interface IRestart : IEraStart
{
    /// <summary>The mean of the estimates that go on; empty until it is known, and where nobody has learned.</summary>
    ReadOnlySpan<double> PresentMean { get; }

    /// <summary>The point at which the node is to take a gradient now; empty for none.</summary>
    ReadOnlySpan<double> AskedPoint { get; }

    /// <summary>Whether that gradient may fail without ending the run.</summary>
    bool MayOverflow => false;

    /// <summary>Gives the node's present estimate, and its second point. An empty estimate counts as none.</summary>
    void Begin(ReadOnlySpan<double> present, ReadOnlySpan<double> saved, SecondPoint source);

    /// <summary>Takes the gradient at <see cref="AskedPoint"/>. An empty one counts as none.</summary>
    void GiveGradient(double[] gradient);
}

/// <summary>
/// Starts the method anew, where the members cannot keep their rows. They agree on the mean of the estimates that go on. Each
/// takes a gradient there, and one sum tells each how far its gradient deviates from the mean gradient.
/// <para>
/// If the same members have run together before a loss, the mean of their estimates at that time is a second point; or else that of the
/// checkpoints which members bring. The others may have moved far from it meanwhile. The members start from it if its gradient is less
/// than half as long, and its loss is lower.
/// </para>
/// </summary>
/// <param name="means">The members' means.</param>
/// <param name="rows">The node's rows.</param>
/// <param name="term">The node's penalty or set; null for none.</param>
internal sealed class Restart(EraMeans means, LiveRows rows, IProximal? term) : IRestart
{
    private static readonly EraMean[] s_points = [EraMean.Present, EraMean.Saved];

    /// <summary>Whether the loss alone decides between the points, since the second is the later one: a drift that was undone.</summary>
    public bool GoesByLoss { get; init; }

    public ReadOnlySpan<double> PresentMean => means[EraMean.Present].IsKnown ? means[EraMean.Present].Mean : [];

    public ReadOnlySpan<double> AskedPoint => NextPoint is { } point ? means[point].Mean : [];

    private bool HasPoints => Array.TrueForAll(s_points, point => means[point].IsKnown);

    private IEnumerable<EraMean> Points => s_points.Where(point => !means[point].Mean.IsEmpty);

    private EraMean? NextPoint => HasPoints ? Points.Where(point => !GradientAt(point).HasOwn).Cast<EraMean?>().FirstOrDefault() : null;

    public void Begin(ReadOnlySpan<double> present, ReadOnlySpan<double> saved, SecondPoint source)
    {
        means[EraMean.Present].Give(present);
        means[EraMean.Saved].Give(saved, (int)source);
    }

    public void GiveGradient(double[] gradient) => GradientAt(NextPoint!.Value).Give(gradient);

    /// <summary>Nodes may have different sets, and so judge the two points differently: the majority decides.</summary>
    public bool Advance()
    {
        if (!HasPoints || !Points.All(point => GradientAt(point).IsKnown))
            return false;
        if (Points.Count() < 2)
            return true;
        TreeMean vote = means[EraMean.Vote];
        if (!vote.HasOwn)
            vote.Give([IsSavedBetter() ? 1 : 0]);
        return vote.IsKnown;
    }

    /// <summary>Where no member has learned, the rows stay as they are.</summary>
    public AgreedStart Finish()
    {
        if (!Points.Any())
            return AgreedStart.Plain;
        EraMean point = means[EraMean.Vote] is { IsKnown: true, Mean: [> 0.5] } ? EraMean.Saved : Points.First();
        double[] x = [.. means[point].Mean];
        rows.Reset(x, GradientAt(point).Deviation());
        LinearMethod method = rows.Method;
        return AgreedStart.Plain with { Message = method.Compression is null ? [] : method.Rest!.MessageAt(method, x) };
    }

    private TreeMean GradientAt(EraMean point) => means[point == EraMean.Present ? EraMean.PresentGradient : EraMean.SavedGradient];

    /// <summary>
    /// A gradient is short along flat directions, however far the optimum is. So the losses are compared too, by the trapezoid rule along
    /// the line between the points, which is exact for quadratics.
    /// </summary>
    private bool IsSavedBetter()
    {
        if (StepAt(EraMean.Saved) is not { } ofSaved)
            return false;
        if (StepAt(EraMean.Present) is not { } ofPresent)
            return true;
        ReadOnlySpan<double> saved = means[EraMean.Saved].Mean;
        ReadOnlySpan<double> present = means[EraMean.Present].Mean;
        double rise = 0;
        for (int c = 0; c < saved.Length; c++)
            rise += (ofSaved[c] + ofPresent[c]) * (saved[c] - present[c]);
        return rise < 0 && (GoesByLoss || Clipping.Length(ofSaved) < Clipping.Length(ofPresent) / 2);
    }

    /// <summary>x − prox(x − γ∇F(x)) at a point, which is zero at the optimum; null where no node had a finite gradient.</summary>
    private double[]? StepAt(EraMean point)
    {
        ReadOnlySpan<double> x = means[point].Mean;
        ReadOnlySpan<double> gradient = GradientAt(point).Mean;
        if (gradient.Length != x.Length)
            return null;
        double γ = -rows.Method.GradientGain[0];
        double[] to = Padding.Copy(x);
        Vectors.Add(-γ, Padding.Copy(gradient), to);
        term?.Prox(to, γ);
        double[] step = Padding.Copy(x);
        Vectors.Add(-1, to, step);
        return step;
    }
}
