using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Actors;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>One life of a process in a cluster: what it knows of the members, and its actors. <see cref="AkkaCluster"/> is the real one.</summary>
internal interface ICluster
{
    UniqueAddress SelfUniqueAddress { get; }

    Address SelfAddress => SelfUniqueAddress.Address;

    /// <summary>This life as a member. Its status is "removed" until it has joined.</summary>
    Member SelfMember { get; }

    ClusterEvent.CurrentClusterState State { get; }

    /// <summary>Asks a member to let this life in, again and again. The own address begins a cluster.</summary>
    void Join(Address member);

    /// <summary>Done when the others have let this life go.</summary>
    Task Leave();

    /// <summary>Removes a member that cannot be reached, without waiting for a majority.</summary>
    void Expel(Address member);

    /// <summary>Sends a line to the listener of another process. It may be lost.</summary>
    void Send(Address member, string line);

    /// <summary>Starts a gossip actor, with its gradient actors.</summary>
    ICanTell Spawn(ActorPlan plan);

    /// <summary>Stops all gossip actors. Done when their gradients have ended.</summary>
    Task StopActors();

    /// <summary>Names who hears that an actor has failed, that Akka has an error, and that this life is no member any more.</summary>
    void ReportTo(Action<ActorFailure> fail, Action<string> notice, Action removed);

    /// <summary>From now on, calls a listener, one call after another.</summary>
    Task Follow(ClusterListener listener);

    /// <summary>Done when the listener is called no more, so that another can take its place.</summary>
    Task Unfollow();

    /// <summary>Runs an action in turn with the calls of the listener.</summary>
    void Post(Action action);

    /// <summary>Ends this life and its actors, without a word to the others.</summary>
    Task Terminate();
}
