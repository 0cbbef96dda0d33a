using Gossip.Core;

namespace Gossip.Peers;

/// <summary>
/// The Poisson clocks of a peer's edges, as one clock that runs in the peer's steps and draws the edge at each tick.
/// Each end starts half of an edge's exchanges, so that the whole model is exchanged once in H steps.
/// </summary>
/// <param name="exchanges">Starts the exchanges.</param>
/// <param name="mirror">Knows the free fragments.</param>
/// <param name="every">H.</param>
/// <param name="random">The peer's own random numbers.</param>
internal sealed class ExchangeClock(PairExchanges exchanges, Mirror mirror, double every, CounterStream random)
{
    private readonly int _fragments = mirror.Fragments.Mixed;
    private long _draws;
    private double _untilTick;

    /// <summary>Ticks that have not found a free fragment yet. On slow links they are dropped, and H grows.</summary>
    private int _due;

    /// <summary>How many refused proposals may still be made again before the next step.</summary>
    private int _retries;

    /// <summary>The loop has taken a step.</summary>
    public void Step(IReadOnlyList<(string Address, double Rate)> partners)
    {
        for (_untilTick -= 1; _untilTick <= 0; _untilTick -= Math.Log(random.Uniform(_draws++)) * 2 * every / _fragments)
            _due = Math.Min(_due + 1, _fragments);
        _retries = _fragments;
        while (_due > 0 && TryPropose(partners, isRetry: false))
            _due--;
    }

    /// <summary>A partner's fragment was busy, so the tick tries another one.</summary>
    public void Retry(IReadOnlyList<(string Address, double Rate)> partners)
    {
        if (_retries-- <= 0 || !TryPropose(partners, isRetry: true))
            _due = Math.Min(_due + 1, _fragments);
    }

    /// <summary>Proposes the free fragment that was mixed longest ago. Two peers may choose the same at once, so a retry draws one.</summary>
    private bool TryPropose(IReadOnlyList<(string Address, double Rate)> partners, bool isRetry)
    {
        // Peers whose own proposals held all fragments would decline each other for ever, once a reply takes longer than a step.
        if (exchanges.Unanswered >= Math.Max(1, _fragments / 2))
            return false;
        // One partner that is slow must not hold all fragments.
        int most = _fragments / Math.Max(1, partners.Count) + 1;
        (string, double)[] able = [.. partners.Where(partner => exchanges.HasRoomWith(partner.Address, most))];
        int[] free = [.. Enumerable.Range(0, _fragments).Where(mirror.IsFree)];
        if (able.Length == 0 || free.Length == 0)
            return false;
        int fragment = isRetry ? Draw(free) : free.MinBy(each => exchanges.Turns[each]);
        exchanges.Propose(DrawByRate(able), fragment, (long)(random.Bits(_draws++) >> 1));
        return true;
    }

    private int Draw(int[] choices) => choices[(int)(random.Uniform(_draws++) * choices.Length)];

    private string DrawByRate((string Address, double Rate)[] partners)
    {
        double left = random.Uniform(_draws++) * partners.Sum(partner => partner.Rate);
        foreach ((string address, double rate) in partners)
        {
            left -= rate;
            if (left < 0)
                return address;
        }
        return partners[^1].Address;
    }
}
