namespace Gossip.Objectives.Contracts;

/// <summary>What a sum of gradients on a device does beside adding.</summary>
/// <param name="WantsLoss">Whether the losses are summed too.</param>
/// <param name="Clip">The length to which each row's gradient is shortened; null for none.</param>
internal readonly record struct RowSumOptions(bool WantsLoss = false, double? Clip = null);
