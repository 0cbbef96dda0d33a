using Gossip.Core;
using Gossip.Sdp.Algebra;
using Gossip.Sdp.FirstOrder;
using Gossip.Topology;

namespace Gossip.Sdp.Saddle;

/// <summary>G by one elimination a step, for graphs on which that is cheap: meshes, geometric graphs, trees. All numbers are exact.</summary>
internal sealed class EliminatedGreen(Graph graph) : IGreenSource
{
    private readonly Resistances _green = new(graph);
    private readonly double[] _resistances = new double[graph.Edges.Length], _slopes = new double[graph.Edges.Length];
    private double[] _rates = [];
    private Dense? _x;

    public double Work { get; private set; }

    public int Blocks { get; } = ModeCloud.BlocksFor(graph, 1);

    public double[] Resistances(double[] rates)
    {
        Work += 2e-10 * _green.Work + (6e-7 + 5e-8 * Blocks) * rates.Length;
        return _green.Of(_rates = rates, _resistances) ? _resistances : throw new ArithmeticException("the rates are too far apart for an elimination");
    }

    public double[] Slopes(double[] omega)
    {
        _green.Slope(omega, masses: false, _slopes);
        foreach (ref double slope in _slopes.AsSpan()) slope = Math.Max(0, -slope);
        return _slopes;
    }

    /// <summary>Powers of ρG. Half the power is enough, for they damp the fast modes completely.</summary>
    public void Filter(LaneBlock[] vectors, double rho, double power)
    {
        _x ??= new(graph.Nodes, vectors.Length * Lanes.Count);
        for (int b = 0; b < vectors.Length; b++)
            for (int i = 0; i < graph.Nodes; i++)
            {
                Span<double> row = _x.Row(i)[(b * Lanes.Count)..];
                Span<float> lanes = vectors[b][i];
                for (int c = 0; c < lanes.Length; c++) row[c] = lanes[c];
            }
        int degree = rho == 0 ? 1 : (int)(power / 4);
        for (int k = 0; k < degree; k++) _green.Solve(_x);
        double unit = rho == 0 ? 1 : Math.Pow(rho, degree);
        for (int b = 0; b < vectors.Length; b++)
            for (int i = 0; i < graph.Nodes; i++)
            {
                Span<double> row = _x.Row(i)[(b * Lanes.Count)..];
                Span<float> lanes = vectors[b][i];
                for (int c = 0; c < lanes.Length; c++) lanes[c] = (float)(unit * row[c]);
            }
    }

    public Survey Measure(double[]? omega, CancellationToken stop) =>
        new(SpectralSummary.Of(graph, _green, _rates),
            omega is null ? 0 : Reals.Dot(omega, _resistances),
            omega is null ? [] : Slopes(omega));
}
