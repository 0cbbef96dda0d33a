namespace Gossip.Nodes.Actors;

/// <summary>
/// Measures how many gradients a second a machine can take, although it may be idle for much of the time. By the utilization law, that is
/// its processors over the processor seconds of one gradient. Gradients that outnumber the processors share them. For several threads.
/// </summary>
internal sealed class SpeedMeter(TimeProvider wall)
{
    /// <summary>A gradient counts as so many seconds at least. Messages set the pace of shorter ones, whose times are noise.</summary>
    public const double Least = 2e-3;

    /// <summary>A sample takes so many seconds at least, and one gradient for each node.</summary>
    private const double SampleSeconds = 1.5;

    /// <summary>The first sample needs only so many, since a slow machine holds all others up until then.</summary>
    private const int FirstGradients = 2;

    /// <summary>The speed is the median of the samples of so many seconds, or of so many samples if those are more.</summary>
    private const double Horizon = 20,
        LeastSamples = 5;

    private readonly Lock _gate = new();
    private readonly Queue<(double At, double Seconds)> _samples = [];
    private (double Began, double Seconds, int Gradients) _open;
    private int _running;
    private int _nodes;

    /// <summary>The processor seconds that a task would have had if it had always run, and until when these are counted.</summary>
    private (double Seconds, double Until) _served;

    /// <summary>The machine's GPUs, or its cores where it computes on these.</summary>
    public int Processors { get; set; } = 1;

    /// <summary>The gradients a second; null before the first sample.</summary>
    public double? Speed { get; private set; }

    private double Now => wall.GetElapsedTime(0).TotalSeconds;

    /// <summary>A task begins. Returns the mark that its <see cref="End"/> takes.</summary>
    public double Begin()
    {
        lock (_gate)
        {
            if (_running == 0 && _open.Gradients == 0)
                _open.Began = Now;
            return Count(+1);
        }
    }

    /// <summary>A task has taken so many gradients, one after another.</summary>
    public void End(double mark, int gradients)
    {
        lock (_gate)
        {
            double seconds = Count(-1) - mark;
            if (_nodes == 0)
                return;
            _open = (_open.Began, _open.Seconds + seconds, _open.Gradients + gradients);
            int least = Speed is null ? Math.Min(_nodes, FirstGradients) : _nodes;
            if (_open.Gradients >= least && _served.Until >= _open.Began + SampleSeconds)
                TakeSample(_served.Until);
        }
    }

    /// <summary>The machine has so many nodes from now on. Without any, it forgets its speed, which may change meanwhile.</summary>
    public void Hold(int nodes)
    {
        lock (_gate)
        {
            _nodes = nodes;
            if (nodes > 0)
                return;
            _samples.Clear();
            (_open, Speed) = ((Now, 0, 0), null);
        }
    }

    private double Count(int more)
    {
        double now = Now;
        _served = (_served.Seconds + (now - _served.Until) * Math.Min(1, (double)Processors / _running), now);
        _running += more;
        return _served.Seconds;
    }

    private void TakeSample(double now)
    {
        _samples.Enqueue((now, Math.Max(Least, _open.Seconds / _open.Gradients)));
        _open = (now, 0, 0);
        while (_samples.Count > LeastSamples && _samples.Peek().At < now - Horizon)
            _samples.Dequeue();
        // Of two middle samples, the faster counts, since the first ones may include compiling.
        Speed = Processors / _samples.Select(sample => sample.Seconds).Order().ElementAt((_samples.Count - 1) / 2);
    }
}
