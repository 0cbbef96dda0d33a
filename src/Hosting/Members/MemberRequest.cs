using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>What is asked of a process as a member.</summary>
/// <param name="Name">The name of the process.</param>
/// <param name="Notice">Takes each notice for the person who watches.</param>
/// <param name="Progress">Takes the line that says what the member is doing now.</param>
internal sealed record MemberRequest(string Name, Action<string> Notice, Action<string> Progress)
{
    /// <summary>The file in which a process of <c>gossip cluster</c> hands the result to its parent.</summary>
    public const string ResultFile = "gossip.result";

    /// <summary>Whether a parent has begun the process's folder, and writes the results from its <see cref="ResultFile"/>.</summary>
    public bool WithParent { get; init; }

    /// <summary>Whether the members measure by an <see cref="AllRowsMeter"/>, and not by sums.</summary>
    public bool ReadsAllRows { get; init; }

    /// <summary>The folder for the results; null writes none.</summary>
    public string? Out { get; init; }

    /// <summary>Whether the member wants a result; else it runs beyond <c>stop</c>.</summary>
    public bool Ends { get; init; }

    /// <summary>The nodes that the process was given, out of so many; null for a site that the roster seats.</summary>
    public Func<int, IReadOnlyList<int>>? Given { get; init; }

    /// <summary>The process's place among equal ones; null for other processes.</summary>
    public NodeAssignment? Layout { get; init; }

    /// <summary>How the process holds its nodes.</summary>
    public Ownership Ownership { get; init; } = Ownership.Fixed;

    /// <summary>The run so far, where the process keeps it in memory; null reads it from the <see cref="Checkpoints"/>.</summary>
    public IMemberHistory? History { get; init; }

    /// <inheritdoc cref="IMemberContext.SharedOutput"/>
    public ISharedOutput? SharedOutput { get; init; }

    /// <summary>Times the building of the nodes; null for nobody.</summary>
    public Nodes.Actors.WorkWatch.Watched? Loading { get; init; }

    /// <summary>Whether the nodes are only built, as by a spare, and never meet the others.</summary>
    public bool OnlyLoads { get; init; }

    /// <summary>Whether the process is one of several with the same command.</summary>
    public bool IsReplica => Layout is not null || Ownership.NodesMove;

    /// <summary>Who waits for a missing member, and for how long.</summary>
    public required AbsencePolicy Absence { get; init; }

    /// <summary>Makes the process a member with some of so many nodes, before these are built.</summary>
    public required Func<Member, IReadOnlyList<int>, int, ClusterHost> Enter { get; init; }

    /// <summary>Takes each measurement of the common model; null for nobody.</summary>
    public Action<MemberSight>? Measured { get; init; }

    /// <summary>Takes the names of the members whenever they are counted.</summary>
    public Action<IReadOnlyList<string>> Members { get; init; } = _ => { };

    /// <summary>The clock of the member's patience.</summary>
    public TimeProvider Wall { get; init; } = TimeProvider.System;

    /// <summary>The machine that the member runs on.</summary>
    public Platform Platform => Platform.Of(Wall);

    /// <summary>Ends the waiting for the others while the nodes are built.</summary>
    public CancellationToken Stop { get; init; }

    /// <summary>The member's checkpoints; null keeps none.</summary>
    public MemberCheckpoints? Checkpoints { get; init; }

    /// <summary>The verdict that has made the process start again, if one has.</summary>
    public Verdict Verdict { get; init; } = Verdict.Keep;

    /// <summary>The hashes of the process's files.</summary>
    public Core.FileHashes Hashes { get; init; } = new();

    /// <summary>The privacy that the member's nodes have spent; null without checkpoints.</summary>
    public Ledger? Ledger { get; init; }

    /// <summary>What tells its invitation from others; null for a process that was given its nodes.</summary>
    public string? Invitation { get; init; }

    /// <summary>Checks and logs what leaves the member; null where anything may leave.</summary>
    public IGate? Gate { get; init; }

    /// <summary>What messages call it. Only the holder of an invitation is a site.</summary>
    public string Noun => Invitation is null ? "member" : "site";

    /// <summary>The full path of the member's own data; null where it has named none.</summary>
    public string? Data { get; init; }
}
