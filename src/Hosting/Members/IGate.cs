using Gossip.Core;
using Gossip.Nodes.Cluster.Agreements;

namespace Gossip.Hosting.Members;

/// <summary>Checks and logs what leaves a member that does not trust the others with its rows. A plain job has no gate.</summary>
internal interface IGate
{
    /// <summary>The fewest rows that a sum may rest on.</summary>
    int LeastRows { get; }

    /// <summary>Checks the member's table, before any connection.</summary>
    /// <param name="hasToldRows">Whether an earlier start has told the others of the rows.</param>
    /// <param name="reading">How the table is read.</param>
    /// <exception cref="InputException">The table is wrong, or too much of it would leave.</exception>
    void Check(bool hasToldRows, ReadOptions reading);

    /// <summary>What the others may hear of a mistake in the member's input; null for nothing.</summary>
    string? Disclose(InputException mistake);

    /// <summary>The member is about to answer a question of the set-up.</summary>
    void LogAnswer(Question question, Quorum quorum);

    /// <summary>The member is about to train.</summary>
    void LogTraining(Quorum quorum);
}
