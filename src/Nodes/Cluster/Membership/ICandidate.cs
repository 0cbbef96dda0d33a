using Akka.Actor;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>A process that wants to be let into a cluster, and then takes part in it.</summary>
internal interface ICandidate
{
    /// <summary>How it was set up.</summary>
    HostOptions Options { get; }

    /// <summary>Its name in messages.</summary>
    string Name { get; }

    /// <summary>The digest of its experiment.</summary>
    string Digest { get; }

    /// <summary>What is said of a process with another digest.</summary>
    string Difference(string digest);

    /// <summary>Its connections.</summary>
    IPort Port { get; }

    /// <inheritdoc cref="IMembership.UnansweredLives"/>
    int UnansweredLives { get; set; }

    /// <summary>Whether it has been a member in an earlier life.</summary>
    bool WasMember { get; }

    /// <summary>Whether it has failed, or has been told to stop.</summary>
    bool IsEnding { get; }

    /// <summary>Whom to ask for the way in.</summary>
    IReadOnlyCollection<PeerAddress> Seeds { get; }

    /// <summary>Tells a person something.</summary>
    void Notice(string line);

    /// <summary>Ends it with an exit code and a line.</summary>
    void Fail(int code, string line);

    /// <summary>Keeps the address of another process.</summary>
    void Remember(Address address);

    /// <summary>Makes it begin a new life in the cluster, and says why.</summary>
    void Rejoin(string why);

    /// <summary>Makes it close its port and try again as a member that only dials out, and says why.</summary>
    void Hide(string why);
}
