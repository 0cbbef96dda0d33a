namespace Gossip.Core.Randomness;

/// <summary>Noise of a simulation, with the same bits on every runtime. It protects nothing from those who know the seed.</summary>
/// <param name="seed">The root seed.</param>
/// <param name="node">Whose it is.</param>
internal sealed class SeededNoise(ulong seed, int node) : Noise
{
    private readonly CounterStream _streams = new(seed, RandomStreamId.Privacy, node);

    /// <inheritdoc/>
    protected override void Fill(long stream, int first, Span<ulong> bits)
    {
        CounterStream words = new(_streams.Bits(stream));
        for (int k = 0; k < bits.Length; k++) bits[k] = words.Bits(first + k);
    }
}
