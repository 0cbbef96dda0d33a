namespace Gossip.Objectives.Contracts;

/// <summary>An objective that may have an optimizer of its own.</summary>
internal interface ITrainer : IObjective
{
    /// <summary>Whether it has.</summary>
    bool CanTrain { get; }

    /// <summary>Writes where so many of its own steps lead from x; vectors as for <see cref="IObjective.Gradient"/>.</summary>
    /// <param name="x">The point to begin at.</param>
    /// <param name="draw">The number of the first step among the node's gradients.</param>
    /// <param name="steps">K.</param>
    /// <param name="trained">The point reached.</param>
    void Train(ReadOnlySpan<double> x, long draw, int steps, Span<double> trained);

    /// <summary>The most objectives, this one among them, that are trained faster at once; 1: each is better trained alone.</summary>
    int Together { get; }

    /// <summary>Trains several, this one among them, at once.</summary>
    /// <param name="group">Each with the number of its first step.</param>
    /// <param name="steps">K.</param>
    /// <param name="x">The point that the k-th begins at.</param>
    /// <param name="trained">Where the point goes that it reaches.</param>
    void TrainAll(IReadOnlyList<(ITrainer Objective, long Draw)> group, int steps, Func<int, Span<double>> x, Func<int, Span<double>> trained);
}
