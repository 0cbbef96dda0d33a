using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>What an <see cref="Agreement"/> needs of the process that takes part in it: a clock, a disk, its nodes and a person to tell.</summary>
internal interface IMember
{
    /// <summary>Seconds since some moment.</summary>
    double Now { get; }

    /// <summary>Who is away or given up, as the member's nodes know it too.</summary>
    AbsenceRegister Register { get; }

    /// <summary>A hash of what all members must agree on to train together; null until the member's nodes are ready.</summary>
    string? SettingsHash { get; }

    /// <summary>Whether <see cref="Train"/> has let its clocks run. Until some member's have, the start is not measured and the end is not set.</summary>
    bool HasRunClocks => false;

    /// <summary>The time of the run that a member of a pool has reached, with any assignment; 0 outside a pool.</summary>
    double Progress => 0;

    /// <summary>Whether the result that it has written lacks rows. A member may take such a result back, to go on with all.</summary>
    bool HasPartialResult => false;

    /// <summary>Waits; tests supply a simulated clock.</summary>
    Task Delay(double seconds, CancellationToken stop);

    /// <summary>Stores the state, so that it outlives a crash.</summary>
    void Store(AgreementState state);

    /// <summary>The members do not follow the run at present.</summary>
    /// <param name="quorum">Who is there.</param>
    /// <param name="patience">Seconds until the run would go on without the missing members.</param>
    /// <param name="ends">Whether some member wants a result.</param>
    /// <param name="trainsOn">Whether the nodes are to train meanwhile, without measurements.</param>
    void Stand(Quorum quorum, double patience, bool ends, bool trainsOn);

    /// <summary>Tells a person something about another member.</summary>
    void Tell(string line);

    /// <summary>Who is missing, in words.</summary>
    string Absent(Quorum quorum) => string.Join(", ", quorum.Missing);

    /// <summary>Trains and measures with the members of a round, until all find that the run has ended; returns its result.</summary>
    /// <param name="round">The members' sums.</param>
    /// <param name="quorum">Who is there.</param>
    /// <param name="ends">Whether the run is to end at all.</param>
    Task<byte[]> Train(SumRound round, Quorum quorum, bool ends);

    /// <summary>Moves the stored run aside, since its result no longer holds.</summary>
    void Abandon(string reason) { }

    /// <summary>Writes the result that the members have agreed on.</summary>
    Task Write(byte[] result);
}
