namespace Gossip.Objectives.Programs;

/// <summary>The losses of a node's draws, as a program serves them: round t has draw t − 1. Rounds can be returned to, as answers depend on the draw alone.</summary>
/// <param name="program">The program, which ends with the stream; null for a reader of another stream.</param>
/// <param name="f">The node's objective.</param>
/// <param name="rounds">T.</param>
internal sealed class ProgramStream(ObjectiveProgram? program, ProgramObjective f, long rounds) : LossStream
{
    /// <inheritdoc/>
    public override int Dimension => f.Dimension;

    /// <inheritdoc/>
    public override long? Length => rounds;

    /// <inheritdoc/>
    public override bool Next()
    {
        if (Round >= rounds) return false;
        Round++;
        return true;
    }

    /// <inheritdoc/>
    public override double Value(ReadOnlySpan<double> x) => f.Loss(x, Round - 1);

    /// <inheritdoc/>
    public override double Gradient(ReadOnlySpan<double> x, Span<double> gradient)
    {
        f.Gradient(x, Round - 1, gradient);
        return f.Loss(x, Round - 1);
    }

    /// <inheritdoc/>
    public override bool TryReturn(long round)
    {
        Round = round;
        return true;
    }

    /// <inheritdoc/>
    public override LossStream Reader() => new ProgramStream(null, f, rounds);

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        if (disposing) program?.Dispose();
        base.Dispose(disposing);
    }
}
