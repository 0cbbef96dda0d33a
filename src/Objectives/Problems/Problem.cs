using Gossip.Core;
using Gossip.Objectives.Measures;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;

namespace Gossip.Objectives;

/// <summary>min F(x) = Σᵢ pᵢ fᵢ(x), node i holding fᵢ; pᵢ = 1/n unless weights are given. A <see cref="Term"/> r is added once.</summary>
public sealed class Problem
{
    private readonly ITwiceDifferentiable[] _exact;
    private readonly Lazy<Optimum> _optimum;
    private readonly IReadOnlyList<double>? _weights;
    private double[][]? _start;

    /// <summary>
    /// The problem of the given objectives, all of one dimension; <paramref name="mu"/> and <paramref name="l"/>
    /// override what the objectives say of themselves, and <paramref name="curvature"/> what their minibatches show.
    /// <paramref name="weights"/> are the pᵢ, which sum to 1.
    /// </summary>
    public Problem(IReadOnlyList<IObjective> objectives, double? mu = null, double? l = null, IReadOnlyList<double>? weights = null, Curvature? curvature = null)
    {
        if (objectives.Count == 0) throw new ArgumentException("a problem needs an objective", nameof(objectives));
        Dimension = objectives[0].Dimension;
        if (objectives.Any(f => f.Dimension != Dimension)) throw new ArgumentException("objectives differ in dimension", nameof(objectives));
        if (weights is not null && weights.Count != objectives.Count) throw new ArgumentException($"{weights.Count} weights for {objectives.Count} objectives", nameof(weights));
        (Objectives, _weights) = (objectives, weights);
        Mu = mu ?? objectives.Min(f => f.Mu);
        L = l ?? objectives.Max(f => f.L);
        Curvature = curvature ?? new(Mu, L, () => objectives);
        _exact = [.. objectives.Select(Minibatch.WholeOf).OfType<ITwiceDifferentiable>()];
        IsSmooth = _exact.Length == objectives.Count;
        _optimum = new Lazy<Optimum>(() => Term is null || !IsSmooth ? Centred(Newton.Minimise(this, Twice())) : new ProximalGradient(this, Term).Minimise());
    }

    /// <summary>fᵢ of every node i.</summary>
    public IReadOnlyList<IObjective> Objectives { get; }

    /// <summary>n.</summary>
    public int Nodes => Objectives.Count;

    /// <summary>d.</summary>
    public int Dimension { get; }

    /// <summary>μ, the least over the nodes or as given.</summary>
    public double Mu { get; }

    /// <summary>L, the greatest over the nodes or as given.</summary>
    public double L { get; }

    /// <summary>What step sizes follow from.</summary>
    public Curvature Curvature { get; }

    /// <summary>x0, one point a node without padding, where the data came with one.</summary>
    public double[][]? Start { get => _start; init => _start = value; }

    /// <summary>What a user should know about the data, a sentence each.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>What the data call each node; null where they do not.</summary>
    public IReadOnlyList<string?>? Owners { get; init; }

    /// <summary>The loss of rows that no node learns from, without the quadratic term; null where there are none.</summary>
    public IObjective? Test
    {
        get => TestRows is null ? null : Losses.DeviceObjective.OnHost(TestRows);
        init => TestSet = value is null ? null : new(value);
    }

    /// <summary><see cref="Test"/> with its device, if it has one.</summary>
    internal IObjective? TestRows => TestSet?.Without(Lost);

    /// <summary><see cref="TestRows"/> with the nodes at which they were held out.</summary>
    internal TestSet? TestSet { get; init; }

    /// <summary>The nodes whose held-out rows no longer count.</summary>
    internal IReadOnlyList<int> Lost { get; set; } = [];

    /// <summary>The tasks that the model has learned before this one, the first one first.</summary>
    public IReadOnlyList<EarlierTask> Earlier { get; private set; } = [];

