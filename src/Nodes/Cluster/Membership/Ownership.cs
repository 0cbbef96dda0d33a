using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// How a process holds its nodes, as its hosts and its training see it. This one keeps the nodes that it has joined the cluster with.
/// <see cref="PoolMembership"/> overrides all that differs in a pool.
/// </summary>
internal class Ownership
{
    public static Ownership Fixed { get; } = new();

    /// <summary>Whether nodes pass between processes that stay members. A member may then have any node later, or none.</summary>
    public virtual bool NodesMove => false;

    /// <summary>Whether each part of a split cluster goes on with all nodes. When parts meet, the furthest holds.</summary>
    public virtual bool PartsGoOn => false;

    /// <summary>Whether it tells the user who has which nodes. Hosts and members are then silent about that.</summary>
    public virtual bool TellsOfMembers => false;

    /// <summary>Addresses at which other members may be, beside the seeds.</summary>
    public IReadOnlyList<PeerAddress> Addresses { get; set; } = [];

    /// <summary>What the process knows of the run, in memory. Its hosts save their nodes here; null leaves that to their folder.</summary>
    public virtual PoolState? State => null;

    /// <summary>Watches the work of the process for somebody who judges it; null for nobody.</summary>
    public virtual WorkWatch? Work => null;

    /// <summary>The last slot of each own client of a server, with the state of its optimizer; null keeps none for the next host.</summary>
    public virtual ConcurrentDictionary<int, double[]>? Slots => null;

    /// <summary>The state of the fit that it has led last; null for none.</summary>
    public virtual object? Fit
    {
        get => null;
        set { }
    }

    /// <summary>The time of the run that it has reached with any nodes; 0 where only the nodes know that.</summary>
    public virtual double Progress => 0;

    /// <summary>The seconds of the run, which go on while nodes move; null where it does not know them.</summary>
    public virtual double? Seconds => null;

    /// <summary>How far it is, which decides whom it joins; null where the digest alone decides.</summary>
    public virtual EntryStanding? Entry => null;

    public virtual PoolReport? Report() => null;

    /// <summary>What a member would say of itself if it had been started with its present nodes.</summary>
    public virtual MemberRoles RolesOf(Member member, MemberRoles own) => own;

    /// <summary>Whether a host with this assignment has no further part in the run.</summary>
    public virtual bool Outdates(Assignment assignment) => false;

    /// <summary>To be called several times a second, by the listener of the process's host.</summary>
    public virtual void Follow(ICluster cluster, Churn.AbsenceRegister register) { }

    /// <summary>Takes a line of another process; false if it is about something else.</summary>
    public virtual bool Heard(string line, Address sender) => false;

    /// <summary>Hears that all nodes train with the members of a round, the time of the run, and the seconds of a unit of it.</summary>
    /// <remarks>Members that count the <paramref name="seconds"/> of the run together give these too.</remarks>
    public virtual void Advance(SumRound round, double time, double unit, double? seconds = null) { }
}

/// <summary>What counts while a process looks for its way into the cluster.</summary>
/// <param name="Phase">How far its run is; null before it has trained.</param>
/// <param name="IsLoading">Whether it awaits the first deal or has nodes, and has not trained in this process.</param>
/// <param name="OnlyJoins">Whether it begins no cluster, since it has not compared its inputs with its folder yet.</param>
internal readonly record struct EntryStanding(PoolPhase? Phase, bool IsLoading, bool OnlyJoins);
