using Akka.Actor;
using Akka.Remote.Serialization;
using Akka.Serialization;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>A message to an actor that is named by its path. One inside another is refused: thousands of them would use up the stack.</summary>
internal sealed class SelectionSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    [ThreadStatic]
    private static bool _isInside;

    private readonly MessageContainerSerializer _inner = new(system);

    /// <inheritdoc/>
    public override int Identifier => 6;

    /// <inheritdoc/>
    public override string Manifest(object o) => "";

    /// <inheritdoc/>
    public override byte[] ToBinary(object obj) => _inner.ToBinary(obj);

    /// <inheritdoc/>
    public override object FromBinary(byte[] bytes, string manifest)
    {
        if (_isInside) throw new NotSupportedException("a message within a message came from another process");
        _isInside = true;
        try
        {
            return _inner.FromBinary(bytes, typeof(ActorSelectionMessage));
        }
        finally
        {
            _isInside = false;
        }
    }
}
