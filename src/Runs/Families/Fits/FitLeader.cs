using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Nodes.Engines.Federated.Secure;
using Gossip.Objectives.Likelihoods;

namespace Gossip.Runs.Families.Fits;

/// <summary>
/// The root's part of a fit, on every runtime: it hands totals to the method, measures, and obeys <c>stop</c>. When the fit has ended, one
/// closing pass may score the model. The time counts the passes from 0, without the closing one.
/// </summary>
internal sealed class FitLeader
{
    /// <summary>The column of the distance to the optimum, in standard errors.</summary>
    public const string Distance = "optimum_distance";

    private readonly SumSetup _setup;
    private readonly FitMembers _members;
    private Fit _fit;
    private StopReason? _reason;

    /// <param name="setup">The experiment.</param>
    /// <param name="members">The members that answer.</param>
    /// <param name="earlier">The progress of earlier attempts.</param>
    /// <param name="start">The best parameters of earlier attempts; null for none.</param>
    public FitLeader(SumSetup setup, FitMembers members, FitProgress earlier, double[]? start)
    {
        (_setup, _members, Progress) = (setup, members, earlier);
        _fit = (start is null ? setup.BeginFromPilot() : null) ?? setup.BeginFit(start);
        Request = _fit.Request!;
    }

    /// <summary>Goes on where the leader of other members has stopped. Their totals must be of the same rows.</summary>
    public FitLeader(SumSetup setup, FitMembers members, FitState state)
    {
        (_setup, _members) = (setup, members);
        (_fit, Request, Progress, _reason) = state;
    }

    public FitState State => new(_fit, Request, Progress, _reason);

    /// <summary>What all members are to answer next, while there is no <see cref="Result"/>.</summary>
    public SumRequest Request { get; private set; }

    public FitProgress Progress { get; private set; }

    public FitResult? Result { get; private set; }

    /// <summary>The best parameters so far.</summary>
    public double[] X => _fit.X;

    /// <summary>Whether masked numbers travel in their wide form.</summary>
    public bool IsWide { get; private set; }

    /// <summary>Whether <see cref="Request"/> is the closing one.</summary>
    public bool IsClosing => _reason is not null && Result is null;

    public Row Last => new(_setup.Columns, Progress.Rows[^1]);

    private int BytesPerNumber =>
        _members.IsMasked ? (IsWide ? FixedPointForm.Wide : FixedPointForm.Narrow).BytesPerNumber : sizeof(double);

    /// <summary>Takes the total of <see cref="Request"/>. If it did not fit behind narrow masks, the request stays, and wide ones follow.</summary>
    /// <param name="total">The total.</param>
    /// <param name="travelsDown">Whether the members get it too, which counts as bytes.</param>
    public void Take(double[] total, bool travelsDown = false)
    {
        RowTotals totals = new(_setup.Parts.Shape, Request.Wanted, total);
        Count(total.Length, travelsDown);
        if (_members.IsMasked && !IsWide && double.IsNaN(totals.Weight))
        {
            IsWide = true;
            return;
        }
        if (_reason is { } reason)
        {
            Progress = Progress with { Rows = [.. Progress.Rows.SkipLast(1), Measure(Progress.Rows.Count - 1)] };
            Result = _setup.ResultOf(_fit, totals, reason, Progress, _members);
            return;
        }
        bool isHopeless = _fit.At is null && !(totals.Weight > 0 && Array.TrueForAll(total, double.IsFinite));
        if (!isHopeless)
            _fit.Take(totals);
        if (_fit is PilotedFit && (isHopeless || _fit is { Request: null, HasConverged: false }))
        {
            _fit = _setup.BeginFit(best: null);
            Request = _fit.Request!;
            return;
        }
        Progress = Progress with { Rows = [.. Progress.Rows, Measure(Progress.Rows.Count)] };
        if (isHopeless)
            Result = new(StopReason.Diverged, Progress, FitStatistics.Counts(Progress, _members));
        else if (Ending() is { } ending)
            Close(ending);
        else
            Request = _fit.Request!;
    }

    /// <summary>Ends the fit at its best parameters so far.</summary>
    public void Close(StopReason reason)
    {
        (_reason, Request) = (reason, new(_fit.X, _setup.Closing(_fit)));
        if (Request.Wanted == Wanted.None)
            Result = _setup.ResultOf(_fit, _fit.At, reason, Progress, _members);
    }

    private StopReason? Ending() =>
        _fit.HasConverged ? _setup.EndOf(_fit)
        : _setup.Experiment.Stop.IsReached(Last) ? StopReason.Goal
        : _fit.Request is null ? _setup.EndOf(_fit)
        : Last.Time + 1 > _setup.Experiment.Stop.Time ? StopReason.Time
        : null;

    /// <summary>Adds a pass to the counts. Earlier passes may have had other members.</summary>
    private void Count(int numbers, bool travelDown)
    {
        int gradients = Request.Wants(Wanted.Gradient) ? 1 : 0;
        Progress = Progress with
        {
            Passes = Progress.Passes + 1,
            Gradients = Progress.Gradients + gradients,
            NodeGradients = (Progress.NodeGradients ?? (long)Progress.Gradients * _members.Nodes) + gradients * _members.Nodes,
            Exchanges = (Progress.Exchanges ?? (long)Progress.Passes * _members.Links) + _members.Links,
            Matrices = Progress.Matrices + (Request.Wants(Wanted.Hessian | Wanted.Kronecker | Wanted.Meat) ? 1 : 0),
            Numbers = Progress.Numbers + numbers,
            Bytes = Progress.Bytes + _members.Links * (Request.Bytes + (travelDown ? 2L : 1L) * BytesPerNumber * numbers),
        };
    }

    private double[] Measure(int time)
    {
        RowTotals at = _fit.At ?? new(_setup.Parts.Shape, Wanted.Gradient);
        Row row = _setup.Columns.Row([
            ("time", time),
            ("gradients", Progress.NodeGradients ?? 0),
            ("exchanges", Progress.Exchanges ?? 0),
            ("bytes", Progress.Bytes),
            ("loss", _fit.Value / at.Weight),
            .. _setup.Measured(_fit, at),
        ]);
        return [.. row.Values];
    }
}

/// <summary>What a <see cref="FitLeader"/> knows between two passes. It holds no rows.</summary>
internal sealed record FitState(Fit Fit, SumRequest Request, FitProgress Progress, StopReason? Reason);
