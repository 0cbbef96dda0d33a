using Gossip.Core;

namespace Gossip.Methods.Messages;

/// <summary>Half the bytes: each entry loses at most 2⁻²⁴ of itself. Entries beyond 3.4e38 become infinite.</summary>
[Choice("float32", "32-bit floats: half the bytes, with a relative error below 6e-8")]
internal sealed record SinglePrecision : MessageTransform
{
    /// <inheritdoc/>
    public override void Apply(Span<double> message, ref Draws draws) => Round(message);

    /// <summary>Replaces every number by the double that arrives when it is sent as a float.</summary>
    public static void Round(Span<double> message)
    {
        for (int k = 0; k < message.Length; k++) message[k] = (float)message[k];
    }

    /// <inheritdoc/>
    public override long Bytes(int d) => sizeof(float) * (long)d;
}
