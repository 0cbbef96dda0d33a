using Gossip.Objectives.Programs;

namespace Gossip.Methods.Online;

/// <summary>
/// An online method as a value: what a round does with a gradient. A <see cref="LearnerMethod"/> is four independent choices, an
/// <see cref="EnsembleMethod"/> many learners under one that weighs them.
/// </summary>
public abstract record OnlineMethod
{
    /// <summary>The name an experiment file knows it by.</summary>
    public required string Name { get; init; }

    /// <summary>X.</summary>
    public required Domain Domain { get; init; }

    /// <summary>A learner before its first round. <paramref name="start"/> is x₁, of length d or padded; the domain's centre where it is empty.</summary>
    public abstract IOnlineLearner Start(int dimension, ReadOnlySpan<double> start = default);

    /// <summary>The same for a learner that may look at the rows of its stream.</summary>
    internal virtual IOnlineLearner StartOn(LossStream stream, ReadOnlySpan<double> start) => Start(stream.Dimension, start);
}
