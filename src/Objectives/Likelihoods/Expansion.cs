namespace Gossip.Objectives.Likelihoods;

/// <summary>The losses of a block of rows with their derivatives. Numbers by output stand as in <see cref="Design"/>.</summary>
internal sealed class Expansion(int outputs)
{
    /// <summary>The predictions t, with the offsets.</summary>
    public double[] Predictions { get; } = Room(outputs);

    /// <summary>The targets b. Softmax has its class as the first output.</summary>
    public double[] Targets { get; } = Room(outputs);

    /// <summary>φ(t; b), summed over the outputs.</summary>
    public double[] Values { get; } = Room(1);

    /// <summary>φ′(t; b).</summary>
    public double[] Slopes { get; } = Room(outputs);

    /// <summary>The diagonal of φ″(t; b).</summary>
    public double[] Curvatures { get; } = Room(outputs);

    /// <summary>The probabilities p of softmax, whose φ″ is −pₒpₒ′ off the diagonal; zeros for other losses.</summary>
    public double[] Shares { get; } = Room(outputs);

    /// <summary>The predicted class of each row.</summary>
    public int[] Chosen { get; } = new int[Design.Block];

    private static double[] Room(int outputs) => new double[Design.Room(outputs) * Design.Block];
}
