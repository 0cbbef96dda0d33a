namespace Gossip.Sdp;

/// <summary>How well and how long to solve.</summary>
/// <param name="Gap">Certified relative gap at which to stop.</param>
/// <param name="MaxIterations">Iterations of one interior-point solution at most.</param>
/// <param name="Drop">Drop edges whose rates vanish, and solve again where that can improve the value.</param>
public sealed record SolverOptions(double Gap = 1e-9, int MaxIterations = 200, bool Drop = true)
{
    /// <summary>Edges beyond which a first-order method takes over from the interior point; with many nodes or a loose gap it does so earlier.</summary>
    public int MostDenseEdges { get; init; } = 2500;

    /// <summary>The gap that the first-order method is content with, where <see cref="Gap"/> asks for less.</summary>
    public double LargeGap { get; init; } = 0.005;

    /// <summary>Steps of one first-order solution at most; fewer where they are costly, so that it ends within minutes with the gap it has.</summary>
    public int MaxEvaluations { get; init; } = 6000;

    /// <summary>Told of every iteration, where given.</summary>
    public Action<SolverProgress>? Progress { get; init; }

    /// <summary>Ends the search with the best rates so far and their bound; with an <see cref="OperationCanceledException"/> before there are any.</summary>
    public CancellationToken Stop { get; init; }
}
