namespace Gossip.Nodes.Engines.Simulated;

/// <summary>The recorded absences of each node, in order of time. Those that overlap or touch are joined.</summary>
internal sealed class AbsenceTrace
{
    /// <summary>Rates are divided by the rest of the time, so that must not be 0.</summary>
    private const double MostShare = 0.99;

    private readonly List<(double From, double To)>[] _spells;

    /// <summary>The trace of some nodes, from absences in any order.</summary>
    public AbsenceTrace(int nodes, IEnumerable<(int Node, double From, double To)> absences)
    {
        _spells = [.. Enumerable.Range(0, nodes).Select(_ => new List<(double, double)>())];
        foreach ((int node, double from, double to) in absences.OrderBy(absence => absence.From))
        {
            List<(double From, double To)> own = _spells[node];
            if (own.Count > 0 && from <= own[^1].To)
                own[^1] = (own[^1].From, Math.Max(own[^1].To, to));
            else
                own.Add((from, to));
        }
    }

    private IEnumerable<(double From, double To)> All => _spells.SelectMany(own => own);

    /// <summary>The first node that leaves for ever; null for none.</summary>
    public int? FirstLost =>
        Enumerable
            .Range(0, _spells.Length)
            .Where(node => _spells[node] is [.., (_, double.PositiveInfinity)])
            .Cast<int?>()
            .MinBy(node => _spells[node!.Value][^1].From);

    /// <summary>The k-th absence of a node. After its last one, the next never comes.</summary>
    public (double From, double To) Spell(int node, int k) =>
        k < _spells[node].Count ? _spells[node][k] : (double.PositiveInfinity, double.PositiveInfinity);

    /// <summary>The nodes' mean fraction of time away and the mean length of an absence, until a time or the end of the trace.</summary>
    public (double Share, double Duration) Means(double? until)
    {
        double end = Math.Min(until ?? double.PositiveInfinity, All.Select(spell => spell.To).DefaultIfEmpty().Max());
        // A trace in which a node never returns is taken to last twice as long as its last event.
        if (double.IsInfinity(end))
            end = 1 + 2 * All.Max(spell => double.IsFinite(spell.To) ? spell.To : spell.From);
        double[] lengths =
        [
            .. All.Where(spell => spell.From < Math.Min(spell.To, end)).Select(spell => Math.Min(spell.To, end) - spell.From),
        ];
        return lengths.Length == 0 ? (0, 0) : (Math.Min(MostShare, lengths.Sum() / (end * _spells.Length)), lengths.Average());
    }
}
