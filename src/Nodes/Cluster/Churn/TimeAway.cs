namespace Gossip.Nodes.Cluster.Churn;

/// <summary>Adds up the seconds for which each node has been missing, for the report. For several threads.</summary>
/// <param name="now">Seconds since some moment.</param>
internal sealed class TimeAway(Func<double> now)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<int, uint> _lives = [];
    private readonly Dictionary<int, double> _seconds = [];

    /// <summary>When each missing node went, and whether this process has been in a minority since.</summary>
    private readonly Dictionary<int, (double Since, bool IsDoubtful)> _missing = [];

    /// <summary>
    /// Takes the incarnation of each node that takes part, and 0 for the others. A minority may itself be what is away. So what it misses
    /// counts only if the node comes back in a new life.
    /// </summary>
    public void Take(IReadOnlyList<uint> lives)
    {
        bool isMinority = 2 * lives.Count(life => life != 0) < lives.Count;
        lock (_gate)
        {
            foreach ((int node, uint life) in lives.Index())
            {
                if (life != 0)
                    Return(node, life);
                else
                    Miss(node, isMinority);
            }
        }
    }

    /// <summary>Takes what an observer of all processes has heard, who has no such doubt. Other nodes stay as they are.</summary>
    public void TakeFromOutside(IEnumerable<int> present, IEnumerable<int> missing)
    {
        lock (_gate)
        {
            foreach (int node in missing)
                Miss(node, isDoubtful: false);
            foreach (int node in present)
                Return(node, life: 1);
        }
    }

    /// <summary>The seconds of each of so many nodes, with the absences that still last.</summary>
    public double[] Seconds(int nodes)
    {
        lock (_gate)
            return [.. Enumerable.Range(0, nodes).Select(node => _seconds.GetValueOrDefault(node) + Lasting(node))];
    }

    /// <summary>The same without the lasting absences that this process has seen from a minority.</summary>
    public double[] Certain(int nodes)
    {
        lock (_gate)
        {
            double[] ended = Ended(nodes);
            return [.. Seconds(nodes).Select((seconds, node) => _missing.GetValueOrDefault(node).IsDoubtful ? ended[node] : seconds)];
        }
    }

    /// <summary>The seconds of the absences that have ended.</summary>
    public double[] Ended(int nodes)
    {
        lock (_gate)
            return [.. Enumerable.Range(0, nodes).Select(node => _seconds.GetValueOrDefault(node))];
    }

    /// <summary>Takes the seconds of earlier absences, which a new process has not seen.</summary>
    public void Recall(IReadOnlyList<double> ended)
    {
        lock (_gate)
        {
            foreach ((int node, double seconds) in ended.Index())
                _seconds[node] = Math.Max(seconds, _seconds.GetValueOrDefault(node));
        }
    }

    private double Lasting(int node) => _missing.TryGetValue(node, out (double Since, bool) gap) ? now() - gap.Since : 0;

    private void Miss(int node, bool isDoubtful)
    {
        if (_missing.TryGetValue(node, out (double Since, bool IsDoubtful) gap))
            _missing[node] = gap with { IsDoubtful = gap.IsDoubtful || isDoubtful };
        else if (_lives.ContainsKey(node))
            _missing[node] = (now(), isDoubtful);
    }

    private void Return(int node, uint life)
    {
        if (_missing.Remove(node, out (double Since, bool IsDoubtful) gap) && (!gap.IsDoubtful || life != _lives[node]))
            _seconds[node] = _seconds.GetValueOrDefault(node) + now() - gap.Since;
        _lives[node] = life;
    }
}
