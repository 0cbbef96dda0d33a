using System.Collections.Immutable;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>
/// One member's copy of the replicated log of a run's decisions. A decision is confirmed when more than half of the nodes have stored it. As in Paxos,
/// the log with the highest ballot among any majority contains every confirmed decision.
/// </summary>
/// <param name="Ballot">The attempt of the round that stored them.</param>
/// <param name="Decisions">The decisions, oldest first.</param>
/// <param name="Confirmed">How many of the first decisions are known to be confirmed.</param>
internal sealed record DecisionLog(long Ballot, ImmutableList<Decision> Decisions, int Confirmed)
{
    public static DecisionLog Empty { get; } = new(0, [], 0);

    /// <summary>The nodes that were excluded when the training ended.</summary>
    public IEnumerable<int> Excluded =>
        Decisions.Where(decision => decision.Topic == Decision.Excluded).SelectMany(decision => Folds.Items<int>(decision.Value));

    /// <summary>Whether the set-up was settled without one of so many nodes, which therefore cannot take part in this run.</summary>
    public bool IsSetUpWithoutSome(int nodes) =>
        Decisions
            .Where(decision => decision.Topic is not (Decision.Training or Decision.Excluded or Decision.Result))
            .Any(decision => Folds.Items<Share>(decision.Value).Count(share => share.Member.Length > 0) < nodes);

    /// <summary>The confirmed decision on a topic; null while there is none.</summary>
    public Decision? On(string topic) => Decisions.Take(Confirmed).FirstOrDefault(decision => decision.Topic == topic);

    public byte[] ToBytes()
    {
        using MemoryStream stream = new();
        using BinaryWriter to = new(stream);
        Write(to);
        return stream.ToArray();
    }

    public static DecisionLog Parse(byte[] bytes)
    {
        using BinaryReader from = new(new MemoryStream(bytes));
        return Read(from);
    }

    public void Write(BinaryWriter to)
    {
        to.Write(Ballot);
        to.Write(Confirmed);
        to.Write(Decisions.Count);
        foreach (Decision decision in Decisions)
        {
            to.Write(decision.Topic);
            to.Write(decision.Members.Count);
            foreach (string member in decision.Members)
                to.Write(member);
            to.Write(decision.Value.Length);
            to.Write(decision.Value);
        }
    }

    public static DecisionLog Read(BinaryReader from)
    {
        long ballot = from.ReadInt64();
        int confirmed = from.ReadInt32();
        return new(ballot, [.. Counted(ReadDecision)], confirmed);

        Decision ReadDecision() => new(from.ReadString(), Counted(from.ReadString), from.ReadBytes(from.ReadInt32()));

        T[] Counted<T>(Func<T> read) => [.. Enumerable.Range(0, from.ReadInt32()).Select(_ => read())];
    }
}

/// <summary>Something that the members of a run have settled.</summary>
/// <param name="Topic">Its subject. A run settles each topic once, except <see cref="Training"/> and <see cref="Excluded"/>.</param>
/// <param name="Members">The names of the members that settled it, in their order.</param>
/// <param name="Value">The members' <see cref="Share"/>s, or the result of the run.</param>
internal sealed record Decision(string Topic, IReadOnlyList<string> Members, byte[] Value)
{
    /// <summary>The topic whose members are the <see cref="Roster"/>.</summary>
    public const string Sites = "sites";

    /// <summary>The topic whose members have trained, and are owed the result. It is needed only where the last decision names others.</summary>
    public const string Training = "training";

    /// <summary>The topic whose value lists the excluded nodes. It precedes a result, if there are any.</summary>
    public const string Excluded = "excluded";

    /// <summary>The last topic.</summary>
    public const string Result = "result";
}
