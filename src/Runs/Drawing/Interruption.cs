namespace Gossip.Runs.Drawing;

/// <summary>A span of a cluster's seconds in which nodes were away or moved. Plots mark it with a band.</summary>
/// <param name="Words">What happened, and how long it took.</param>
/// <param name="From">The seconds of the run at its start.</param>
/// <param name="To">The seconds of the run at its end.</param>
internal sealed record Interruption(string Words, double From, double To);
