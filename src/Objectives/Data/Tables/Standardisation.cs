namespace Gossip.Objectives;

/// <summary>What gave features mean 0 and deviation 1: (feature − mean)·factor.</summary>
internal sealed record Standardisation(double[] Means, double[] Factors, IReadOnlyList<string> Notes);
