using Gossip.Core;
using Gossip.Methods.Messages;

namespace Gossip.Papers;

/// <summary>
/// Codebooks c and mappings m that are learned jointly for each message (after Yvinec, Dapogny and Bailly, "Network memory footprint compression through
/// jointly learnable codebooks and mappings", 2023). They minimise Σ (w_k − c[m_k])² in turns, as in Lloyd's algorithm:
/// m_k ← the nearest level of w_k, and c_j ← the mean of the w_k with m_k = j. Each part of a message has a codebook, so no number names its own.
/// </summary>
/// <param name="Bits">A codebook has 2^bits levels, sent as 32-bit floats.</param>
/// <param name="Codebooks">The number of equally long parts.</param>
[Choice("codebook", "few bits per number, with levels that are learned for each message (after Yvinec et al., 2023)")]
internal sealed record Codebook(
    [Key("bits per number", Least = 1, Most = 8)] int Bits = 4,
    [Key("equally long parts of a message, each with levels of its own", Least = 1)] int Codebooks = 1) : MessageTransform
{
    private const int Turns = 30;

    /// <inheritdoc/>
    public override void Apply(Span<double> message, ref Draws draws)
    {
        for (long k = 0, d = message.Length, parts = Math.Min(Codebooks, d); k < parts; k++) Learn(message[(int)(k * d / parts)..(int)((k + 1) * d / parts)]);
    }

    /// <inheritdoc/>
    public override long Bytes(int d) => ((long)Math.Min(Codebooks, d) * sizeof(float) << Bits) + ((long)Bits * d + 7) / 8;

    private void Learn(Span<double> w)
    {
        Span<double> c = stackalloc double[1 << Bits], sums = stackalloc double[c.Length], counts = stackalloc double[c.Length];
        // the first levels are numbers of the message, each as far from those before as can be
        c.Fill(w[0]);
        for (int j = 1; j < c.Length; j++)
        {
            double widest = 0;
            foreach (double value in w)
                if (Math.Abs(value - c[Nearest(c[..j], value)]) is var gap && gap > widest) (widest, c[j]) = (gap, value);
            c[..(j + 1)].Sort();
        }
        for (int turn = 0; turn < Turns && w.Length > c.Length; turn++)
        {
            sums.Clear();
            counts.Clear();
            foreach (double value in w)
            {
                int m = Nearest(c, value);
                (sums[m], counts[m]) = (sums[m] + value, counts[m] + 1);
            }
            for (int j = 0; j < c.Length; j++)
                if (counts[j] > 0) c[j] = sums[j] / counts[j];
            c.Sort();
        }
        foreach (ref double value in w)
            if (double.IsFinite(value)) value = (float)c[Nearest(c, value)];
    }

    /// <summary>Among ascending levels.</summary>
    private static int Nearest(ReadOnlySpan<double> c, double value)
    {
        (int low, int high) = (0, c.Length - 1);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = 2 * value > c[middle] + c[middle + 1] ? (middle + 1, high) : (low, middle);
        }
        return low;
    }
}
