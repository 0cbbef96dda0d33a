using System.Runtime.CompilerServices;

namespace Gossip.Sdp.Saddle;

/// <summary>Conjugate gradients for Λx = b on 32 vectors at once, with the diagonal as preconditioner.</summary>
internal sealed unsafe class LaneSolver(int nodes)
{
    private const int MostSteps = 1000;

    private readonly LaneBlock _direction = new(nodes), _image = new(nodes);

    /// <summary>b, summing to zero; the solver overwrites it.</summary>
    public LaneBlock Right { get; } = new(nodes);

    /// <summary>x, summing to zero.</summary>
    public LaneBlock Solution { get; } = new(nodes);

    /// <summary>Solves until the residual has fallen by a factor; gives the number of steps, or null if it does not.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int? Solve(LaneLaplacian laplacian, float tolerance)
    {
        Lanes* x = Solution.P, r = Right.P, p = _direction.P, q = _image.P;
        float[] inverses = laplacian.Inverses;
        Lanes rho = default;
        for (int i = 0; i < inverses.Length; i++)
        {
            x[i] = default;
            p[i] = inverses[i] * r[i];
            rho = rho.Plus(p[i], r[i]);
        }
        Lanes target = tolerance * tolerance * rho, mean = default;
        for (int step = 1; step < MostSteps; step++)
        {
            Lanes length = rho.Over(Multiply(laplacian, p, q)), next = Descend(inverses, -1 * length, q, r, ref mean);
            Turn(inverses, length, next.Over(rho), x, r, p);
            // a lane that has converged stands still, or rounding errors would grow in it
            rho = next.Above(target);
            if (rho.Sum() != 0) continue;
            Solution.Centre();
            return step;
        }
        return null;
    }

    /// <summary>q ← Λp; gives pᵀq.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static Lanes Multiply(LaneLaplacian laplacian, Lanes* p, Lanes* q)
    {
        Lanes curvature = default;
        for (int i = 0; i < laplacian.Degrees.Length; i++)
        {
            Lanes row = laplacian.Row(i, p);
            q[i] = row;
            curvature = curvature.Plus(row, p[i]);
        }
        return curvature;
    }

    /// <summary>Also removes the mean that rounding left in the last residual, which no step could reduce.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static Lanes Descend(float[] inverses, Lanes length, Lanes* q, Lanes* r, ref Lanes mean)
    {
        Lanes rho = default, sum = default;
        for (int i = 0; i < inverses.Length; i++)
        {
            Lanes rest = (r[i] - mean).Plus(length, q[i]);
            sum += rest;
            r[i] = rest;
            rho = rho.Plus(inverses[i] * rest, rest);
        }
        mean = 1f / inverses.Length * sum;
        return rho;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Turn(float[] inverses, Lanes length, Lanes keep, Lanes* x, Lanes* r, Lanes* p)
    {
        for (int i = 0; i < inverses.Length; i++)
        {
            x[i] = x[i].Plus(length, p[i]);
            p[i] = (inverses[i] * r[i]).Plus(keep, p[i]);
        }
    }
}
