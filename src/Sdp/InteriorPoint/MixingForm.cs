using Gossip.Sdp.Algebra;
using Gossip.Sdp.Mixing;
using Gossip.Topology;

namespace Gossip.Sdp.InteriorPoint;

/// <summary>max a subject to aΠ ⪯ Λ ⪯ (2 − a)Π, and for mixing λ ≥ 0 with at most 1 at a node; variables (λ, a), and ρ = 1 − a.</summary>
internal sealed class MixingForm : Formulation
{
    private readonly ConnectivityCone _lower, _upper;
    private readonly Limits? _limits;
    private readonly double _scale;

    public MixingForm(Graph graph, MixingObjective objective) : base(new(graph, RateObjective.Connectivity, budgets: [.. Enumerable.Repeat(1.0, graph.Nodes)]), 1)
    {
        int m = graph.Edges.Length;
        (_lower, _upper) = (new(Point.Graph), new(Point.Graph, upper: true));
        _limits = objective == MixingObjective.FastestMixing ? new(Program) : null;
        MixingWeights.AsRates(graph).Scale(0.5).Rates.CopyTo(Point.Lambda);
        Point.Refresh();
        Point.X[m] = 0.5 * Point.Lambda2();
        _scale = 10 * Point.A;
        Constraints = [_lower, _upper, new LinearRows([(0, [(m, -1)])]), .. _limits?.Constraints ?? []];
    }

    public override IReadOnlyList<IConstraint> Constraints { get; }

    public override double Value => -Point.A;

    public override double Scale => _scale;

    public override void AddObjective(NormalEquations equations) => equations.Gradient[Point.Graph.Edges] -= 1;

    public override void AddSlope(double[] gradient, ReadOnlySpan<double> dx) => gradient[Point.Graph.Edges] -= 1;

    public override Solution Copy() => new([.. Point.Lambda], Solution.Duplicate(_lower.Dual), [], new([], Prices), 0) { Upper = Solution.Duplicate(_upper.Dual) };

    public override double Bound() => -Most(_lower.Dual, _upper.Dual, Prices);

    private double[] Prices => _limits?.Duals(Program).Budgets ?? new double[Point.Graph.Nodes];

    /// <summary>The largest a that duals allow (<see cref="MixingPlan"/>).</summary>
    public double Most(Dense lower, Dense upper, double[] prices)
    {
        double[] slow = new double[Point.Graph.Edges], alternating = new double[slow.Length];
        Point.Graph.Forms(lower, slow);
        Point.Graph.Forms(upper, alternating);
        double second = Traces.Of(Point.Graph.Identity, upper), sum = 2 * second + prices.Sum();
        for (int e = 0; e < slow.Length; e++)
        {
            double rest = slow[e] - alternating[e] - prices[Program.Graph.Edges[e].I] - prices[Program.Graph.Edges[e].J];
            sum += _limits is null ? Math.Abs(rest) : Math.Max(0, rest);
        }
        return Math.Min(1, sum / (Traces.Of(Point.Graph.Identity, lower) + second));
    }
}
