using Akka.Actor;
using Akka.Configuration;
using Akka.Serialization;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// Stands in the place of every serialiser of Akka's that is not needed here, and refuses: what they read may name any type, deploy
/// actors, or end them. It has the number of Akka's own for null, which would look types up by their names too.
/// </summary>
internal sealed class RefusingSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    /// <summary>For those names that Akka has settings for.</summary>
    public RefusingSerializer(ExtendedActorSystem system, Config _)
        : this(system)
    {
    }

    /// <inheritdoc/>
    public override int Identifier => 0;

    /// <inheritdoc/>
    public override string Manifest(object o) => "";

    /// <inheritdoc/>
    public override byte[] ToBinary(object obj) => throw new NotSupportedException($"{obj.GetType()} is not sent between processes");

    /// <inheritdoc/>
    public override object FromBinary(byte[] bytes, string manifest) => throw new NotSupportedException("a message of an unknown kind came from another process");
}
