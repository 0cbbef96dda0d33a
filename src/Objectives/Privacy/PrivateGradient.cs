using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Terms;

namespace Gossip.Objectives.Privacy;

/// <summary>
/// DP-SGD as an objective: g = release/(qm) + l2·x. Whatever a method computes from such gradients costs no further privacy.
/// Values, μ and L are those of the plain objective, and are not protected.
/// </summary>
/// <param name="plain">An objective with rows, see <see cref="RowByRow.Of"/>.</param>
/// <param name="mechanism">Makes the releases.</param>
internal sealed class PrivateGradient(IObjective plain, GaussianMechanism mechanism) : IObjective, IDisposable
{
    private readonly IClippedRows _rows = RowByRow.Of(plain) ?? throw new ArgumentException("the objective has no rows", nameof(plain));
    private readonly double _weight = WeightedRows.Split(Minibatch.WholeOf(plain)).Weight;
    private readonly double _l2 = L2Of(plain);
    private readonly FreeIntercepts _free = FreeIntercepts.Of(plain);

    /// <summary>The objective without privacy.</summary>
    public IObjective Plain => plain;

    /// <summary>The standard deviation of the noise in each entry of a gradient.</summary>
    public double Deviation => mechanism.Sigma * mechanism.Clip * Scale;

    /// <inheritdoc/>
    public int Dimension => plain.Dimension;

    /// <inheritdoc/>
    public double Mu => plain.Mu;

    /// <inheritdoc/>
    public double L => plain.L;

    private double Scale => _weight / (mechanism.SamplingRate * _rows.Rows);

    /// <summary>The rows that an objective's gradients are meant to have; null for all.</summary>
    public static int? BatchOf(IObjective objective) => (objective as Minibatch)?.Batch ?? (objective as ProgramObjective)?.Batch;

    /// <summary>The factor of |x|²/2 in an objective. It does not depend on the rows, so its gradient has no noise.</summary>
    public static double L2Of(IObjective objective) => (Minibatch.WholeOf(objective) as IFiniteSum)?.L2 ?? (objective as ProgramObjective)?.L2 ?? 0;

    /// <summary>The draw for a second gradient of one event. Plain objectives repeat their batch; private ones must not repeat their noise.</summary>
    public static long Again(IObjective objective, long draw) => Composite.SmoothOf(objective) is PrivateGradient ? ~draw : draw;

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x) => plain.Value(x);

    /// <inheritdoc/>
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        mechanism.Release(_rows, x, draw, Dimension, gradient);
        double scale = Scale;
        for (int k = 0; k < gradient.Length; k++) gradient[k] = scale * gradient[k] + _l2 * x[k];
        _free.Release(1, x, gradient);
    }

    /// <inheritdoc/>
    public void Dispose() => (plain as IDisposable)?.Dispose();
}
