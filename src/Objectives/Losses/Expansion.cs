namespace Gossip.Objectives.Losses;

/// <summary>The losses of a block of rows with their derivatives. Numbers by output stand at <c>output·Block + r</c>.</summary>
internal sealed class Expansion(int outputs)
{
    /// <summary>The rows of a block.</summary>
    public const int Block = Core.Kernels.Gram.Block;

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
    public int[] Chosen { get; } = new int[Block];

    /// <summary>The outputs for which buffers must have room. Kernels take four at a time.</summary>
    public static int RoomFor(int outputs) => outputs == 1 ? 1 : (outputs + 3) & -4;

    private static double[] Room(int outputs) => new double[RoomFor(outputs) * Block];
}
