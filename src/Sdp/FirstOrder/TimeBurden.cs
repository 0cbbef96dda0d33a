using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Sdp.Algebra;

namespace Gossip.Sdp.FirstOrder;

/// <summary>The f of communications, paid for by prices of the nodes' time.</summary>
internal sealed class TimeBurden(RateProgram program, Resistances green) : CommunicationsBurden(program, green)
{
    private double[] _prices = [];

    private double Gain => Math.Sqrt(_modes.Trace / (2 * Program.Kappa * _omega.Sum()));

    public override double Bound(double scale, double[] budgets)
    {
        _prices = NodePrices.Cover(Program.Graph, Program.Costs, Slopes, budgets);
        return Gain / _prices.Sum();
    }

    public override DualPoint Capture()
    {
        double gain = Gain;
        return new([.. _modes.Rows(0.5).Select(z => z.ToImmutableArray())], [.. _omega], [.. new double[Rates.Length]], [.. _prices], 0) { Rates = [.. Rates.Select(rate => gain * rate)] };
    }

    public override (double Bound, DualPoint Dual) Exact(DualPoint captured)
    {
        var z = DualRounding.Rounded(captured.Z);
        double ratio = DualRounding.Trace(z) / (2 * Program.Kappa * captured.Omega.Sum());
        double[] omega = [.. captured.Omega.Select(w => ratio * w)], worth = DualRounding.Forms(Program.Graph, z);
        Green.Of(captured.Rates.AsSpan(), _resistances);
        Green.Slope(omega, masses: false, _sandwich);
        DenseKernels.AddScaled(-1, _sandwich, worth);
        double[] prices = NodePrices.Cover(Program.Graph, Program.Costs, worth, [.. captured.Budgets]);
        return (2 * Reals.Dot(omega, _resistances) / prices.Sum(), captured with { Z = z, Omega = [.. omega], Budgets = [.. prices] });
    }
}
