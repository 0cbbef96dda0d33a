namespace Gossip.Methods.Federated;

/// <summary>
/// The norm test of AdAdaGrad (Lau, Liu and Kolar, 2024): batches grow until the noise of a step is at most θ times its length.
/// The server has to apply it, since a client's own gradient does not vanish at the optimum.
/// </summary>
/// <param name="First">Rows of the first batches, at least 2.</param>
/// <param name="Largest">The most rows that a client has.</param>
/// <param name="Theta">θ.</param>
public sealed record BatchGrowth(int First, int Largest, double Theta)
{
    /// <summary>B after a step D whose variance is <paramref name="noise"/>/B: ⌈noise/(θ²|D|²)⌉, and never less than before.</summary>
    public int After(int size, double noise, double squaredLength) =>
        Math.Ceiling(noise / (Theta * Theta * squaredLength)) is var wanted && wanted > size ? (int)Math.Min(wanted, Math.Max(size, Largest)) : size;
}
