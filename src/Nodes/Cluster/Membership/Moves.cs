using System.Collections.Immutable;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>A member of a pool, as the dealer judges it.</summary>
/// <param name="Claim">What it says of itself.</param>
/// <param name="Nodes">The nodes that it has now.</param>
internal sealed record Applicant(Claim Claim, ImmutableArray<int> Nodes)
{
    /// <summary>Whether some work of it has taken far longer than usual.</summary>
    public bool IsHung { get; init; }

    /// <summary>Whether its machine has lately failed soon after its start.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Whether it must still wait for that reason, even if it has loaded its nodes.</summary>
    public bool IsOnProbation { get; init; }

    public bool IsWorking => !Nodes.IsEmpty && !IsHung;
}

/// <summary>
/// Where the nodes of a pool can go. Those that lack a working member go to the other working ones at once. A spare is first offered
/// its part, and gets it only when it has loaded that. All three lists have the nodes of each member.
/// </summary>
/// <param name="Urgent">The assignments after the moves that cannot wait.</param>
/// <param name="Even">The assignments after the moves to the spares that are ready, too.</param>
/// <param name="Wanted">The assignments if all spares were ready.</param>
internal sealed record Moves(int[][] Urgent, int[][] Even, int[][] Wanted)
{
    /// <param name="nodes">The number of all nodes.</param>
    /// <param name="members">The members, the oldest first.</param>
    public static Moves Of(int nodes, IReadOnlyList<Applicant> members)
    {
        // Before the first step there is no training to hold up, and no set-up by which a spare could load.
        bool hasBegun = members.Any(member => member.Claim.Progress > 0);
        int[][] urgent = [.. members.Select(member => member.IsWorking ? member.Nodes.ToArray() : [])];
        urgent = Share(urgent, k => members[k].IsWorking || (!hasBegun && IsTrusted(k)));
        // What finds no room stays where it hangs, and then goes to whoever can take it.
        urgent = Share(urgent, k => urgent[k].Length > 0 || !members[k].Nodes.IsEmpty);
        urgent = Share(urgent, k => urgent[k].Length > 0 || IsTrusted(k));
        urgent = Share(urgent, k => urgent[k].Length > 0 || !members[k].IsHung);

        int[][] wanted = Share(urgent, k => IsTrusted(k) || (Holds(k) && !members[k].IsHung), evensOut: true);
        // A machine that comes and goes must not change what the others are offered, so it comes after them.
        if (AreSame(wanted, urgent) || wanted.Sum(assignment => assignment.Length) < nodes)
            wanted = Share(urgent, k => !members[k].IsHung, evensOut: true);
        if (wanted.Sum(assignment => assignment.Length) < nodes)
            return new(urgent, urgent, urgent);

        int[] spares = [.. Enumerable.Range(0, members.Count).Where(k => !Holds(k) && wanted[k].Length > 0)];
        int[] ready = [.. spares.Where(k => IsReady(k, wanted[k]))];
        if (ready.Length == spares.Length)
            return new(urgent, wanted, wanted);
        HashSet<int> moving = [.. ready.SelectMany(k => wanted[k])];
        return new(urgent, [.. urgent.Select((assignment, k) => ready.Contains(k) ? wanted[k] : [.. assignment.Except(moving)])], wanted);

        bool Holds(int k) => urgent[k].Length > 0;

        bool IsTrusted(int k) => members[k] is { IsHung: false, HasFailed: false };

        bool IsReady(int k, int[] offered) =>
            (!hasBegun && IsTrusted(k)) || (!members[k].IsOnProbation && !offered.Except(members[k].Claim.Loaded).Any());

        int[][] Share(int[][] assignments, Func<int, bool> takes, bool evensOut = false) =>
            Deal.Share(
                nodes,
                [
                    .. assignments.Select(
                        (assignment, k) => (takes(k) ? ClaimOf(k) : ClaimOf(k) with { Most = 0 }, assignment.ToImmutableArray())
                    ),
                ],
                evensOut
            );

        Claim ClaimOf(int k) =>
            members[k] is { IsHung: true, Nodes: var own, Claim: var claim }
                ? claim with
                {
                    Most = Math.Min(claim.Most, own.Length),
                    Held = own,
                }
                : members[k].Claim;
    }

    public static bool AreSame(int[][] one, int[][] other) => one.Zip(other).All(pair => pair.First.SequenceEqual(pair.Second));
}
