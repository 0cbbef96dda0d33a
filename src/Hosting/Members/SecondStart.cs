using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Stored;

namespace Gossip.Hosting.Members;

/// <summary>
/// Decides what a start does with the run that it finds in its folder of checkpoints (docs/adr/sites.md). The same identity
/// continues. A run of another identity is moved aside if it has ended, and refused if it has not.
/// </summary>
/// <param name="checkpoints">The folder.</param>
internal sealed class SecondStart(MemberCheckpoints checkpoints)
{
    private static string Cure => $"undo the change to continue; {MemberCheckpoints.Anew}";

    public StoredRun Found { get; } = checkpoints.Read();

    /// <summary>The experiment of this start, for which stored identities are upgraded; null compares them as written.</summary>
    public Experiment? Experiment { get; init; }

    /// <summary>Whether the process is one of several with the same command, so that the others' identities speak for it too.</summary>
    public bool IsReplica { get; init; }

    /// <summary>Whether the members agree on a result at the experiment's <c>stop</c>. Else each start goes on from the checkpoints.</summary>
    public bool WantsResult { get; init; }

    /// <summary>Whether the run has spent privacy, which a new run in its place would spend again.</summary>
    public bool IsPrivate => Found.Members.Any(member => member.Identity.IsPrivate) || NodeCheckpoints.HaveSpending(checkpoints.Folder);

    /// <summary>Compares a start with the stored run. It changes nothing.</summary>
    /// <param name="now">The start's identity.</param>
    /// <param name="isBuilt">Whether it has the parts of the built nodes too. Before that, only a difference decides.</param>
    /// <param name="earlier">Compares with a run of a release that stored no identity.</param>
    /// <exception cref="InputException">The start is refused.</exception>
    public Verdict Decide(RunIdentity now, bool isBuilt, Func<string?>? earlier = null)
    {
        // Models that were trained without noise must not become the start of a private run.
        if (Found.Members.Count == 0 && now.IsPrivate && !IsPrivate && NodeCheckpoints.AreIn(checkpoints.Folder))
            return Anew("it was not private");
        if (Found.Members.Count == 0)
            return earlier?.Invoke() is { } reason ? Anew(reason) : Verdict.Keep;
        Difference? difference = Related(now).Select(now.DifferenceFrom).FirstOrDefault(found => found is not null);
        // Of data that cannot be found at all, the builder says more.
        if (!isBuilt && LacksData(now, difference))
            return Verdict.Keep;
        bool hasDiverged = Found.Members.Any(member => member.Phase == RunPhase.Diverged);
        if (checkpoints.IsInvited && Found.Own is { } own)
            RequireSameData(now, own.Identity, hasDiverged);
        if (difference is { Part: { Kind: PartKind.Built, Item: "" } })
            RefuseEarlierSetup();
        if (difference is not null)
            return Found.HasEnded ? Anew($"{difference.Part.Name} has changed") : throw difference.Refusal(checkpoints.Folder, Cure);
        if (hasDiverged)
            return Anew("it has diverged");
        return isBuilt && Found.HasEnded ? DecideAfterResult(now) : Verdict.Keep;
    }

    /// <summary>The verdict that a new run takes the place of the stored one, for a reason.</summary>
    /// <exception cref="InputException">The stored run is private, or has not ended.</exception>
    public Verdict Anew(string reason)
    {
        if (!Found.HasEnded)
            throw InputException.At(checkpoints.Folder, $"an unfinished run, and {reason}", $"the same run; {Cure}");
        if (IsPrivate)
            throw InputException.At(
                checkpoints.Folder,
                $"a run that has spent its privacy, and {reason}",
                $"the same run; {MemberCheckpoints.Anew}, but its epsilon adds to the spent one"
            );
        return new(WhyAnew: reason);
    }

    /// <inheritdoc cref="StoredIdentity.RefuseOtherSetup"/>
    public void RefuseEarlierSetup() =>
        StoredIdentity.RefuseOtherSetup(Found.Members is [var first, ..] ? first.Identity : null, checkpoints.Folder);

