namespace Gossip.Objectives;

/// <summary>A classifier of rows that can show what goes into its dense layers, and the gradients at what comes out.</summary>
public interface ILayered : IFiniteSum
{
    /// <summary>The layers, which hold all of x between them; none where the network has other parameters, or hides its layers.</summary>
    IReadOnlyList<Layer> Layers { get; }

    /// <summary>One pass over all rows with the parameters x: for a few hundred rows at a time, a view of each layer.</summary>
    /// <param name="x">The parameters, padded.</param>
    /// <param name="withGradients">Whether <see cref="LayerView.Gradients"/> are wanted, which takes a pass back for each class.</param>
    /// <exception cref="InvalidOperationException">There are no <see cref="Layers"/>.</exception>
    IEnumerable<IReadOnlyList<LayerView>> Pass(double[] x, bool withGradients);

    /// <summary>The networks behind the nodes of a problem; null unless all have <see cref="Layers"/>.</summary>
    static ILayered[]? Of(Problem problem) =>
        problem.Objectives.Select(Minibatch.WholeOf).OfType<ILayered>().Where(f => f.Layers.Count > 0).ToArray() is var all && all.Length == problem.Nodes ? all : null;
}
