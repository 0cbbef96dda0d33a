namespace Gossip.Objectives;

/// <summary>Writes each row's gradient by its inputs at a + δ. Both spans hold one row after another, without padding.</summary>
public delegate void InputGradient(ReadOnlySpan<double> delta, Span<double> gradient);

/// <summary>Writes δ of some rows of <paramref name="width"/> inputs each, one row after another; it is zero on entry.</summary>
public delegate void InputMove(Span<double> delta, int width, InputGradient gradient);

/// <summary>A classifier that knows the gradient of its loss by the inputs, as networks do.</summary>
public interface IMovableRows : IFiniteSum, IPerturbed
{
    /// <summary>The same objective, whose rows are moved anew for each model.</summary>
    /// <param name="move">What moves them.</param>
    /// <param name="name">The move with its settings, which tells objectives apart.</param>
    /// <param name="trains">Whether value and gradient are those of the moved rows; else only <see cref="IPerturbed.PerturbedAccuracy"/> is.</param>
    IMovableRows Moved(InputMove move, string name, bool trains);
}
