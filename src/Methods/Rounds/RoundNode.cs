using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Losses;

namespace Gossip.Methods.Rounds;

/// <summary>
/// A node as the rule of a <see cref="RoundStep.Local"/> step sees it; valid during that call only. All vectors are aligned and padded
/// (<see cref="Padding"/>): entries past <see cref="Dimension"/> must stay zero. A rule runs on many threads and processes at once, so it
/// keeps all that it remembers in the rows. Checkpoints then hold it, and all runtimes compute the same bits.
/// </summary>
public abstract class RoundNode
{
    /// <summary>i, from 0.</summary>
    public abstract int Number { get; }

    /// <summary>k, from 0.</summary>
    public abstract long Round { get; }

    /// <summary>fᵢ. What is asked of it directly is not counted.</summary>
    public abstract IObjective Objective { get; }

    /// <summary>d.</summary>
    public int Dimension => Objective.Dimension;

    /// <summary>
    /// The entries of the model that no penalty may shrink, by <c>problem.free-intercept</c>. The gradient of each row has −l2·x in
    /// these entries, which cancels the quadratic term of an <see cref="IFiniteSum"/> there.
    /// </summary>
    public IEnumerable<int> FreePlaces => FreeIntercepts.Of(Objective).Places;

    /// <summary>The factor of <see cref="RoundMethod.Schedule"/> in this round, for the rule to apply; 1 without one.</summary>
    public abstract double StepFactor { get; }

    /// <summary>Whom it has heard in the gossip step before, in ascending order. Empty if the last step that sent in this round was no gossip step.</summary>
    public abstract ReadOnlySpan<int> Neighbours { get; }

    /// <summary>wᵢⱼ of these <see cref="Neighbours"/>.</summary>
    public abstract ReadOnlySpan<double> Weights { get; }

    /// <summary>A message of that gossip step from one of the <see cref="Neighbours"/>, as it has arrived.</summary>
    public abstract ReadOnlySpan<double> Heard(int neighbour, int message = 0);

    /// <summary>Row r, to be read and changed.</summary>
    public abstract Span<double> Row(int row);

    /// <summary>The k-th number of the rows from <paramref name="row"/> on, d to a row: a place for what is no vector.</summary>
    public ref double At(int row, int k = 0) => ref Row(row + k / Dimension)[k % Dimension];

    /// <summary>The k-th spare vector, set to zero by this call. It is lost after the step.</summary>
    public abstract Span<double> Spare(int k = 0);

    /// <summary>Writes ∇fᵢ(x), as one of the step's evaluations; each has a minibatch of its own.</summary>
    /// <exception cref="InvalidOperationException">the step has no evaluation left</exception>
    public void Gradient(ReadOnlySpan<double> x, Span<double> gradient) => Objective.Gradient(x, NextDraw(), gradient);

    /// <summary>fᵢ(x) over all of the node's data, as one of the step's evaluations.</summary>
    /// <exception cref="InvalidOperationException">the step has no evaluation left</exception>
    public double Value(ReadOnlySpan<double> x)
    {
        NextDraw();
        return Objective.Value(x);
    }

    /// <summary>Uses up one of the step's evaluations, and gives its <c>draw</c> for <see cref="IObjective.Gradient"/>.</summary>
    /// <exception cref="InvalidOperationException">none is left</exception>
    public abstract long NextDraw();

    /// <summary>The random numbers of this node, round and step, from their beginning.</summary>
    public abstract Draws Random();

    /// <summary>Random numbers that depend on the seed and on <paramref name="key"/> alone, and so are the same at all nodes.</summary>
    public abstract Draws Common(long key);
}
