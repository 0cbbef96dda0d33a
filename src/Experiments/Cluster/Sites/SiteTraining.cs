using System.Diagnostics;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Live;
using Gossip.Nodes.Studies;
using Gossip.Nodes.Sums;

namespace Gossip.Experiments.Studies;

/// <summary>
/// Lets a process's nodes train, and follows the run by sums until it ends. The run's time counts only between two pulses of the same
/// members, so a site that crashes and returns loses none of its share.
/// </summary>
internal sealed class SiteTraining : IDisposable
{
    private const string AtEnd = "paused: the sites agree on the result";

    private static readonly TimeSpan s_glance = TimeSpan.FromMilliseconds(10);

    private readonly SiteModel _model;
    private readonly ProcessHost _host;
    private readonly SumLane _lane;
    private readonly SiteMeter _meter;
    private readonly SiteRecord _record;
    private readonly Action<Row, Row?> _progress;
    private readonly Timer _limiter;
    private RunCounts _counts;
    private RunCounts _told;
    private double _time;
    private double _seconds;
    private double _measuringSeconds;
    private double _limit = double.PositiveInfinity;

    public SiteTraining(SiteModel model, ProcessHost host, SumLane lane, SiteMeter meter, SiteRecord record, Action<Row, Row?> progress)
    {
        (_model, _host, _lane, _meter, _record, _progress) = (model, host, lane, meter, record, progress);
        if (record.Rows is [.., var last])
            (_time, _counts) = (last.Time, new(last.Count("gradients"), last.Count("exchanges", "updates"), last.Count("bytes"), 0));
        _limiter = new(_ => StopAtLimit());
    }

    private Experiment Experiment => _model.Experiment;

    /// <summary>Keeps the clocks still.</summary>
    public void Pause(string why)
    {
        _host.Options.Site!.Pause = why;
        _host.Pause(why);
    }

    /// <summary>Trains with the members of a round. Where the run <paramref name="ends"/>, returns its result; else goes on until the round is over.</summary>
    public async Task<SiteResult> Run(SumRound round, Presence presence, bool ends)
    {
        (double measuredAt, double measurements) = await Recall(round);
        double[]? origin = await _meter.Origin(round);
        SiteAgenda agenda = new(Experiment, edges: round.Members.Count - 1, _meter.Bytes);
        Pulse? before = null;
        for (long began = Stopwatch.GetTimestamp(); ; )
        {
            ProcessReport report = await Report(_model.Learner is null ? Detail.Counts : Detail.Estimates, round);
            Pulse pulse = await TakePulse(round, report);
            _time = ends ? _time + (before is null ? 0 : Math.Max(0, pulse.Clock - Math.Max(before.Clock, _time))) : pulse.Clock;
            _seconds += Stopwatch.GetElapsedTime(began).TotalSeconds;
            (before, began) = (pulse, Stopwatch.GetTimestamp());
            Row now = Counted(pulse);
            StopReason? reason = ends ? SiteEnding.ByCounts(_model, now, pulse) : null;
            if (reason is not null || measurements == 0 || _time >= agenda.NextMeasurement(measuredAt, measurements, _time, _counts, pulse))
            {
                if (await Measure(round, pulse, origin, ends, reason) is var (measured, row, end))
                {
                    (measuredAt, measurements) = (_time, measurements + 1);
                    if (end is { } why)
                        return Result(why, measured, row, presence, report);
                }
            }
            _progress(now, _record.Rows is [.., var last] ? last : null);
            double next = Math.Min(
                agenda.NextMeasurement(measuredAt, measurements, _time, _counts, pulse),
                ends ? agenda.NextGoal(now, _model.Rounds) : double.MaxValue
            );
            await Train(
                round,
                Math.Max(0, pulse.Clock - _time),
                next,
                ends ? Experiment.Stop.Time : null,
                agenda.PulseSeconds(_time, _counts, pulse)
            );
        }
    }

    public void Dispose() => _limiter.Dispose();

    /// <summary>All members take the furthest counts that one of them has; returns the time and the number of the measurements so far.</summary>
    private async Task<(double MeasuredAt, double Measurements)> Recall(SumRound round)
    {
        double measuredAt = _record.Rows is [.., var last] ? last.Time : 0;
        Tally total = await round.Sum(new() { Maxima = [measuredAt, _record.Count, _time, _seconds, .. _counts.ToArray()] });
        (_time, _seconds, _counts) = (total.Maxima[2], total.Maxima[3], RunCounts.Of(total.Maxima[4..]));
        return (total.Maxima[0], total.Maxima[1]);
    }

