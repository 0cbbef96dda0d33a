namespace Gossip.Objectives;

/// <summary>What the same network has learned before.</summary>
/// <param name="Problem">The rows of that task, as its nodes held them.</param>
/// <param name="Model">The parameters at its end, padded.</param>
public sealed record EarlierTask(Problem Problem, double[] Model);
