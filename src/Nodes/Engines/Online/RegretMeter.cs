using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Online;
using Gossip.Objectives.Programs;

namespace Gossip.Nodes.Engines.Online;

/// <summary>
/// Sums a run up round by round: what the learner paid and what comparators would have, how the environment varied, and what the
/// path-wise inequality needs. Allocates nothing.
/// </summary>
internal sealed class RegretMeter
{
    private enum Sums { Loss, Fixed, Moving, Along, Moves, Deviation, LargestGradient, Square, Variance, Variation, LargestVariance, LargestVariation, Count }

    private readonly Domain _domain;
    private readonly Comparators _comparators;
    private readonly int _dimension;
    private readonly double[] _sums = new double[(int)Sums.Count];
    private readonly double[] _gradients, _targets, _previous, _minimiser;

    /// <summary>A meter before the first round.</summary>
    public RegretMeter(Domain domain, int dimension, Comparators comparators)
    {
        (_domain, _dimension, _comparators) = (domain, dimension, comparators);
        int length = Padding.Of(dimension);
        (_gradients, _targets, _previous, _minimiser) = (new double[length], new double[length], new double[length], new double[length]);
    }

    /// <summary>t.</summary>
    public long Rounds { get; private set; }

    /// <summary>Σ f_t(x_t).</summary>
    public double Loss => this[Sums.Loss];

    /// <summary>Σ f_t(x_t) − f_t(u) against the fixed comparator; NaN without one.</summary>
    public double Regret => _comparators.Fixed is null ? double.NaN : this[Sums.Loss] - this[Sums.Fixed];

    /// <summary>Against the sequence: Σ F_t(x_t) − F_t(argmin F_t) where the environment is known, Σ f_t(x_t) − f_t(u_t) else; NaN without.</summary>
    public double DynamicRegret => Rounds == 0 || _hasSequence ? this[Sums.Moving] : double.NaN;

    /// <summary>max over u in X of Σ ⟨g_t, x_t − u⟩.</summary>
    public double LinearRegret
    {
        get
        {
            double[] u = new double[_gradients.Length];
            _domain.Minimise(_gradients, u, _dimension);
            return this[Sums.Along] - Vectors.Dot(_gradients, u);
        }
    }

    /// <summary>V = Σ |g_t − M_t|² with M_t = g_{t−1}.</summary>
    public double Deviation => this[Sums.Deviation];

    /// <summary>Σ_{t≥2} |x_t − x_{t−1}|².</summary>
    public double Moves => this[Sums.Moves];

    /// <summary>max |g_t|.</summary>
    public double LargestGradient => Math.Sqrt(this[Sums.LargestGradient]);

    /// <summary>σ²_{1:T} of a known environment; NaN else.</summary>
    public double Variance => _isKnown ? this[Sums.Variance] : double.NaN;

    /// <summary>Σ²_{1:T}.</summary>
    public double Variation => _isKnown ? this[Sums.Variation] : double.NaN;

    /// <summary>The largest summand of σ².</summary>
    public double LargestVariance => this[Sums.LargestVariance];

    /// <summary>The largest summand of Σ².</summary>
    public double LargestVariation => this[Sums.LargestVariation];

    private bool _isKnown, _hasSequence;

    private ref double this[Sums sum] => ref _sums[(int)sum];

    /// <summary>Takes round t: x_t was played, f_t came, with value and gradient there; <paramref name="before"/> is g_{t−1}.</summary>
    public void Observe(LossStream stream, ReadOnlySpan<double> x, double loss, ReadOnlySpan<double> gradient, ReadOnlySpan<double> before)
    {
        Pay(stream, loss);
        if (stream.Environment is { } environment)
        {
            _isKnown = true;
            if (_comparators.Sequence.Count == 0)
            {
                _hasSequence = true;
                Comparators.Minimise(environment.IsLinear, environment.Centre, _domain, _dimension, _minimiser);
                this[Sums.Moving] += environment.Expected(x) - environment.Expected(_minimiser);
            }
            (double variance, double variation) = (environment.Variance, environment.Variation);
            this[Sums.Variance] += variance;
            this[Sums.Variation] += variation;
            this[Sums.LargestVariance] = Math.Max(this[Sums.LargestVariance], variance);
            this[Sums.LargestVariation] = Math.Max(this[Sums.LargestVariation], variation);
        }
        this[Sums.Along] += Vectors.Dot(gradient, x);
        this[Sums.Deviation] += Vectors.SquaredDistance(gradient, before);
        this[Sums.LargestGradient] = Math.Max(this[Sums.LargestGradient], Vectors.Dot(gradient, gradient));
        if (Rounds > 1) this[Sums.Moves] += Vectors.SquaredDistance(x, _previous);
        x.CopyTo(_previous);
        Vectors.Add(1, gradient, _gradients);
        // of ½|x − b|² it is b = x − g
        Vectors.Combine(x, -1, gradient, _minimiser);
        this[Sums.Square] += Vectors.Dot(_minimiser, _minimiser);
        Vectors.Add(1, _minimiser, _targets);
    }

    /// <summary>Takes only the loss of round t, which is enough for regrets against given comparators.</summary>
    internal void Pay(LossStream stream, double loss)
    {
        Rounds++;
        this[Sums.Loss] += loss;
        if (_comparators.Fixed is { } u) this[Sums.Fixed] += stream.Value(u);
        if (_comparators.Sequence.Count > 0)
        {
            _hasSequence = true;
            this[Sums.Moving] += loss - stream.Value(_comparators.At(Rounds));
        }
    }

    /// <summary>Σ f_t(x_t) − min over X of Σ f_t, for losses ⟨b_t, x⟩ or ½|x − b_t|².</summary>
    public double HindsightRegret(bool isLinear)
    {
        double[] best = new double[_targets.Length];
        if (Rounds == 0) return 0;
        if (isLinear)
        {
            _domain.Minimise(_gradients, best, _dimension);
            return Loss - Vectors.Dot(_gradients, best);
        }
        _targets.CopyTo(best, 0);
        Vectors.Scale(1.0 / Rounds, best);
        _domain.Project(best, _dimension);
        return Loss - (this[Sums.Square] - 2 * Vectors.Dot(best, _targets) + Rounds * Vectors.Dot(best, best)) / 2;
    }

    /// <summary>Writes all of it.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(Rounds);
        to.Write(_isKnown);
        to.Write(_hasSequence);
        to.WriteNumbers(Everything);
    }

    /// <summary>Reads it.</summary>
    public void Load(BinaryReader from)
    {
        (Rounds, _isKnown, _hasSequence) = (from.ReadInt64(), from.ReadBoolean(), from.ReadBoolean());
        from.ReadNumbers(Everything);
    }

    private double[][] Everything => [_sums, _gradients, _targets, _previous];
}
