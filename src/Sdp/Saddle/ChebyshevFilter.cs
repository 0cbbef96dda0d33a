using System.Runtime.CompilerServices;
using Gossip.Topology;

namespace Gossip.Sdp.Saddle;

/// <summary>
/// Lets the modes of Λ below ρ grow and damps all others: Chebyshev's polynomial of the fourth kind at y = 1 − D⁻¹(Λ − ρΠ), D being the diagonal.
/// W₋₁ = −1, W₀ = 1 and W_(k+1) = 2yW_k − W_(k−1).
/// </summary>
internal sealed unsafe class ChebyshevFilter(Graph graph)
{
    private const int MostDegree = 40;

    private readonly LaneLaplacian _laplacian = new(graph);
    private LaneBlock[]? _before;

    /// <summary>Replaces the blocks by filtered ones, as in <see cref="IGreenSource.Filter"/>; gives the polynomial's degree.</summary>
    public int Apply(double[] rates, LaneBlock[] vectors, double rho, double power)
    {
        _laplacian.Of(rates);
        LaneBlock[] before = _before ??= [.. vectors.Select(_ => new LaneBlock(graph.Nodes))];
        int degree = rho == 0 ? 1 : (int)Math.Clamp(Math.Sqrt(1.5 * power * _laplacian.Degrees.Average() / rho), 2, MostDegree);
        Parallel.For(0, vectors.Length, b =>
        {
            for (int i = 0; i < graph.Nodes; i++) before[b].P[i] = -1 * vectors[b].P[i];
            Lanes mean = default;
            for (int k = 0; k < degree; k++)
            {
                mean = Step(vectors[b].P, before[b].P, mean, (float)rho);
                (vectors[b], before[b]) = (before[b], vectors[b]);
            }
        });
        return degree;
    }

    /// <summary>Overwrites W_(k−1) with W_(k+1), and gives the mean of that.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Lanes Step(Lanes* x, Lanes* next, Lanes mean, float rho)
    {
        (float[] inverses, float most) = (_laplacian.Inverses, 0.5f / rho);
        Lanes sum = default;
        for (int i = 0; i < inverses.Length; i++)
        {
            // a node whose degree is far below ρ would outgrow the range of the numbers
            float step = -2 * (inverses[i] < most ? inverses[i] : most);
            Lanes value = (2 * x[i] - next[i]).Plus(step, _laplacian.Row(i, x).Plus(-rho, x[i] - mean));
            next[i] = value;
            sum += value;
        }
        return 1f / inverses.Length * sum;
    }
}
