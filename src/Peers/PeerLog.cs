using System.Text.Json;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Peers;

/// <summary>The measurements of peers in real time. Every member keeps them all, so any of them can finish the run.</summary>
internal sealed class PeerLog(PeerSetup setup)
{
    private readonly MeasurementSchedule _grid = new(setup.Every, setup.Experiment.Record.At, double.PositiveInfinity);
    private Kept _kept = new([], 0, default, default);
    private PeerCounts _reported;

    public bool IsEmpty => _kept.Rows.Count == 0;

    public Row Last => new(setup.Columns, _kept.Rows[^1]);

    public Row[] Rows => [.. _kept.Rows.Select(values => new Row(setup.Columns, values))];

    public double Time => _kept.Time;

    /// <summary>The seconds of training that it has been told of.</summary>
    public double Seconds => _kept.Seconds;

    private double End => setup.Experiment.Stop.Time!.Value;

    /// <summary>All members take the log that has come furthest.</summary>
    public async Task Recall(SumRound round) => Restore(await round.Fold(ToBytes(), (a, b) => Parse(b).IsAfter(Parse(a)) ? b : a));

    /// <summary>Records the score of the start.</summary>
    public void Begin(PeerScore score) => _kept = _kept with { Rows = [Now(score.Measures)] };

    /// <summary>Adds up what the loops of all members have done, and records it if that is due.</summary>
    public async Task<PeerPulse> Take(SumRound round, IReadOnlyCollection<HostedLoop> loops, bool haveEnded, bool isStopping)
    {
        PeerCounts own = PeerCounts.Sum(loops.Select(loop => loop.Counts));
        PeerCounts more = own.Since(_reported);
        double[] clocks =
        [
            .. loops.Select(loop => loop.Progress).Where(peer => peer.Phase >= PeerPhase.Training).Select(peer => peer.Steps),
        ];
        Tally total = await round.Sum(
            new()
            {
                Sums = [more.Steps, more.Exchanges, more.Bytes, more.Loss, clocks.Sum(), clocks.Length],
                Maxima = [clocks.Length > 0 && !haveEnded ? 1 : 0, haveEnded ? 1 : 0, isStopping ? 1 : 0],
            }
        );
        (double[] sums, _reported) = (total.Sums, own);
        double clock = sums[5] > 0 ? Math.Round(sums[4] / sums[5]) : 0;
        Reach(clock, _kept.Counts.Plus(new(sums[0], sums[1], sums[2], sums[3])), seconds: 0);
        return new(total.Maxima[0] > 0, total.Maxima[1] > 0, total.Maxima[2] > 0);
    }

    /// <summary>The run has come to a time and to some counts within further seconds. It records them if that is due.</summary>
    public void Reach(double time, PeerCounts counts, double seconds)
    {
        // A stored run may be beyond the end already, if the stop has been moved forward.
        double reached = Math.Max(_kept.Time, Math.Min(time, End));
        _kept = _kept with { Time = reached, Counts = counts, Seconds = _kept.Seconds + seconds };
        if (_kept.Time >= _grid.After(Last.Time))
            _kept = _kept with { Rows = [.. _kept.Rows, Now([])], AtLastRow = _kept.Counts, AtRowBefore = _kept.AtLastRow };
    }

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(_kept, Folds.Json);

    /// <summary>Goes on from what <see cref="ToBytes"/> has given.</summary>
    public void Restore(byte[] bytes) => _kept = Parse(bytes);

    /// <summary>Why a run with these rows has ended; the score of its final mean is null where the training has diverged.</summary>
    public StopReason Verdict(double[][] rows, PeerScore? score, StopReason planned) =>
        score is null
            ? StopReason.Diverged
            : new StopRule(setup.Experiment).Verdict(new(setup.Columns, rows[0]), new(setup.Columns, rows[^1]), () => 0, planned)!.Value;

    /// <summary>All rows, with a last one for the final mean; its score is null where the training has diverged.</summary>
    public double[][] Close(PeerScore? score)
    {
        bool replacesLast = _kept.Rows.Count > 1 && Last.Time == _kept.Time;
        Row last = setup.RowOf(_kept.Time, _kept.Counts, replacesLast ? _kept.AtRowBefore : _kept.AtLastRow, score?.Measures ?? []);
        return [.. _kept.Rows.SkipLast(replacesLast ? 1 : 0), [.. last.Values]];
    }

    /// <summary>How far the run is, in a line.</summary>
    public string Words() => MemberWords.Steps(_kept.Time, setup.Experiment, Last);

    private static Kept Parse(byte[] bytes) => JsonSerializer.Deserialize<Kept>(bytes, Folds.Json)!;

    private double[] Now(IEnumerable<(string, double)> measures) =>
        [.. setup.RowOf(_kept.Time, _kept.Counts, _kept.AtLastRow, measures).Values];

    private sealed record Kept(IReadOnlyList<double[]> Rows, double Time, PeerCounts Counts, PeerCounts AtLastRow)
    {
        public PeerCounts AtRowBefore { get; init; }

        public double Seconds { get; init; }

        public bool IsAfter(Kept other) => (Rows.Count, Counts.Steps).CompareTo((other.Rows.Count, other.Counts.Steps)) > 0;
    }
}

/// <summary>Where the loops of all members stand.</summary>
/// <param name="IsAnyRunning">Whether some member's loops still train.</param>
/// <param name="HasAnyEnded">Whether some member's loops have taken their final mean.</param>
/// <param name="IsStopping">Whether some member has the order to stop.</param>
internal sealed record PeerPulse(bool IsAnyRunning, bool HasAnyEnded, bool IsStopping);
