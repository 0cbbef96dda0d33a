using Akka.Actor;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>Converts between the addresses of the wire and those of Akka.NET.</summary>
internal static class AkkaAddresses
{
    extension(PeerAddress address)
    {
        /// <summary>Where an actor system is.</summary>
        /// <exception cref="ArgumentException">It has no remoting.</exception>
        public static PeerAddress Of(Address system) =>
            new(system.Host ?? throw new ArgumentException("the actor system has no remoting", nameof(system)), system.Port ?? 0);

        /// <summary>The address of an actor system there.</summary>
        public Address Of(string protocol, string system) => new(protocol, system, address.Bracketed, address.Port);
    }
}
