using Gossip.Core;
using Gossip.Methods.Rounds;
using Gossip.Topology;

namespace Gossip.Methods.Predictions;

/// <summary>
/// Tries a method on rounds with given weights, for which no theorem gives a useful step size. Each node minimises hᵢx²/2 from a random start,
/// with all curvatures at their largest, and with random ones of them at zero.
/// </summary>
internal static class StabilityProbe
{
    private const int LeastRounds = 200, MostRounds = 100_000;

    /// <summary>The share of the nodes that have the largest curvature, in each trial.</summary>
    private static readonly double[] s_curved = [1, 0.8, 0.5, 0.5, 0.2];

    /// <summary>Whether some trial ends further from the optimum than it began, after 30 times as long as the weights need to mix.</summary>
    public static bool Grows(RoundMethod method, MixingRounds rounds, double curvature)
    {
        int n = rounds.Nodes, length = (int)Math.Clamp(30 * rounds.Count / (1 - rounds.Left), LeastRounds, MostRounds);
        RoundStep[] sends = [.. method.Rounds[^1].Where(step => step.Kind != StepKind.Gradient)];
        int[] sendOf = [.. sends.Index().Where(send => send.Item.Kind == StepKind.Gossip).SelectMany(send => send.Item.Takes.Select(_ => send.Index))];
        return s_curved.Index().Any(trial =>
        {
            Draws draws = new CounterStream(0, RandomStreamId.Solver, trial.Index).From();
            double[] h = new double[n], start = new double[n];
            for (int i = 0; i < n; i++) (h[i], start[i]) = (i == 0 || draws.Uniform() < trial.Item ? curvature : 0, draws.Uniform() - 0.5);
            int calls = 0;
            RoundMap map = new(method, [.. method.Rows.Select(_ => 1.0)], n,
                (x, y) => { for (int i = 0; i < n; i++) y[i] = h[i] * x[i]; },
                (x, y) => rounds.Laplacians[(calls / sendOf.Length * sends.Length + sendOf[calls++ % sendOf.Length]) % rounds.Count].Multiply(x, y),
                (x, y) => y.Fill(x.ToArray().Average()));
            double[] rows = [.. method.Start.SelectMany(s => start.Select(x => s * x))];
            double first = Spans.Norm(start), size = first;
            for (int k = 0; k < length && size < 1e6 * first && size > 1e-12 * first; k++)
            {
                map.Apply(rows, rows);
                Array.Clear(start);
                for (int r = 0; r < method.Rows.Length; r++) Spans.Add(method.Estimate[r], rows.AsSpan(r * n, n), start);
                size = Spans.Norm(start);
            }
            return !(size < first);
        });
    }
}
