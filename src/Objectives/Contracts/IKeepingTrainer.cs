namespace Gossip.Objectives.Contracts;

/// <summary>An objective whose own optimizer can go on where it was. The caller keeps the state, so checkpoints have it too.</summary>
internal interface IKeepingTrainer
{
    /// <summary>How many vectors of the model's length the state has; 0 where the optimizer cannot go on.</summary>
    int StateRows { get; }

    /// <summary>As <see cref="ITrainer.Train"/>, and changes the <paramref name="state"/>: padded rows, all zero before the first step.</summary>
    void Train(ReadOnlySpan<double> x, long draw, int steps, Span<double> trained, Span<double> state);
}
