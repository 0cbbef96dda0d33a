using System.Collections.Immutable;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// Tells that the kept pull of absent nodes carries the model away. That pull is constant, so along a coefficient of which only these nodes
/// have data, nothing brakes it. A run that converges has about as far to go as it has come lately. So during an absence, the model may
/// move only twice as far.
/// </summary>
/// <param name="rows">The node's rows.</param>
internal sealed class DriftWatch(LiveRows rows)
{
    /// <summary>The radius over the distance that the model has come lately.</summary>
    private const double Factor = 2;

    /// <summary>Moves below this part of the model's length are rounding.</summary>
    private const double Rounding = 1e-9,
        SingleRounding = 1e-5;

    /// <summary>The time between two looks, as a part of the absence so far.</summary>
    private const double Glance = 1.0 / 32;

    /// <summary>The least units of time between two marks, for a method without momentum.</summary>
    private const double FirstStretch = 64;

    /// <summary>
    /// A model is remembered by so many signed sums of its numbers. Such a count sketch keeps distances roughly.
    /// </summary>
    private const int Buckets = 64;

    /// <summary>The objective of the marks. The way towards another optimum says nothing of how far there is to go.</summary>
    private ulong? _objective;
    private double[] _olderMark = [];
    private double[] _newerMark = [];
    private double _firstMarkAt;
    private double _markAt;
    private double _lookAt;

    /// <summary>The nodes that were away at <see cref="_anchor"/>, and have been ever since.</summary>
    private ImmutableArray<int> _away = [];
    private double[] _anchor = [];

    /// <summary>The estimate of which <see cref="_anchor"/> is the sketch; empty once the rows have gone back to it.</summary>
    private double[] _model = [];
    private double _anchoredAt;
    private double _radius;

    /// <summary>Whether the model has left the radius, since all nodes were last there.</summary>
    public bool HasDrifted { get; private set; }

    /// <summary>How far the model may move in an absence that begins now.</summary>
    public double Radius()
    {
        if (_olderMark.Length == 0)
            return 0;
        double[] x = Sketch();
        double lately = Math.Max(Distance(x, _olderMark), Distance(x, _newerMark));
        double rounding = (rows.Store.IsSingle ? SingleRounding : Rounding) * Distance(x, new double[Buckets]);
        return Math.Max(Factor * lately, rounding);
    }

    /// <summary>
    /// An era begins, which keeps the pull of some nodes. While one of an earlier loss is among them, that absence goes on.
    /// </summary>
    /// <param name="objective">Its <see cref="Live.MembershipView.Objective"/>.</param>
    /// <param name="away">These nodes.</param>
    /// <param name="radius">The mean <see cref="Radius"/> of the members.</param>
    /// <param name="hasDrifted">Whether the model of some member has left its radius.</param>
    public void Begin(ulong objective, ImmutableArray<int> away, double radius, bool hasDrifted)
    {
        if (objective != _objective)
        {
            _objective = objective;
            _firstMarkAt = rows.Time;
            _newerMark = Sketch();
            Mark();
        }
        HasDrifted = hasDrifted && !away.IsEmpty;
        if (HasDrifted)
            return;
        if (_away.Intersect(away).Any())
        {
            _away = [.. _away.Intersect(away)];
            return;
        }
        // A model may rest during an absence, however far it has to go. So that time does not age the marks.
        if (!_away.IsEmpty)
            _markAt += rows.Time - _anchoredAt;
        _away = away;
        _model = away.IsEmpty ? [] : rows.EstimateAt(rows.Time);
        _anchor = away.IsEmpty ? [] : Sketch();
        _anchoredAt = _lookAt = rows.Time;
        _radius = radius;
    }

    /// <summary>Takes the rows back to the model before the absence, once. Returns the estimate that they had; null if they stay.</summary>
    public double[]? Undo()
    {
        if (_model.Length == 0)
            return null;
        double[] drifted = rows.EstimateAt(rows.Time);
        rows.MoveTo(_model);
        _model = [];
        return drifted;
    }

    /// <summary>The stage's constants have turned out unsafe during an absence, in which they cannot change.</summary>
    public void Trip() => HasDrifted = true;

    /// <summary>To be called after each gradient.</summary>
    public void Follow()
    {
        if (_away.IsEmpty && rows.Time >= _markAt)
            Mark();
        if (_away.IsEmpty || rows.Time < _lookAt)
            return;
        _lookAt = rows.Time + Glance * (rows.Time - _anchoredAt);
        HasDrifted |= Distance(Sketch(), _anchor) > _radius;
    }

    private static double Distance(double[] x, double[] y) => Math.Sqrt(x.Zip(y, (a, b) => (a - b) * (a - b)).Sum());

    /// <summary>
    /// The marks lie as far apart as momentum lasts. Without momentum, the older one lies in the first half of the training.
    /// </summary>
    private void Mark()
    {
        double momentum = rows.Method.Rest!.Momentum;
        _olderMark = _newerMark;
        _newerMark = Sketch();
        _markAt = rows.Time + (momentum > 0 ? momentum : Math.Max(FirstStretch, rows.Time - _firstMarkAt));
    }

    private double[] Sketch() => rows.Sketch(Buckets);
}
