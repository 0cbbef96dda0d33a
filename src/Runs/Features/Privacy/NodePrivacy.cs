namespace Gossip.Experiments.Trust;

/// <summary>What one node or client has spent.</summary>
/// <param name="Name">Its name or number.</param>
/// <param name="Epsilon">ε, by the exact accountant.</param>
/// <param name="Releases">Its noisy gradients, the uses of its most used row, or its rounds.</param>
/// <param name="SamplingRate">q.</param>
/// <param name="Noise">σ.</param>
public sealed record NodePrivacy(string Name, double Epsilon, double Releases, double SamplingRate, double Noise);
