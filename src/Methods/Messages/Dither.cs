using System.Numerics;
using Gossip.Core;

namespace Gossip.Methods.Messages;

/// <summary>
/// C(w) = (m/s)·⌊s·w/m + u⌋ with m the largest absolute entry, s <paramref name="Levels"/> and u uniform in (0, 1): right on average (Alistarh et al.,
/// "QSGD", 2017, who take the 2-norm for m).
/// </summary>
[Choice("dither", "few bits per number, with unbiased random rounding (after QSGD, Alistarh et al., 2017)")]
internal sealed record Dither([Key("levels on each side of zero; 127 take 8 bits per number, 7 take 4", Least = 1)] int Levels = 127)
    : MessageTransform
{
    /// <inheritdoc/>
    public override void Apply(Span<double> message, ref Draws draws)
    {
        double m = 0;
        foreach (double w in message) m = Math.Max(m, Math.Abs(w));
        if (!(m > 0) || !double.IsFinite(m)) return;
        for (int k = 0; k < message.Length; k++) message[k] = m / Levels * Math.Floor(Levels * message[k] / m + draws.Uniform());
    }

    /// <inheritdoc/>
    public override long Bytes(int d) => sizeof(double) + ((BitOperations.Log2(2 * (uint)Levels) + 1) * (long)d + 7) / 8;
}
