using Gossip.Topology;

namespace Gossip.Sdp.InteriorPoint;

/// <summary>min B subject to Λ ⪰ aΠ, R_f ≤ 2κa and Σ_j ℓ_ij λ_ij ≤ B at every node; variables (λ, a, B).</summary>
internal sealed class TimeForm : Formulation
{
    private readonly ConnectivityCone _cone;
    private readonly ResistanceLimits _resistance;
    private readonly LinearRows _loads;
    private readonly int _b;

    public TimeForm(RateProgram program) : base(program, 2)
    {
        _b = Point.Graph.Edges + 1;
        (_cone, _resistance) = (new(Point.Graph), new(Point.Graph, program.Kappa));
        _loads = new([.. Enumerable.Range(0, program.Graph.Nodes).Select(i => (0.0, Terms(i)))], apart: true);
        CommunicationsForm.StartEvenly(this);
        Point.X[_b] = 2 * Load.Busiest(new(program.Graph, [.. Point.Lambda]), program.Costs);
        Constraints = [_cone, _resistance, _loads, new Limits(program).NonNegative];

        (int, double)[] Terms(int node) => [.. program.Graph.NeighboursOf(node).ToArray().Select(v => (v.Edge, program.Costs[v.Edge])), (_b, -1)];
    }

    public override IReadOnlyList<IConstraint> Constraints { get; }

    public override double Value => Point.X[_b];

    public override void AddObjective(NormalEquations equations) => equations.Gradient[_b] += 1;

    public override void AddSlope(double[] gradient, ReadOnlySpan<double> dx) => gradient[_b] += 1;

    public override Solution Copy() => new([.. Point.Lambda], Solution.Duplicate(_cone.Dual), [.. _resistance.Dual], new(new double[Point.Graph.Edges], [.. _loads.Dual]), 0);

    public override double Bound() => Duals.Time(Program, Point, _cone.Dual, _resistance.Dual, _loads.Dual).Bound;
}
