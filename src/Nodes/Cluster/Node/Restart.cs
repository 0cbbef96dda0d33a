using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Linear;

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

    /// <summary>So it has, with the pull of all nodes that count now.</summary>
    Current,
}

/// <summary>
/// Starts the method anew, where the members cannot keep their rows. The members agree on the mean of their estimates. Each
/// takes a gradient there, and one sum tells each how far its gradient deviates from the mean gradient.
/// <para>
/// If the same members have run together before a loss, the mean of their estimates at that time is a second point; or else that of the
/// checkpoints which members bring. The others may have moved far from it meanwhile. The members start from it if its gradient is less
/// than half as long.
/// </para>
/// </summary>
/// <param name="means">The members' means.</param>
/// <param name="rows">The node's rows.</param>
/// <param name="term">The node's penalty or set; null for none.</param>
internal sealed class Restart(EraMeans means, LiveRows rows, IProximal? term) : IEraStart
{
    private static readonly EraMean[] s_points = [EraMean.Present, EraMean.Saved];

    /// <summary>The mean of the members' estimates; empty until it is known, and where nobody has learned.</summary>
    public ReadOnlySpan<double> PresentMean => means[EraMean.Present].IsKnown ? means[EraMean.Present].Mean : [];

    /// <summary>The point at which the node is to take a gradient now; empty for none.</summary>
    public ReadOnlySpan<double> AskedPoint => NextPoint is { } point ? means[point].Mean : [];

    private bool HasPoints => Array.TrueForAll(s_points, point => means[point].IsKnown);

    private IEnumerable<EraMean> Points => s_points.Where(point => !means[point].Mean.IsEmpty);

    private EraMean? NextPoint => HasPoints ? Points.Where(point => !GradientAt(point).HasOwn).Cast<EraMean?>().FirstOrDefault() : null;

    /// <summary>Gives the node's present estimate, and its second point. An empty estimate counts as none.</summary>
    public void Begin(ReadOnlySpan<double> present, EstimateSource source, ReadOnlySpan<double> saved, EstimateSource ofSaved)
    {
        means[EraMean.Present].Give(present, (int)source);
        means[EraMean.Saved].Give(saved, (int)ofSaved);
    }

    /// <summary>Takes the gradient at <see cref="AskedPoint"/>. An empty one counts as none.</summary>
    public void GiveGradient(ReadOnlySpan<double> gradient) => GradientAt(NextPoint!.Value).Give(gradient);

    /// <summary>Nodes may have different sets, and so judge the two points differently: the majority decides.</summary>
    public bool Advance()
    {
        if (!HasPoints || !Points.All(point => GradientAt(point).IsKnown))
            return false;
        if (Points.Count() < 2)
            return true;
        TreeMean vote = means[EraMean.Vote];
        if (!vote.HasOwn)
            vote.Give([StepLength(EraMean.Saved) < StepLength(EraMean.Present) / 2 ? 1 : 0]);
        return vote.IsKnown;
    }

    /// <summary>Where no member has learned, the rows stay as they are.</summary>
    public AgreedStart Finish()
    {
        Dictionary<int, KeptShare> none = [];
        if (!Points.Any())
            return new([], none);
        EraMean point = means[EraMean.Vote] is { IsKnown: true, Mean: [> 0.5] } ? EraMean.Saved : Points.First();
        double[] x = [.. means[point].Mean];
        rows.Reset(x, GradientAt(point).Deviation());
        LinearMethod method = rows.Method;
        double share = method.Message.Zip(method.Rest!.Point).Sum(row => row.First * row.Second);
        return new(method.Compression is null ? [] : Array.ConvertAll(x, number => share * number), none);
    }

    private TreeMean GradientAt(EraMean point) => means[point == EraMean.Present ? EraMean.PresentGradient : EraMean.SavedGradient];

    /// <summary>|x − prox(x − γ∇F(x))| at a point, which is zero at the optimum; infinite where no node had a finite gradient.</summary>
    private double StepLength(EraMean point)
    {
        ReadOnlySpan<double> x = means[point].Mean;
        ReadOnlySpan<double> gradient = GradientAt(point).Mean;
        if (gradient.Length != x.Length)
            return double.PositiveInfinity;
        double γ = -rows.Method.GradientGain[0];
        (double[] from, double[] to) = (Padding.Copy(x), Padding.Copy(x));
        Vectors.Add(-γ, Padding.Copy(gradient), to);
        term?.Prox(to, γ);
        return Math.Sqrt(Vectors.SquaredDistance(from, to));
    }
}
