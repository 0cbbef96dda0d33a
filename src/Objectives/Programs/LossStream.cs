namespace Gossip.Objectives.Programs;

/// <summary>
/// One loss a round, f₁, f₂, …: what an online learner meets. Vectors are padded (<see cref="Core.Padding"/>); nothing is allocated
/// per round.
/// </summary>
internal abstract class LossStream : IDisposable
{
    /// <summary>d.</summary>
    public abstract int Dimension { get; }

    /// <summary>t, the round whose loss is the present one; 0 before the first.</summary>
    public long Round { get; protected set; }

    /// <summary>T, how many rounds there are; null where nobody knows beforehand.</summary>
    public virtual long? Length => null;

    /// <summary>Moves on to the next round; false at the end.</summary>
    public abstract bool Next();

    /// <summary>Whether <see cref="Next"/> was false because nothing has come yet, not because nothing will.</summary>
    public virtual bool IsWaiting => false;

    /// <summary>f_t(x).</summary>
    public abstract double Value(ReadOnlySpan<double> x);

    /// <summary>Writes ∇f_t(x), padding zero, and returns f_t(x).</summary>
    public abstract double Gradient(ReadOnlySpan<double> x, Span<double> gradient);

    /// <summary>The same as a learner gets to see it: with privacy, the gradient is clipped and noisy.</summary>
    public virtual double Observe(ReadOnlySpan<double> x, Span<double> gradient) => Gradient(x, gradient);

    /// <summary>h ← h + factor·∇²f_t(x), d × d; false, and nothing is added, where nobody knows it.</summary>
    public virtual bool TryAddHessian(ReadOnlySpan<double> x, double factor, Span<double> h) => false;

    /// <summary>What the present round's sender expects its gradient to be; empty where nobody says.</summary>
    public virtual ReadOnlySpan<double> Hint => [];

    /// <summary>What is known of the distribution that f_t was drawn from; null where nobody knows.</summary>
    public virtual IEnvironment? Environment => null;

    /// <summary>Makes round t the present one again; false where rounds do not come twice.</summary>
    public virtual bool TryReturn(long round) => false;

    /// <summary>Another reader of the same losses, before its first round; null where rounds do not come twice.</summary>
    public virtual LossStream? Reader() => null;

    /// <inheritdoc/>
    public void Dispose()
    {
        Dispose(true);
        GC.SuppressFinalize(this);
    }

    /// <summary>Frees what it holds.</summary>
    protected virtual void Dispose(bool disposing)
    {
    }
}
