using System.Collections.Immutable;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// Tells that the kept pull of absent nodes carries the model away. That pull is constant, so along a coefficient of which only these nodes
/// have data, nothing brakes it. A run that converges has about as far to go as it has come lately. So during an absence, the model may
/// move only twice as far.
/// <para>
/// Where absences overlap, some node may always be away. The watch then judges only those that stay away far longer than the others have.
/// </para>
/// </summary>
/// <param name="rows">The node's rows.</param>
/// <param name="outlastsAbsences">Whether the method can go on after a drift without all nodes. Adaptive constants cannot.</param>
internal sealed class DriftWatch(LiveRows rows, bool outlastsAbsences)
{
    /// <summary>An absence is long when it has lasted so many times the <see cref="UsualAbsence"/>.</summary>
    private const double Long = 2;

    /// <summary>The seconds that are taken for usual where absences overlap, and none has ended yet.</summary>
    private const double FirstGuess = 60;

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

    /// <summary>The second at which each absent node went.</summary>
    private Dictionary<int, double> _goneAt = [];
    private double _usualAbsence;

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

    /// <summary>The seconds of the longest absence that has ended since all nodes were last there.</summary>
    /// <param name="away">The nodes that are away from now on.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public double UsualAbsence(ImmutableArray<int> away, double now)
    {
        if (away.IsEmpty || !outlastsAbsences)
            return 0;
        double longest = _goneAt.Where(gone => !away.Contains(gone.Key)).Select(gone => now - gone.Value).Append(_usualAbsence).Max();
        return longest == 0 && _goneAt.Count > 0 && away.Length > _goneAt.Count ? FirstGuess : longest;
    }

    /// <summary>Whether a drift still counts in the next era. It does not if the nodes that are away then have only just gone.</summary>
    public bool StaysDrifted(ImmutableArray<int> away, double now) =>
        HasDrifted && (away.IsEmpty || !outlastsAbsences || LongAway(UsualAbsence(away, now), now).Intersect(away).Any());

    /// <summary>This node was away itself, and so has not seen who came and went.</summary>
    public void ForgetAbsences() => (_goneAt, _away) = ([], []);

    /// <summary>
    /// An era begins, which keeps the pull of some nodes. While one of a long absence is among them, that absence goes on.
    /// </summary>
    /// <param name="objective">Its <see cref="MembershipView.Objective"/>.</param>
    /// <param name="away">These nodes.</param>
    /// <param name="census">What the members bring; null after a stage.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public void Begin(ulong objective, ImmutableArray<int> away, Census? census, double now)
    {
        _usualAbsence = away.IsEmpty ? 0 : census?.Largest(entry => entry.UsualAbsence) ?? 0;
        _goneAt = away.ToDictionary(node => node, node => _goneAt.GetValueOrDefault(node, now));
        if (objective != _objective)
        {
            _objective = objective;
            _firstMarkAt = rows.Time;
            _newerMark = Sketch();
            Mark();
        }
        HasDrifted = census?.HasDrifted == true && !away.IsEmpty;
        if (HasDrifted)
            return;
        if (_away.Intersect(LongAway(_usualAbsence, now)).Any())
        {
            _away = [.. _away.Intersect(away)];
            return;
        }
        // A model may rest during an absence, however far it has to go. So that time does not age the marks.
        if (!_away.IsEmpty && _usualAbsence == 0)
            _markAt += rows.Time - _anchoredAt;
        _away = away;
        _model = away.IsEmpty ? [] : rows.EstimateAt(rows.Time);
        _anchor = away.IsEmpty ? [] : Sketch();
        _anchoredAt = _lookAt = rows.Time;
        _radius = census?.Radius ?? 0;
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
    /// <param name="now">Seconds of the wall clock.</param>
    public void Follow(double now)
    {
        bool judges = !_away.IsEmpty && LongAway(_usualAbsence, now).Any();
        if (!judges && rows.Time >= _markAt)
            Mark();
        if (!judges || rows.Time < _lookAt)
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

    private IEnumerable<int> LongAway(double usual, double now) =>
        _goneAt.Where(gone => now - gone.Value >= Long * usual).Select(gone => gone.Key);

    private double[] Sketch() => rows.Sketch(Buckets);
}
