using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Engines.Timing;

/// <summary>
/// The clock of a method whose stages need all nodes. Its time stands still while any node is away, so absences change none of its
/// events, and only add their waits. The absences count in the simulated time.
/// </summary>
internal sealed class WaitingTimingModel : TimingModel
{
    private readonly double _unit;
    private readonly int _nodes;
    private readonly OutageModel _outages;

    /// <summary>The next span in which some node is away.</summary>
    private (double From, double To) _pause;
    private double _waited;

    /// <param name="quiet">The clock of the same run without absences.</param>
    /// <param name="machines">The machines with their absences.</param>
    public WaitingTimingModel(EventTimingModel quiet, Simulated.Machines machines)
    {
        _unit = quiet.At(1);
        _nodes = machines.Speeds.Count;
        _outages = new(machines, _nodes);
        _pause = PauseAfter(0);
    }

    /// <inheritdoc/>
    public override double At(double time)
    {
        while (double.IsFinite(_pause.To) && _unit * time + _waited > _pause.From)
            Wait();
        return _unit * time + _waited;
    }

    /// <summary>The method's time from which some node of a trace is always away; infinite for none. It uses the clock up.</summary>
    public double LastTime()
    {
        while (double.IsFinite(_pause.To))
            Wait();
        return Math.Max(0, _pause.From - _waited) / _unit;
    }

    private void Wait()
    {
        _waited += _pause.To - _pause.From;
        _pause = PauseAfter(_pause.To);
    }

    private (double From, double To) PauseAfter(double since)
    {
        double from = Enumerable.Range(0, _nodes).Min(node => _outages.Departure(node, since));
        double to = from;
        // The pause ends once all nodes in a row have been found present.
        for (int node = 0, present = 0; present < _nodes && double.IsFinite(to); node = (node + 1) % _nodes)
        {
            double back = _outages.Back(node, to);
            present = back == to ? present + 1 : 0;
            to = back;
        }
        return (from, to);
    }
}
