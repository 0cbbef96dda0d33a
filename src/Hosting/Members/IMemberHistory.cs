using Gossip.Nodes.Cluster.Agreements;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>
/// What a member knows of its run from before its present nodes: from its folder in a job, and from its memory in a pool.
/// </summary>
internal interface IMemberHistory
{
    /// <summary>The earlier state of the agreement; null for none.</summary>
    AgreementState? Earlier { get; }

    /// <summary>Whether an input cannot be compared with that of an earlier start.</summary>
    bool HasUnknown { get; }

    /// <summary>Compares the settings, the files and the arrays.</summary>
    /// <exception cref="Core.InputException">The start is refused.</exception>
    Verdict CompareInputs(ISites? sites);

    /// <summary>
    /// Compares the nodes, the preparation of their data, and the user's code. It throws as <see cref="CompareInputs"/> does.
    /// </summary>
    Verdict CompareNodes(Setup setup, Problem? problem, IReadOnlyList<int> own);

    /// <summary>The builder has a question that the stored set-up does not answer.</summary>
    Verdict CompareTopic(string topic);

    /// <summary>Gives up a run that has ended, and refuses to give up one that has not.</summary>
    Verdict Abandon(string reason);

    /// <summary>The nodes have proved to be sound, so this start becomes the run.</summary>
    void TakeOver();

    /// <summary>Binds the checkpoints to this start's identity. A stored result keeps the identity that it was trained with.</summary>
    void Store(RunPhase phase, byte[]? result = null);

    /// <summary>Keeps the state of the agreement.</summary>
    void Store(AgreementState state, byte[] digest);
}
