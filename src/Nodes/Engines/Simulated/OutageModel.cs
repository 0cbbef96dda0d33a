using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Nodes.Engines.Simulated;

/// <summary>
/// When each node is away: as a trace says, or for spells of exponential length, with exponential times between them and a stream of its
/// own for each node. A node must be asked for times that never fall.
/// </summary>
internal sealed class OutageModel
{
    private readonly Draws[] _draws;
    private readonly (double From, double To)[] _spell;
    private readonly double _present, _away;
    private readonly AbsenceTrace? _trace;
    private readonly int[] _replayed;

    public OutageModel(Machines machines, int nodes)
    {
        _trace = machines.Trace;
        _replayed = new int[nodes];
        _away = machines.AwayShare > 0 ? machines.AwayFor : 0;
        _present = machines.AwayFor * (1 - machines.AwayShare) / machines.AwayShare;
        (_draws, _spell) = (new Draws[nodes], new (double, double)[nodes]);
        for (int i = 0; i < nodes; i++)
        {
            _draws[i] = new CounterStream(machines.Seed, RandomStreamId.Absence, i).From();
            _spell[i] = _away > 0 || _trace is not null ? Next(i, 0) : (double.PositiveInfinity, double.PositiveInfinity);
        }
    }

    /// <summary>The time from which a node that is wanted at <paramref name="time"/> is there: that time, unless it is away then.</summary>
    public double Back(int node, double time)
    {
        ref (double From, double To) spell = ref _spell[node];
        while (time >= spell.To) spell = Next(node, spell.To);
        return time >= spell.From ? spell.To : time;
    }

    /// <summary>The first time from <paramref name="time"/> on at which a node is away; infinite for none.</summary>
    public double Departure(int node, double time) => Back(node, time) > time ? time : _spell[node].From;

    /// <summary>When a node ends work that is due at a time. Random absences only delay it; recorded ones also pause it.</summary>
    public double End(int node, double time, double work)
    {
        time = Back(node, time);
        ref (double From, double To) spell = ref _spell[node];
        for (; _trace is not null && time + work > spell.From; spell = Next(node, spell.To))
        {
            work -= Math.Max(0, spell.From - time);
            time = spell.To;
        }
        return time + work;
    }

    private (double, double) Next(int node, double since)
    {
        if (_trace is not null) return _trace.Spell(node, _replayed[node]++);
        double from = since - _present * Log(ref _draws[node]);
        return (from, from - _away * Log(ref _draws[node]));
    }

    private static double Log(ref Draws draws) => VectorMath.Log(Vector512.Create(draws.Uniform()))[0];
}
