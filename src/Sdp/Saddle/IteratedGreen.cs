using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Sdp.Saddle;

/// <summary>
/// G from products with Λ alone, for graphs whose elimination is dense. Estimates come from <see cref="MessagePassing"/>, corrected by what the last
/// <see cref="GreenPass"/> found. So short loops, which messages do not see, do not move the optimum.
/// </summary>
internal sealed class IteratedGreen(RateProgram program) : IGreenSource
{
    private readonly Graph _graph = program.Graph;
    private readonly MessagePassing _messages = new(program.Graph);
    private readonly ChebyshevFilter _filter = new(program.Graph);
    private readonly double[] _resistances = Each(program, 0), _slopes = Each(program, 0);
    private readonly double[] _resistanceFactors = Each(program, 1), _slopeFactors = Each(program, 1), _slopeRests = Each(program, 0);
    private double[] _rates = [];
    private bool _hasMeasured;

    public double Work { get; private set; }

    public int Blocks { get; } = ModeCloud.BlocksFor(program.Graph, program.Graph.Nodes <= 3000 ? 2 : 4);

    private double WorkOfProduct => 2.4e-9 * (2 * _graph.Edges.Length + 2 * _graph.Nodes);

    public double[] Resistances(double[] rates)
    {
        _rates = rates;
        if (!program.HoldsKappa) return _resistances;
        Work += 2e-7 * rates.Length;
        _messages.Forward(rates);
        for (int e = 0; e < rates.Length; e++) _resistances[e] = _resistanceFactors[e] * _messages.Resistances[e];
        return _resistances;
    }

    public double[] Slopes(double[] omega)
    {
        _messages.Backward(omega);
        for (int e = 0; e < omega.Length; e++) _slopes[e] = Math.Max(0, _slopeFactors[e] * _messages.Slopes[e] + _slopeRests[e]);
        return _slopes;
    }

    public void Filter(LaneBlock[] vectors, double rho, double power) => Work += WorkOfProduct * vectors.Length * (2 + _filter.Apply(_rates, vectors, rho, power));

    public Survey Measure(double[]? omega, CancellationToken stop)
    {
        double lambda2 = SecondEigenvalue.Of(_graph, _rates, stop);
        GreenPass pass = new(_graph, _rates, lambda2, omega is not null || program.Objective == RateObjective.Resistance, omega, stop);
        Work += 1.3 * WorkOfProduct * pass.Products;
        // errors at the first rates say nothing about the next ones, which are far away
        for (int e = 0; _hasMeasured && e < omega?.Length; e++)
        {
            _resistanceFactors[e] = pass.HighResistances[e] / _messages.Resistances[e];
            _slopeFactors[e] = Math.Clamp(pass.HighSecond[e] / (_messages.Slopes[e] + 1e-300), 0.3, 1.5);
            _slopeRests[e] = pass.HighSecond[e] - _slopeFactors[e] * _messages.Slopes[e];
        }
        _hasMeasured = true;
        return new(
            new((1 - SecondEigenvalue.Margin) * lambda2, pass.HighResistances.Max() / 2, (1 + GreenPass.Margin) * _graph.Nodes * pass.Trace),
            omega is null
                ? (1 - GreenPass.Margin) * pass.Trace
                : 2 * Reals.Dot(omega, pass.Resistances) - Reals.Dot(omega, pass.HighResistances),
            pass.HighSecond);
    }

    private static double[] Each(RateProgram program, double x) => [.. program.Costs.Select(_ => x)];
}
