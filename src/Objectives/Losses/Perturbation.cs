using Gossip.Core;

namespace Gossip.Objectives;

/// <summary>A change of the rows' inputs that may depend on the model, such as an attack. It makes another objective of each node's, and of the test rows.</summary>
public abstract record Perturbation
{
    /// <summary>The objective in the place of <paramref name="plain"/>. A row's gradient must depend on no other row: privacy relies on that.</summary>
    /// <param name="plain">The loss of the rows as they are.</param>
    /// <param name="rows">These rows, after scaling.</param>
    /// <param name="inputs">How many of their first columns are inputs; a further one is the constant of <c>bias</c>.</param>
    /// <exception cref="InputException">It does not go with this loss.</exception>
    public abstract IFiniteSum Of(IFiniteSum plain, Table rows, int inputs);
}
