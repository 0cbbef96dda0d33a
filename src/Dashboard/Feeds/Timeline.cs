using Gossip.Experiments.Measures;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Dashboard.Feeds;

/// <summary>The seconds of a cluster's run, and the bands that mark its absences and moves on the curves.</summary>
internal sealed class Timeline
{
    private readonly TimeProvider _clock;
    private readonly TimeAway _away;
    private readonly AbsenceLog _log = new([], [], start: 0);

    /// <summary>The latest seconds that the run has told, and when; null before it has begun.</summary>
    private (double Seconds, long At)? _told;

    /// <summary>The most nodes that have been seen. One that is late to answer is neither present nor missing.</summary>
    private int _nodes;

    public Timeline(TimeProvider clock)
    {
        _clock = clock;
        _away = new(() => Seconds);
    }

    /// <summary>The timeline of another run.</summary>
    public Timeline Anew() => new(_clock);

    public bool HasBegun => _told is not null;

    /// <summary>The seconds of the run at the last look. They never fall.</summary>
    public double Seconds { get; private set; }

    /// <summary>One without an end lasts until now.</summary>
    public IReadOnlyList<(string Words, double From, double? To)> Bands { get; private set; } = [];

    public void Take(ClusterSnapshot sight, ClusterCondition condition)
    {
        // A pool counts the seconds of pauses too. The clocks of other processes only tell where to begin.
        if (condition.Pool?.Seconds is { } counted && !(counted <= _told?.Seconds))
            _told = (counted, _clock.GetTimestamp());
        else if (_told is null && (condition.HasEpoch || sight is { Point: not null, Seconds: not 0 }))
            _told = (sight.Reports.Select(report => report.Seconds).DefaultIfEmpty().Max(), _clock.GetTimestamp());
        // A run that has started again goes on from the seconds of its last measurement.
        if (_told is not null && (sight.Seconds ?? sight.Point?[Columns.ElapsedSeconds]) is { } measured && measured > Now())
            _told = (measured, _clock.GetTimestamp());
        if (_told is null)
            return;
        Seconds = Math.Max(Seconds, Now());
        _away.TakeFromOutside(condition.HasEpoch ? condition.Present : [], condition.Missing);
        _nodes = Math.Max(_nodes, condition.Present.Concat(condition.Missing).DefaultIfEmpty().Max() + 1);
        _log.Take(_away.Seconds(_nodes), condition.Excluded, Seconds);

        // A pool names each absence by its change, once that is over.
        IEnumerable<Interruption> ended = condition.Pool?.Changes.Select(PoolWords.Move) ?? _log.Interruptions;
        Interruption? lasting = condition.Missing.Length > 0 ? _log.Interruptions.LastOrDefault(each => each.To == Seconds) : null;
        List<(string, double, double?)> bands = [.. ended.Where(each => each != lasting).Select(each => (each.Words, each.From, each.To))];
        if (lasting is not null)
            bands.Add((lasting.Words, lasting.From, null));
        Bands = bands;
    }

    private double Now() => _told!.Value.Seconds + _clock.GetElapsedTime(_told.Value.At).TotalSeconds;
}
