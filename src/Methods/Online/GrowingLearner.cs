using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Online;

/// <summary>
/// A learner that needs no diameter, gradient bound or smoothness. Each coordinate has a radius r, and with c = 1/2 a round is
/// <code>
/// x_t = x̂_t − (c r/√S_{t−1}) M_t        x̂_{t+1} = x̂_t − (c r/√S_t) g_t        S_t = max g_s² + Σ (g_s − M_s)², over s ≤ t
/// </code>
/// after which r doubles if |x̂| has passed it. docs/methods/online.md derives <see cref="Bound"/>.
/// </summary>
internal sealed class GrowingLearner : IOnlineLearner
{
    /// <summary>c, the largest share of its radius that a coordinate moves in a round.</summary>
    private const double C = 0.5;

    private readonly Optimism _optimism;
    private readonly double[] _firstRadii;
    private readonly double[] _radii;
    private readonly double[] _centre;

    /// <summary>x̂, as seen from the centre of the box.</summary>
    private readonly double[] _hidden;
    private readonly double[] _played;
    private readonly double[] _hint;

    /// <summary>Σ (g_s − M_s)² of each coordinate.</summary>
    private readonly double[] _deviations;

    /// <summary>max g_s² of each coordinate.</summary>
    private readonly double[] _largest;

    /// <summary>c r/√S of each coordinate, between the two halves of a round.</summary>
    private readonly double[] _steps;

    internal GrowingLearner(GrowingMethod method, int dimension, ReadOnlySpan<double> start)
    {
        int length = Padding.Of(dimension);
        (Dimension, _optimism) = (dimension, method.Optimism);
        (_firstRadii, _hidden, _hint) = (new double[length], new double[length], new double[length]);
        (_deviations, _largest, _steps) = (new double[length], new double[length], new double[length]);
        (_centre, _played) = (new double[length], new double[length]);
        method.Centre.CopyTo(_centre, 0);
        (start.IsEmpty ? _centre : start).CopyTo(_played);
        for (int k = 0; k < dimension; k++)
            _hidden[k] = _played[k] - _centre[k];
        for (int k = 0; k < dimension; k++)
            _firstRadii[k] = Math.Max(method.FirstRadii?[k] ?? 1, Math.Abs(_hidden[k]));
        _radii = [.. _firstRadii];
    }

    /// <inheritdoc/>
    public int Dimension { get; }

    /// <inheritdoc/>
    public long Rounds { get; private set; }

    /// <inheritdoc/>
    public ReadOnlySpan<double> Point => _played;

    /// <inheritdoc/>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Learn(ReadOnlySpan<double> gradient)
    {
        Descend(gradient);
        _optimism.Predict(gradient, _hint);
        for (int k = 0; k < _played.Length; k += Vector256<double>.Count)
            (At(_hidden, k) - At(_steps, k) * At(_hint, k) + At(_centre, k)).CopyTo(_played, k);
        Rounds++;
    }

    /// <summary>
    /// An upper bound on Σ ⟨g_t, x_t − u⟩ so far, and so on the regret against u for any convex losses: the sum over the coordinates of
    /// √S ((1/c + 2c) r + (1 + 2/c) J |u|), where J counts the radii that a coordinate has had.
    /// </summary>
    public double Bound(ReadOnlySpan<double> u)
    {
        double sum = 0;
        for (int k = 0; k < Dimension; k++)
        {
            double phases = 1 + Math.ILogB(_radii[k] / _firstRadii[k]);
            sum +=
                Math.Sqrt(_largest[k] + _deviations[k])
                * ((1 / C + 2 * C) * _radii[k] + (1 + 2 / C) * phases * Math.Abs(u[k] - _centre[k]));
        }
        return sum;
    }

    /// <inheritdoc/>
    public void Save(BinaryWriter to)
    {
        to.Write(Rounds);
        to.WriteNumbers(_radii, _hidden, _played, _hint, _deviations, _largest);
    }

    /// <inheritdoc/>
    public void Load(BinaryReader from)
    {
        Rounds = from.ReadInt64();
        from.ReadNumbers(_radii, _hidden, _played, _hint, _deviations, _largest);
    }

    /// <inheritdoc/>
    public void Dispose() { }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<double> At(ReadOnlySpan<double> numbers, int k) => Vector256.Create(numbers[k..]);

    /// <summary>Moves the hidden iterate, and doubles the radii that it has passed. A coordinate without any gradient so far stays.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Descend(ReadOnlySpan<double> gradient)
    {
        for (int k = 0; k < _hidden.Length; k += Vector256<double>.Count)
        {
            Vector256<double> g = At(gradient, k);
            Vector256<double> miss = g - At(_hint, k);
            Vector256<double> deviation = At(_deviations, k) + miss * miss;
            Vector256<double> largest = Vector256.Max(At(_largest, k), g * g);
            Vector256<double> share = Vector256.Create(C) / Vector256.Sqrt(largest + deviation);
            share &= Vector256.GreaterThan(largest, Vector256<double>.Zero);
            Vector256<double> r = At(_radii, k);
            Vector256<double> hidden = At(_hidden, k) - share * r * g;
            r += r & Vector256.GreaterThan(Vector256.Abs(hidden), r);
            deviation.CopyTo(_deviations, k);
            largest.CopyTo(_largest, k);
            hidden.CopyTo(_hidden, k);
            r.CopyTo(_radii, k);
            (share * r).CopyTo(_steps, k);
        }
    }
}
