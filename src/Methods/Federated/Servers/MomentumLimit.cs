using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Methods.Federated;

/// <summary>
/// How large a server's steps with momentum may be. On equal parabolas a local round covers a share s of the way to the optimum. One cycle of
/// the clients' periods is then a matrix, whose spectral radius passes 1 at some η·s.
/// </summary>
/// <param name="Beta">β.</param>
/// <param name="LooksAhead">Whether it is Nesterov's momentum.</param>
/// <param name="Every">Rounds with updates between two changes of the momentum.</param>
public sealed record MomentumLimit(double Beta, bool LooksAhead, int Every = 1)
{
    private const int LongestCycle = 10_000;

    /// <summary>The least η·s that is unstable; infinite where none is up to <paramref name="most"/>, NaN where the cycle is too long to tell.</summary>
    /// <param name="clients">Of each client: in every how many rounds its update comes, and what it counts.</param>
    /// <param name="most">Where the search ends.</param>
    public double Of(IEnumerable<(int Period, double Weight)> clients, double most)
    {
        (int Period, double Weight)[] groups = [.. clients.GroupBy(client => client.Period, (period, alike) => (period, alike.Sum(client => client.Weight)))];
        int cycle = 0, heard = 0;
        do
        {
            if (++cycle > LongestCycle) return double.NaN;
            if (groups.Any(group => cycle % group.Period == 0)) heard++;
        }
        while (heard % Every != 0 || groups.Any(group => cycle % group.Period != 0));

        double low = 0, high = Math.Min(0.01, most);
        for (; IsStable(groups, cycle, high); (low, high) = (high, Math.Min(1.03 * high, most)))
            if (high == most) return double.PositiveInfinity;
        for (int halving = 0; halving < 30; halving++)
            (low, high) = IsStable(groups, cycle, (low + high) / 2) ? ((low + high) / 2, high) : (low, (low + high) / 2);
        return low;
    }

    /// <summary>The state is x and b: at the end of a cycle all clients have just got x.</summary>
    private bool IsStable((int Period, double Weight)[] groups, int cycle, double size)
    {
        Matrix<double> map = Matrix<double>.Build.DenseOfColumnArrays(After(1, 0), After(0, 1));
        return map.ForAll(entry => Math.Abs(entry) < 1e100) && map.Evd().EigenValues.All(λ => λ.Magnitude <= 1 + 1e-9);

        double[] After(double x, double b)
        {
            double[] bases = [.. groups.Select(_ => x)];
            double s = 0;
            for (int round = 1, heard = 0; round <= cycle; round++)
            {
                double? displacement = null;
                for (int k = 0; k < groups.Length; k++)
                    if (round % groups[k].Period == 0) displacement = (displacement ?? 0) - groups[k].Weight * bases[k];
                if (displacement is not { } step) continue;
                s += step;
                if (++heard % Every == 0)
                {
                    (b, s) = (Beta * b + s, 0);
                    step = LooksAhead ? step + Beta * b : b;
                }
                x += size * step;
                for (int k = 0; k < groups.Length; k++)
                    if (round % groups[k].Period == 0) bases[k] = x;
            }
            return [x, b];
        }
    }
}
