using Gossip.Core;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Programs;

namespace Gossip.Objectives;

/// <summary>
/// An objective with each row's loss replaced by a parabola in the model's outputs z: q(w) = mean[sᵀz(w) + |z(w) − z(x)|²/(2η)] + (l2/2)|w|²,
/// where s are the slopes of the loss at an anchor x. Linear models have it, and programs that serve their outputs. Vectors are padded.
/// </summary>
/// <param name="f">The objective.</param>
public readonly struct TargetSurrogate(IObjective f)
{
    /// <summary>How many numbers describe an anchor; 0 where the objective does not show its outputs.</summary>
    public int Length => f is ProgramObjective program ? 2 * program.Outputs : Linear is null ? 0 : 2 * Padding.Of(f.Dimension);

    /// <summary>The greatest curvature of a row's loss in its outputs: q lies above f for η up to its inverse. Infinite where it is not known.</summary>
    public double Curvature => Linear?.MaxCurvature ?? double.PositiveInfinity;

    private IRowHessians? Linear => ((f as Minibatch)?.Full ?? f) as IRowHessians;

    /// <summary>Asks the loss, once, and writes <see cref="Length"/> numbers.</summary>
    public void Anchor(ReadOnlySpan<double> x, long draw, Span<double> anchor)
    {
        if (f is ProgramObjective program)
        {
            program.Slopes(x, draw, anchor);
            return;
        }
        x.CopyTo(anchor);
        f.Gradient(x, draw, anchor[x.Length..]);
    }

    /// <summary>Writes ∇q(w), without asking the loss.</summary>
    public void Gradient(ReadOnlySpan<double> w, long draw, ReadOnlySpan<double> anchor, double eta, Span<double> gradient)
    {
        if (f is ProgramObjective program)
        {
            program.SurrogateGradient(w, draw, anchor, eta, gradient);
            return;
        }
        // ∇f(x) + (mean aaᵀ/η + l2)(w − x), for each output
        (IRowHessians rows, Minibatch? batch) = (Linear!, f as Minibatch);
        int count = batch?.Batch ?? rows.Rows, p = rows.Width;
        double[] a = new double[p];
        for (int k = 0; k < w.Length; k++) gradient[k] = anchor[w.Length + k] + rows.L2 * (w[k] - anchor[k]);
        for (int r = 0; r < count; r++)
        {
            rows.CopyRow(batch?.Row(draw, r) ?? r, a);
            for (int first = 0; first < f.Dimension; first += p)
            {
                double moved = 0;
                for (int k = 0; k < p; k++) moved += a[k] * (w[first + k] - anchor[first + k]);
                moved /= eta * count;
                for (int k = 0; k < p; k++) gradient[first + k] += moved * a[k];
            }
        }
    }
}
