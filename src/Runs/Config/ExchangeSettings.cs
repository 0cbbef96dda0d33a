using Gossip.Core;
using Gossip.Methods.Messages;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>exchange</c>: in how many bits two nodes agree.</summary>
public sealed record ExchangeSettings(
    [Key("bits per number: 8 | 4 | 2; default: 64, uncompressed. Exact methods stay exact: measured, not proven")] int? Bits = null) : IChecked
{
    /// <summary>τ of robust gossip.</summary>
    [Key("against liars: the largest difference to a neighbour that a node takes (docs/how-to/lying-nodes.md)", Above = 0)]
    public double? Clip { get; init; }

    /// <summary>Whether τ is the second longest difference of each round.</summary>
    [Key("for dgd, instead of clip: true clips to the second largest difference of each round", Without = "clip")]
    public bool? AdaptiveClip { get; init; }

    /// <summary>Whether the server learns only sums.</summary>
    [Key("true: secure aggregation on a cluster, for fedavg, newton and lbfgs; nobody learns more than the sum of the updates or "
        + "summands (docs/how-to/privacy.md)")]
    public bool? Secure { get; init; }

    internal double? Radius => AdaptiveClip == true ? double.NaN : Clip;

    /// <summary>The compressor; null for none.</summary>
    public Coder? Coder => Bits is { } bits ? new RotatedCoder(bits) : null;

    /// <summary>How many times as often a method has to exchange whose rates have a lower limit; by measurement, see docs/methods/compression.md.</summary>
    public double RateFactor => Bits == 2 ? 1.3 : 1;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Bits is not (null or 2 or 4 or 8)) yield return new("bits", "8, 4 or 2, or null for no compression");
    }
}
