using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Drawing;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Churn;

namespace Gossip.Dashboard.Feeds;

/// <summary>The seconds of a cluster's run, and the bands that mark its absences and moves on the curves.</summary>
internal sealed class Timeline
{
    /// <summary>The seconds by which the page may see an absence sooner or later than the pool.</summary>
    private const double Slack = 1;

    private readonly TimeProvider _clock;
    private readonly TimeAway _away;
    private readonly AbsenceLog _log = new([], [], start: 0);

    /// <summary>The latest seconds that the run has told, and when; null before it has begun.</summary>
    private (double Seconds, long At)? _told;

    public Timeline(TimeProvider clock)
    {
        _clock = clock;
        _away = new(() => Seconds);
    }

    public bool HasBegun => _told is not null;

    /// <summary>The seconds of the run at the last look. They never fall.</summary>
    public double Seconds { get; private set; }

    /// <summary>One without an end lasts until now.</summary>
    public IReadOnlyList<(string Words, double From, double? To)> Bands { get; private set; } = [];

    public void Take(ClusterSnapshot sight, ClusterCondition condition)
    {
        // A launcher and a pool count the seconds of pauses too. The clocks of other processes only tell where to begin.
        if ((sight.Seconds ?? condition.Pool?.Seconds) is { } counted && !(counted <= _told?.Seconds))
            _told = (counted, _clock.GetTimestamp());
        else if (_told is null && condition.HasEpoch)
            _told = (sight.Reports.Max(report => report.Seconds), _clock.GetTimestamp());
        if (_told is not var (seconds, at))
            return;
        Seconds = Math.Max(Seconds, sight.Seconds ?? seconds + _clock.GetElapsedTime(at).TotalSeconds);
        _away.TakeFromOutside(condition.HasEpoch ? condition.Present : [], condition.Missing);
        int nodes = condition.Present.Concat(condition.Missing).DefaultIfEmpty().Max() + 1;
        _log.Take(_away.Seconds(nodes), Enumerable.Range(0, nodes).Where(condition.Excluded.Contains), Seconds);

        // A pool names each absence by its change, once that is over.
        Interruption[] moves = [.. condition.Pool?.Changes.Select(PoolWords.Move) ?? []];
        IEnumerable<Interruption> absences = _log.Interruptions.Where(absence =>
            !moves.Any(move => absence.From <= move.To + Slack && move.From <= absence.To + Slack)
        );
        Bands =
        [
            .. moves.Select(move => (move.Words, move.From, move.To)),
            .. absences.Select(each =>
                (each.Words, each.From, each.To == Seconds && condition.Missing.Length > 0 ? (double?)null : each.To)
            ),
        ];
    }
}
