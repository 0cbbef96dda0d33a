using Gossip.Nodes.Sums;

namespace Gossip.Nodes.Studies;

/// <summary>Keeps a member's <see cref="Minutes"/> equal to those of the others, through crashes and changes of the members.</summary>
internal sealed class Scribe(StudyPlan plan, Notebook notebook, Action<Notebook> store)
{
    public Notebook Notebook { get; private set; } = notebook;

    public Minutes Minutes => Notebook.Minutes;

    /// <summary>Begins a round: all its members adopt the latest minutes that one of them has, and a majority confirms these.</summary>
    public async Task Recall(SumRound round)
    {
        Store(Notebook with { Attempt = round.Attempt });
        Version[] versions = await round.Union(new Version(round.Self, Minutes.Ballot, Minutes.Decisions.Count, Minutes.Confirmed));
        Version latest = versions.MaxBy(version => (version.Ballot, version.Decisions))!;
        if (latest.Decisions == 0)
            return;
        Minutes minutes = Minutes;
        if (versions.Any(version => (version.Ballot, version.Decisions) != (latest.Ballot, latest.Decisions)))
            minutes = Minutes.Parse(await round.Broadcast(latest.Member == round.Self ? minutes.ToBytes() : null));
        minutes = minutes with { Confirmed = versions.Max(version => version.Confirmed) };
        if (new Presence(plan, round.Members, minutes).IsMajority)
            await Confirm(round, minutes);
        else
            Store(Notebook with { Minutes = minutes });
    }

    /// <summary>Adds a decision, on which all members of the round agree. They must have more than half of the nodes.</summary>
    public Task Decide(SumRound round, string topic, byte[] value)
    {
        Decision decision = new(topic, [.. round.Members.Select(member => member.Name)], value);
        return Confirm(round, Minutes with { Decisions = Minutes.Decisions.Add(decision) });
    }

    /// <summary>Notes that the member may leave, and which members have the result.</summary>
    public void Close(IEnumerable<string> informed) => Store(Notebook with { IsOver = true, Informed = [.. informed] });

    private async Task Confirm(SumRound round, Minutes minutes)
    {
        Store(Notebook with { Minutes = minutes with { Ballot = round.Attempt } });
        // This sum has a total only when every member has stored the minutes.
        await round.Sum(new());
        Store(Notebook with { Minutes = Minutes with { Confirmed = minutes.Decisions.Count } });
    }

    private void Store(Notebook next)
    {
        store(next);
        Notebook = next;
    }

    private sealed record Version(int Member, long Ballot, int Decisions, int Confirmed);
}