    /// <summary>Whether this process has seen the inputs of all nodes of the stored run.</summary>
    public bool SeesAll(RunIdentity now, int nodes) =>
        now.Unknown is null && Related(now).Where(now.Sees).Append(now).SelectMany(seen => seen.Nodes ?? []).Distinct().Count() >= nodes;

    private static bool LacksData(RunIdentity now, Difference? difference) =>
        difference is { Now: null, Then: { Kind: PartKind.Contents } then } && now.Parts.All(part => part.Key != then.Key);

    /// <summary>A site answers one invitation with one table. Two answers would reveal the rows by which the tables differ.</summary>
    private void RequireSameData(RunIdentity now, RunIdentity stored, bool hasDiverged)
    {
        RunIdentity data = new([.. stored.Parts.Where(IsData)]);
        if (new RunIdentity([.. now.Parts.Where(IsData)]).DifferenceFrom(data) is { } difference)
            throw OtherTable($"{checkpoints.Folder}: {difference.Part.Key}");

        bool IsData(IdentityPart part) => part.Kind == PartKind.Contents || (part.Kind == PartKind.Code && !hasDiverged);
    }

    public static InputException OtherTable(string place) =>
        InputException.At(
            place,
            "another table than this site had when the study began",
            "the same table and objective; a study on changed data needs a new invitation"
        );

    /// <summary>The same run has finished. It goes on to a later stop, and keeps its result only where nothing at all has changed.</summary>
    private Verdict DecideAfterResult(RunIdentity now)
    {
        if (!WantsResult)
            return new(Reopens: true);
        if (Found.Own is not { Identity: var stored } || !now.HasNodesOf(stored))
            return Anew("it had other members");
        // A mere doubt does not hold back the members of an invitation, or those that wait for this one's farewell.
        bool heedsDoubts = !checkpoints.IsInvited && Found.Agreement is { State.IsOver: true };
        IEnumerable<Difference> all = now.ChangesFrom(Upgraded(stored));
        Difference[] changes = [.. all.Where(change => heedsDoubts || change.Part.Kind >= PartKind.End)];
        if (changes.Length > 0 && changes.All(change => change.IsLaterStop) && NodeCheckpoints.AreIn(checkpoints.Folder))
            return new(Reopens: true);
        if (changes is [var first, ..])
            return Anew($"{first.Part.Name} has changed");
        IdentityPart? unknown = heedsDoubts && !IsPrivate ? now.Unknown : null;
        return unknown is null ? Verdict.Keep : Anew($"nothing shows that {unknown.Name} is the same");
    }

    /// <summary>The stored identities that have nodes of this process, or its command.</summary>
    private IEnumerable<RunIdentity> Related(RunIdentity now) =>
        Found
            .Members.Where(member => member == Found.Own || IsReplica || Overlap(now.Nodes, member.Identity.Nodes))
            .OrderBy(member => member != Found.Own)
            .Select(member => Upgraded(member.Identity));

    private RunIdentity Upgraded(RunIdentity stored) => Experiment is null ? stored : StoredIdentity.For(Experiment, stored);

    private bool Overlap(IReadOnlyList<int>? own, IReadOnlyList<int>? other) =>
        own is null ? Found.Own is null : other?.Intersect(own).Any() != false;
}

/// <summary>What becomes of a stored run. Without either property, it stays as it is.</summary>
/// <param name="WhyAnew">Why it is moved aside for a new run.</param>
/// <param name="Reopens">Whether it goes on beyond its result.</param>
internal sealed record Verdict(string? WhyAnew = null, bool Reopens = false)
{
    public static Verdict Keep { get; } = new();

    /// <summary>Whether the stored run is given up or reopened, so that the process builds its nodes once more.</summary>
    public bool StartsAgain => WhyAnew is not null || Reopens;

    public void CarryOut(MemberCheckpoints checkpoints, Action<string> notice)
    {
        if (Reopens)
            checkpoints.Reopen();
        if (WhyAnew is null)
            return;
        checkpoints.SetAside();
        notice($"note: this run trains anew, and the earlier one is moved aside: {WhyAnew}");
    }
}
