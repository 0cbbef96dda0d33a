namespace Gossip.Objectives.Programs;

/// <summary>What a program can be asked. The values are those of the protocol.</summary>
internal enum Operation
{
    /// <summary>What the node's objective is, as JSON.</summary>
    Describe,

    /// <summary>Take the file of vectors that the text names; y ← the point to start from.</summary>
    Start,

    /// <summary>y ← ∇f(x).</summary>
    Gradient,

    /// <summary>y ← x after some steps of the program's own optimizer.</summary>
    Train,

    /// <summary>f(x), with further numbers as JSON.</summary>
    Measure,

    /// <summary>Keep x, the model at the end, in the folder that the text names.</summary>
    Save,

    /// <summary>The loss that belongs to a draw alone, at x.</summary>
    Loss,

    /// <summary>The same as <see cref="Train"/> for several nodes at once, which the text names with their draws.</summary>
    TrainAll,

    /// <summary>y ← the sum of the clipped gradients of some rows; the text has the clip and the rows.</summary>
    ClippedSum,

    /// <summary>The model's outputs at x and the slopes of the loss in them, as JSON.</summary>
    Slopes,

    /// <summary>y ← the gradient of a surrogate around some outputs; the text has η, the outputs and their slopes.</summary>
    SurrogateGradient,
}
