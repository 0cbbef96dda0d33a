namespace Gossip.Peers;

/// <summary>Tells the other peers where this one stands, twice a second and at each change, and tells the user of their news.</summary>
internal sealed class Greetings(PeerRoster roster, IPeerLinks links, IPeerDriver driver)
{
    private const double Every = 0.5;

    private PeerStanding? _told;
    private double _toldAt = double.NegativeInfinity;

    public void Send(PeerStanding standing, JobCounts? counts, double now)
    {
        if (standing.IsBroken && _told?.IsBroken != true)
            driver.Notice("this peer's weights are not finite; it exchanges no more, and takes the others' mean at the end");
        if (now < _toldAt + Every && !IsNews(standing))
            return;
        (_told, _toldAt) = (standing, now);
        byte[] ofPool = counts?.ToBytes() ?? [];
        byte[] bytes = [.. standing.ToBytes(), .. ofPool];
        foreach (string address in roster.Addresses)
            links.TrySend(address, new(PeerMessageKind.Hello, Id: ofPool.Length), bytes);
    }

    /// <summary>Another peer has greeted. <paramref name="before"/> is null the first time.</summary>
    public void Hear(PeerStanding? before, PeerStanding standing, bool hasStarted)
    {
        if (before is null && standing.Phase < PeerPhase.Left && hasStarted)
            driver.Notice($"{standing.Name} has joined; there are {roster.Present.Count + 1} peers");
        if (standing.IsBroken && before?.IsBroken != true)
            driver.Notice($"the weights of {standing.Name} are not finite; the model learns no more from its data");
    }

    /// <summary>The first step is news, since a peer then becomes a donor to those that fall behind.</summary>
    private bool IsNews(PeerStanding standing) =>
        _told is not { } told
        || told != standing with { Clock = told.Clock, Steps = told.Steps, StepSeconds = told.StepSeconds, Rate = told.Rate }
        || told.Steps > 0 != standing.Steps > 0;
}
