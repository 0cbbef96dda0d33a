namespace Gossip.Methods.Fits;

/// <summary>
/// Minimises gᵀ(y − x) + (y − x)ᵀH(y − x)/2 plus absolute values, within bounds. Sweeps over the coordinates find which of them rest at
/// zero or at a bound, and a linear solve for the others finishes. So zeros and bounds are exact.
/// </summary>
internal sealed class ProximalStep
{
    private const int MostRounds = 200,
        Sweeps = 5;

    private readonly Symmetric _h;
    private readonly Kink[] _kinks;
    private readonly int[] _columns;
    private readonly double[] _y;
    private readonly double[] _slopes;

    private ProximalStep(Symmetric h, double[] g, double[] x, Kink[] kinks, int[] columns) =>
        (_h, _kinks, _columns, _y, _slopes) = (h, kinks, columns, [.. x], [.. g]);

    /// <summary>The minimiser y, which differs from x only in the given columns.</summary>
    public static double[] Minimiser(Symmetric h, double[] g, double[] x, Kink[] kinks, int[] columns)
    {
        ProximalStep step = new(h, g, x, kinks, columns);
        double size = 0;
        for (int round = 0; round < MostRounds; round++)
        {
            double moved = step.Sweep();
            size = Math.Max(size, moved);
            if (moved <= 1e-24 * size)
                break;
            for (int sweep = 1; sweep < Sweeps; sweep++)
                step.Sweep();
            // Each solve that ends early lets one more coordinate rest.
            while (!step.Solve()) { }
        }
        return step._y;
    }

    /// <summary>Minimises over each coordinate in turn; returns the sum of the squared moves, in the metric of H's diagonal.</summary>
    private double Sweep()
    {
        double moved = 0;
        foreach (int k in _columns)
        {
            double h = _h[k][k];
            double next = h > 0 ? _kinks[k].Minimiser(_y[k], _slopes[k], h) : _y[k];
            double change = next - _y[k];
            // A move in the last digits is rounding.
            moved += Math.Abs(change) > 1e-13 * Math.Abs(next) ? h * change * change : 0;
            Move(k, next);
        }
        return moved;
    }

    /// <summary>Moves toward the minimiser over the coordinates that do not rest; returns whether no bound or corner was in the way.</summary>
    private bool Solve()
    {
        int[] moving = Array.FindAll(_columns, k => !_kinks[k].Holds(_y[k]));
        double[] downhill = new double[_y.Length];
        foreach (int k in moving)
            downhill[k] = -_kinks[k].Slope(_y[k], _slopes[k]);
        double[] step = new Factor(_h, moving).Solve(downhill);
        (double size, int first, double end) = (1, -1, 0);
        foreach (int k in moving)
        {
            double stop = _kinks[k].Stop(_y[k], _y[k] + step[k]);
            if (stop != _y[k] + step[k] && (stop - _y[k]) / step[k] <= size)
                (size, first, end) = ((stop - _y[k]) / step[k], k, stop);
        }
        foreach (int k in moving)
            Move(k, k == first ? end : _kinks[k].Stop(_y[k], _y[k] + size * step[k]));
        return first < 0;
    }

    private void Move(int k, double to)
    {
        if (to != _y[k])
            FitVectors.Add(to - _y[k], _h[k], _slopes);
        _y[k] = to;
    }
}