    /// <summary>What its objectives measure of a model under names of their own.</summary>
    public IReadOnlyList<Measure> Measures { get; init; } = [];

    /// <summary>What models are scored by: the problem itself, or that of the data where nodes average vectors and minimise nothing.</summary>
    public Problem Scored { get => field ?? this; init; }

    /// <summary>What the numbers of a model stand for; null where there are no rows.</summary>
    public FeatureMap? Features { get; init; }

    /// <summary>The loss of rows that it is made of; null where it is of none, or of a network.</summary>
    public RowsLoss? OfRows { get; init; }

    /// <summary>In a part of a problem, the rows of all nodes that have told them; null where none has.</summary>
    internal IReadOnlyDictionary<int, long>? RowsByNode { get; init; }

    /// <summary>r: a penalty, or the set that x has to lie in; null for none.</summary>
    public IProximal? Term { get; init; }

    /// <summary>Whether all objectives are twice differentiable, so that there is an <see cref="Optimum"/>.</summary>
    public bool IsSmooth { get; }

    /// <summary>Whether every node counts alike.</summary>
    public bool IsUniform => _weights is null;

    /// <summary>pᵢ.</summary>
    public double Weight(int node) => _weights?[node] ?? 1.0 / Nodes;

    /// <summary>The same objectives with other weights.</summary>
    public Problem Weighted(IReadOnlyList<double>? weights) => Copy(weights, Term);

    /// <summary>The same as the task after another: all nodes start from its model.</summary>
    public Problem After(EarlierTask task)
    {
        Problem next = Copy(_weights, Term);
        (next._start, next.Earlier) = ([.. Enumerable.Repeat(task.Model[..Dimension], Nodes)], [.. task.Problem.Earlier, task]);
        return next;
    }

    /// <summary>The same problem with step sizes that follow from other constants than its own.</summary>
    public Problem WithCurvature(Curvature curvature) => Copy(_weights, Term, curvature);

    /// <summary>The same objectives with a term.</summary>
    public Problem With(IProximal? term) => term == Term ? this : Copy(_weights, term);

    /// <summary>
    /// The largest rate at which batches are stable at every node by itself, see <see cref="Minibatch.StableRate"/>. Null where gradients are
    /// exact, or nothing is known of single rows.
    /// </summary>
    public (double Rate, bool IsExact)? StableRate
    {
        get
        {
            (double Rate, bool IsExact)[] rates = [.. Objectives.OfType<Minibatch>().Select(f => f.StableRate(() => Optimum.Point)).OfType<(double, bool)>()];
            return rates.Length > 0 ? rates.Min() : null;
        }
    }

    /// <summary>The exact minimiser x*, found at first use.</summary>
    public Optimum Optimum => _optimum.Value;

    /// <summary>F(x) + r(x), also where the gradients are stochastic.</summary>
    public double Value(ReadOnlySpan<double> x)
    {
        double sum = Term?.Value(x) ?? 0;
        for (int i = 0; i < Nodes; i++) sum += Weight(i) * Objectives[i].Value(x);
        return sum;
    }

    /// <summary>Writes ∇F(x), exact also where the nodes use minibatches. A linear loss takes it on the host, so no device is its own reference.</summary>
    public void Gradient(ReadOnlySpan<double> x, Span<double> gradient)
    {
        var one = new double[Padding.Of(Dimension)];
        gradient.Clear();
        for (int i = 0; i < Nodes; i++)
        {
            double weight = Weight(i);
            if (weight == 0) continue;
            Losses.DeviceObjective.OnHost(Minibatch.WholeOf(Objectives[i])).Gradient(x, 0, one);
            for (int k = 0; k < one.Length; k++) gradient[k] += weight * one[k];
        }
    }