    private async Task<Pulse> TakePulse(SumRound round, ProcessReport report)
    {
        RunCounts own = new(
            report.Nodes.Sum(node => node.Gradients - node.EarlierGradients),
            report.Nodes.Sum(node => node.Exchanges / 2.0 + node.Updates),
            report.BytesSent,
            _lane.BytesSent
        );
        // The set-up is no part of the training.
        if (_told == default)
            _told = own with { Gradients = 0, Exchanges = 0 };
        Pulse pulse = await Pulse.Take(round, _model, report, own.Since(_told), _measuringSeconds);
        (_told, _counts) = (own, _counts.Plus(pulse.Counts));
        return pulse;
    }

    /// <summary>Measures the common model, and says whether the run ends with it; null while there is no model.</summary>
    private async Task<(SiteMeasurement, Row, StopReason?)?> Measure(
        SumRound round,
        Pulse pulse,
        double[]? origin,
        bool ends,
        StopReason? reason
    )
    {
        if (reason is not null)
            Pause(AtEnd);
        long began = Stopwatch.GetTimestamp();
        ProcessReport report = await Report(Detail.Estimates, round);
        if (await _meter.Measure(round, report, pulse.Term, origin, isLast: reason is not null) is not { } measured)
            return null;
        Row row = RowOf(measured, pulse);
        _measuringSeconds = Stopwatch.GetElapsedTime(began).TotalSeconds;
        if (ends)
            SiteEnding.RequireEnd(Experiment, row, _model);
        StopReason? byMeasures = ends ? SiteEnding.ByMeasures(Experiment, row, measured.Model) : null;
        if (reason is null && byMeasures is not null)
        {
            Pause(AtEnd);
            // The report of the result has more than a measurement on the way. The same estimates give the same model.
            measured = (await _meter.Measure(round, report, pulse.Term, origin, isLast: true))!;
            row = RowOf(measured, pulse);
        }
        _record.Add(row);
        _host.Options.Site!.Measured = SiteRecord.Cells(row);
        return (measured, row, byMeasures ?? reason);
    }

    /// <summary>Lets the clocks run until the next measurement or pulse is due, and never beyond the end of the run.</summary>
    /// <remarks><paramref name="ahead"/> is how far the clocks are ahead of the run's time.</remarks>
    private async Task Train(SumRound round, double ahead, double next, double? end, double seconds)
    {
        Volatile.Write(ref _limit, end + ahead ?? double.PositiveInfinity);
        if (_host.Options.Site!.Pause is not null)
        {
            _host.Options.Site.Pause = null;
            _host.Resume();
        }
        // A process that has just started takes up the others' clock, which step sizes may follow.
        _host.Clock.Hear(_time + ahead);
        if (end is not null)
            _limiter.Change(s_glance, s_glance);
        long began = Stopwatch.GetTimestamp();
        do await Task.Delay(s_glance, round.Over);
        while (_host.Clock.Now < Math.Min(next + ahead, _limit) && Stopwatch.GetElapsedTime(began).TotalSeconds < seconds);
    }

    /// <summary>Called by a timer, so that the clocks also stop while a sum waits for a member that has crashed.</summary>
    private void StopAtLimit()
    {
        if (_host.Clock.Now >= Volatile.Read(ref _limit) && _host.Options.Site!.Pause is null)
            Pause(AtEnd);
    }

    private async Task<ProcessReport> Report(Detail detail, SumRound round)
    {
        while (true)
        {
            try
            {
                return await _host.Report(detail).WaitAsync(round.Over);
            }
            catch (TimeoutException)
            {
                // The nodes are busy; they are asked again.
            }
        }
    }

    private Row RowOf(SiteMeasurement measured, Pulse pulse) => Counted(pulse, _record.Columns.Row(measured.Measures));

    /// <summary>The counts of now, beside the measures of an earlier row.</summary>
    private Row Counted(Pulse pulse, Row? measures = null) =>
        _record.Columns.Row([
            .. measures?.Columns.Names.Zip(measures.Values) ?? [],
            ("time", _time),
            ("gradients", _counts.Gradients),
            ("exchanges", _counts.Exchanges),
            ("rounds", pulse.Rounds),
            ("updates", Experiment.Graph.Specs.Count > 0 ? _counts.Exchanges : pulse.Updates),
            ("bytes", _counts.Bytes),
            ("epsilon", pulse.Epsilon),
        ]);

    private SiteResult Result(StopReason reason, SiteMeasurement measured, Row last, Presence presence, ProcessReport report) =>
        new(reason, SiteRecord.Cells(last), [.. presence.Names], [.. presence.Missing.Union(report.Excluded.Select(presence.NameOf))])
        {
            Model = measured.Model,
            Confusion = measured.Confusion,
            MeasuringBytes = (long)_counts.SumBytes,
            Seconds = _seconds,
        };
}
