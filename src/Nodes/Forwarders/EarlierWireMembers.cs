using System.ComponentModel;

namespace Gossip.Nodes.Wire;

/// <summary>Earlier members of the wire format.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierWireMembers
{
    extension(Float32)
    {
        public static void Round(Span<double> vector) => Gossip.Methods.Messages.SinglePrecision.Round(vector);
    }
}