    /// <summary>
    /// F(x) − F(x*) ≥ 0, as the mean of Bregman's divergences to x*: they differ from it by ∇F(x*)ᵀ(x − x*), which is
    /// zero, and keep their relative accuracy however near x is. With a term, that of F + r at a point of its set.
    /// </summary>
    public double Suboptimality(ReadOnlySpan<double> x)
    {
        ITwiceDifferentiable[] objectives = Twice();
        double sum = 0;
        for (int i = 0; i < Nodes; i++) sum += Weight(i) * objectives[i].Divergence(x, Optimum.Point);
        if (Term is null) return sum;
        double ofTerm = Term.Value(x) - Term.Value(Optimum.Point);
        for (int k = 0; k < Dimension; k++) ofTerm += Pull[k] * (x[k] - Optimum.Point[k]);
        return sum + Math.Max(0, ofTerm);
    }

    /// <summary>∇F(x*), padded: what the term holds back.</summary>
    public IReadOnlyList<double> Pull => field ??= GradientAt(Optimum.Point);

    /// <summary>
    /// Moves x, padded, into the set, and onto the zeros and bounds that a proximal gradient step of length t would reach; a mean of models misses these slightly.
    /// That is x ← prox_tr(x + ts), with the subgradient s of r after such a step. It makes no progress in other directions.
    /// </summary>
    public void Snap(Span<double> x, double t)
    {
        if (Term is null) return;
        Term.Prox(x, 0);
        double[] v = GradientAt(x);
        for (int k = 0; k < Dimension; k++) x[k] += v[k] = x[k] - t * v[k];
        Term.Prox(v, t);
        for (int k = 0; k < Dimension; k++) x[k] -= v[k];
        Term.Prox(x, t);
    }

    /// <summary>Ends the programs that serve its objectives, where some do.</summary>
    public void Release()
    {
        foreach (IDisposable served in Objectives.OfType<IDisposable>()) served.Dispose();
    }

    /// <summary>The part of some nodes, with the constants of the whole. Test rows that every process has count at node 0.</summary>
    internal Problem PartOf(IReadOnlyList<int> own) =>
        new([.. own.Select(node => Objectives[node])], Mu, L, curvature: Curvature)
        {
            Start = Start is { } x0 ? [.. own.Select(node => x0[node])] : null,
            Notes = Notes,
            Features = Features,
            OfRows = OfRows,
            TestSet = own.Contains(0) ? TestSet : null,
            RowsByNode = Losses.WeightedRows.RowsOf(Objectives),
        };

    /// <summary>Frees the rows that its objectives hold on devices, or have from a file, unless a pool keeps them.</summary>
    /// <remarks>Nobody must share the problem.</remarks>
    internal void FreeRows(Contracts.KeptParts kept) =>
        kept.FreeOthers([.. Objectives.SelectMany(Losses.DeviceObjective.CopiesOf), .. TestSet?.Copies ?? []]);

    private double[] GradientAt(ReadOnlySpan<double> x)
    {
        double[] gradient = new double[x.Length];
        Gradient(x, gradient);
        return gradient;
    }

    private Problem Copy(IReadOnlyList<double>? weights, IProximal? term, Curvature? curvature = null) =>
        new(Objectives, Mu, L, weights, curvature ?? Curvature)
        {
            Earlier = Earlier, Term = term, Start = Start, Notes = Notes, Owners = Owners, TestSet = TestSet,
            Features = Features, OfRows = OfRows, Measures = Measures, Lost = Lost, RowsByNode = RowsByNode,
        };

    /// <summary>Of the optima of softmax with free intercepts, the one that methods reach. Rounding moves Newton's steps along the others.</summary>
    private Optimum Centred(Optimum optimum)
    {
        if (OfRows is { } loss && !Losses.FreeIntercepts.Of(Objectives[0]).AreNone) Problems.ShortestModel.ShortenIntercepts(optimum.Point.AsSpan(0, Dimension), Features!, loss);
        return optimum;
    }

    private ITwiceDifferentiable[] Twice() => IsSmooth
        ? _exact
        : throw new InvalidOperationException("the optimum requires twice differentiable objectives");
}
