using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Objectives.Losses;
using Gossip.Runs.Building;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Running;
using Terms = Gossip.Runs.Features.Constraints.Terms;

namespace Gossip.Hosting.Members;

/// <summary>
/// Measures a run by sums over its members: one gives the common model, and the next scores it on all rows. A private run sums nothing
/// that comes from rows without noise.
/// </summary>
internal sealed class MemberMeter
{
    public const string Consensus = "consensus_distance";

    private readonly MemberModel _model;
    private readonly Experiment _experiment;
    private readonly MemberScore? _score;
    private readonly bool _isNetwork;

    /// <summary>Whether models and gradients are summed in float32.</summary>
    private readonly bool _isSingle;
    private bool? _hasExactGradients;
    private (SumRound Round, MaskedSums Masks)? _agreed;

    public MemberMeter(MemberModel model)
    {
        (_model, _experiment) = (model, model.Experiment);
        _score = model.Problem is { } problem && _experiment.Privacy is null ? new(model, problem) : null;
        _isNetwork = _experiment.Problem.Network is not null;
        _isSingle = _isNetwork || _experiment.Problem.IsSingle;
    }

    /// <summary>Watches the passes over the rows of a pool's member; null outside a pool.</summary>
    public WorkWatch? Work { get; init; }

    /// <summary>The measures that a program adds.</summary>
    public IEnumerable<string> ProgramMeasures => _score?.ProgramMeasures ?? [];

    /// <summary>About the bytes that one measurement sends along one edge of the tree.</summary>
    public long Bytes => VectorsSent * (_isSingle ? sizeof(float) : sizeof(double)) * _model.Dimension + 700;

    /// <summary>A model goes up and down, and a gradient goes up. The step of a term sends another gradient up and a model down.</summary>
    private long VectorsSent => _isNetwork ? 2 : (TakesEveryGradient ? 3 : 2) + (_model.Term is null ? 0 : 2);

    /// <summary>Whether every measurement has a gradient, and not only the last. A model in float32 may be large, so it has to be asked for.</summary>
    private bool TakesEveryGradient =>
        !_isSingle || _experiment.Records("gradient-norm") || (!_isNetwork && _experiment.Stop.Error is not null);

    /// <summary>A mean of models misses the zeros and bounds of a term slightly. One proximal gradient step from it has them exactly.</summary>
    public bool NeedsStep => _model.Term is not null && _score is not null && Terms.AreConvex(_experiment);

    /// <summary>The nodes whose rows count in no measure.</summary>
    public IReadOnlyList<int> Excluded
    {
        get;
        set
        {
            field = value;
            _score?.Excluded = value;
        }
    } = [];

    private bool IsServer => _experiment is { Profile.HasServer: true, Graph.Specs.Count: 0 };

    /// <summary>The mean of the starting points, to which errors are relative; empty for zero, and null where the run has no error to bound.</summary>
    public async Task<double[]?> Origin(SumRound round)
    {
        bool hasKnownSets = Terms.KeyOf(_experiment) != "local.domain" && Terms.AreConvex(_experiment);
        if (_score is null || _isNetwork || _model.Learner is not null || !hasKnownSets)
            return null;
        double[][]? starts = _experiment.Start.IsModel ? _model.Problem!.Start : _model.Starts;
        return await Mean(round, [.. starts?.Select(Padded) ?? []], _model.Own.Count);
    }

    /// <summary>The mean of the members' models, within the set of its term; null while there is none.</summary>
    /// <param name="round">The members' sums.</param>
    /// <param name="report">The state of the own nodes.</param>
    /// <param name="term">The term of the server; 0 without one.</param>
    public async Task<CommonModel?> Average(SumRound round, ProcessReport report, double term)
    {
        Excluded = report.Excluded;
        double[][] estimates = [.. Estimates(report, term).Select(Padded)];
        if (await Mean(round, estimates, estimates.Length) is not { } mean)
            return null;
        List<(string, double)> ofNodes =
        [
            ("models", estimates.Length),
            ("spread", await Task.Run(() => estimates.Sum(estimate => Vectors.SquaredDistance(estimate, mean)))),
        ];
        if (_model.Learner is { } learner && _experiment.Privacy is null)
        {
            ofNodes.Add(("paid", report.Nodes.Sum(node => learner(node).Loss)));
            ofNodes.Add(("played", report.Nodes.Sum(node => learner(node).Rounds)));
        }
        bool areNeeded = !IsServer && MemberScore.TellsEachAccuracy(_experiment);
        double[] x = _model.Term is null ? mean : [.. mean];
        _model.Term?.Prox(x, 0);
        return new(x, ofNodes, areNeeded ? estimates : []);
    }

    /// <summary>The mean squared distance of the present nodes' models from their mean.</summary>
    public static async Task<double> ConsensusOf(SumRound round, CommonModel mean)
    {
        NamedSums own = new();
        foreach ((string name, double number) in mean.OfNodes)
            own.Add(name, number);
        NamedSums total = own.With((await round.Sum(new() { Sums = own.ToArray() })).Sums);
        return total["spread"] / total["models"];
    }

    /// <summary>The mean after its <see cref="ProximalStep"/>, if it needs one.</summary>
    public async Task<CommonModel> Stepped(SumRound round, CommonModel mean) =>
        NeedsStep ? mean with { X = await Take(round, await ProximalStep(mean.X)) } : mean;

    /// <summary>Measures the common model.</summary>
    /// <param name="round">The members' sums.</param>
    /// <param name="common">What <see cref="Stepped"/> gave.</param>
    /// <param name="origin">What <see cref="Origin"/> gave.</param>
    /// <param name="isLast">Whether this model is the result.</param>
    public async Task<MemberMeasurement> Measure(SumRound round, CommonModel common, double[]? origin, bool isLast) =>
        await Take(round, await Score(common, await MeansOfTargets(round, isLast), origin, isLast));

    /// <summary>This member's part of a measurement. R² needs <paramref name="means"/> that lie near those of the targets.</summary>
    public async Task<RowSum<MemberMeasurement>> Score(CommonModel common, double[] means, double[]? origin, bool isLast)
    {
        double[] x = common.X;
        bool withGradient = _score is not null && (isLast || TakesEveryGradient);
        (NamedSums own, double[] gradient, double mu) = await Pass(isLast ? "last measurement" : "measurement", () =>
            Own(common, means, withGradient, isLast)
        );
        return new(
            new()
            {
                Sums = own.ToArray(),
                Maxima = [-mu],
                Vector = gradient,
                Room = length => length == gradient.Length ? gradient : new double[length],
                IsSingle = _isSingle,
            },
            all => all with { Vector = [], Maxima = [.. all.Maxima, Length(x, all.Vector, own.With(all.Sums))] },
            total => Read(total, own.With(total.Sums), x, origin)
        );
    }

    private MemberMeasurement Read(Tally total, NamedSums sums, double[] x, double[]? origin)
    {
        double length = sums["inexact"] > 0 ? double.NaN : total.Maxima[1];
        List<(string, double)> measures = [.. _score?.Measures(sums, x) ?? []];
        measures.Add((Consensus, IsServer ? double.NaN : sums["spread"] / sums["models"]));
        measures.Add(("gradient_norm", length));
        measures.Add((StopRule.ErrorBound, origin is null ? double.NaN : BoundOf(x, origin, length, PooledMu(-total.Maxima[0], sums))));
        if (_model.Learner is not null)
            measures.Add(("loss", sums["paid"] / sums["played"]));
        return new(x.Length == _model.Dimension ? x : x[.._model.Dimension], measures, MemberScore.Confusion(sums));
    }

    private Task<T> Pass<T>(string kind, Func<T> work) =>
        Task.Run(() =>
        {
            using (Work?.Begin(WorkKind.OfProcess(kind), _model.Own.Count))
                return work();
        });

    /// <summary>The mean of each target at the present members, where the measurement has R²; else empty.</summary>
    public async Task<double[]> MeansOfTargets(SumRound round, bool isLast)
    {
        if (_score?.TargetSums(isLast) is not [_, ..] own)
            return [];
        double[] total = (await SumOfRows(round, new() { Sums = own }, all => all)).Sums;
        return [.. total.Skip(1).Select(sum => sum / total[0])];
    }

    private async Task<T> Take<T>(SumRound round, RowSum<T> sum) => sum.Read(await SumOfRows(round, sum.Own, sum.Finish));

    /// <summary>Adds numbers that come from rows. A gradient shows as much as an update does, so <c>exchange.secure</c> masks both.</summary>
    private async Task<Tally> SumOfRows(SumRound round, Tally own, Func<Tally, Tally> finish)
    {
        if (_experiment.Exchange.Secure != true)
            return await round.Sum(own, finish);
        if (_agreed?.Round != round)
            _agreed = (round, await MaskedSums.Agree(round));
        return await _agreed.Value.Masks.Sum(own, finish);
    }

    private (NamedSums Sums, double[] Gradient, double Mu) Own(CommonModel common, double[] means, bool withGradient, bool isLast)
    {
        (NamedSums sums, double[] x) = (Weights(), common.X);
        foreach ((string name, double number) in common.OfNodes)
            sums.Add(name, number);
        if (_score is null)
            return (sums, [], double.NaN);
        bool isExact = _hasExactGradients ??= _score.HasExactGradients(x);
        double[] gradient = withGradient && isExact ? Fresh(x.Length) : [];
        _score.Add(sums, x, common.Estimates, means, isLast, gradient);
        LongVectors.Release(gradient.Length);
        sums.Add("inexact", isExact ? 0 : 1);
        bool hasNoBound = _isNetwork || _model.Learner is not null || _model.Problem!.Objectives.Any(GradientCheck.HasFailed);
        double mu = hasNoBound ? 0 : _experiment.Problem.Mu ?? _model.Problem!.Objectives.Min(f => f.Mu);
        return (sums, gradient, mu);
    }

    /// <summary>The models that count: those of the nodes that take part, or that of the server in its latest term.</summary>
    private IEnumerable<double[]> Estimates(ProcessReport report, double term)
    {
        if (IsServer)
            return report.Server?.Term == term ? [report.Nodes[^1].Rows] : [];
        return report
            .Nodes.Where(node => _experiment.Nodes.Attack?.Has(node.Node) != true)
            .Select(node => _model.Learner?.Invoke(node).Point ?? node.Rows);
    }

    /// <summary>The first d numbers of a vector, padded with zeros. A vector that already has this form is not copied.</summary>
    private double[] Padded(double[] vector)
    {
        int d = _model.Dimension;
        if (vector.Length == Padding.Of(d) && !vector.AsSpan(d).ContainsAnyExcept(0))
            return vector;
        double[] padded = Zeros();
        vector.AsSpan(0, d).CopyTo(padded);
        return padded;
    }

    /// <summary>The mean of all members' vectors; null where there are none. Of the own <paramref name="count"/>, zero vectors may be left out.</summary>
    private async Task<double[]?> Mean(SumRound round, double[][] vectors, int count)
    {
        double[] own = vectors is [var first, ..] ? first : [];
        if (vectors.Length > 1)
        {
            own = Zeros();
            foreach (double[] vector in vectors)
                Vectors.Add(1, vector, own);
        }
        Tally part = new()
        {
            Sums = [count],
            Vector = own,
            IsSingle = _isSingle,
        };
        byte[] sums = await round.Fold(part.ToBytes(), Tally.Add);
        // The stack of this thread still holds the last message of the sum, whose memory the mean is to get.
        Tally total = await Task.Run(() => Tally.Parse(sums, Fresh));
        double models = total.Sums[0];
        foreach (ref double sum in total.Vector.AsSpan())
            sum /= models;
        return models == 0 ? null : total.Vector;
    }

    /// <summary>This member's part of a proximal gradient step from x.</summary>
    public async Task<RowSum<double[]>> ProximalStep(double[] x)
    {
        NamedSums weights = Weights();
        Tally own = new()
        {
            Sums = weights.ToArray(),
            Vector = await Pass("whole gradient", () => _score!.Gradient(x)),
            IsSingle = _isSingle,
        };
        // The result travels in float64, since rounding would move it out of its set.
        return new(own, all => all with { Vector = Step(x, all.Vector, weights.With(all.Sums)), IsSingle = false }, total => total.Vector);
    }

    /// <summary>The own nodes' weights, without and with the weights of their rows.</summary>
    private NamedSums Weights()
    {
        NamedSums sums = new();
        sums.Add("weight", _score?.Weight ?? _model.Weights.Sum());
        sums.Add("weight of rows", _score?.WeightOfRows ?? _model.Weights.Sum());
        return sums;
    }

    private Pooling PoolingOf(NamedSums total) =>
        Pooling.Of(total["weight of rows"] / total["weight"], _score?.L2 ?? 0, _score?.Free ?? default);

    /// <summary>μ of F, the objective of the members' pooled rows, from that of the nodes' objectives.</summary>
    private double PooledMu(double mu, NamedSums total) => PoolingOf(total).LowerBound(mu) / PoolingOf(total).OfPenalties;

    private double PooledL(double l, NamedSums total) => PoolingOf(total).Bound(l) / PoolingOf(total).OfPenalties;

    /// <summary>Turns the summed gradient of the nodes into ∇F(x), in its place.</summary>
    private double[] Gradient(double[] x, double[] gradient, NamedSums total)
    {
        Pooling pooling = PoolingOf(total);
        Vectors.Scale(1 / total["weight"], gradient);
        pooling.Correct(x, gradient);
        Vectors.Scale(1 / pooling.OfPenalties, gradient);
        return gradient;
    }

    /// <summary>prox(x − t∇F(x)).</summary>
    private double[] Step(double[] x, double[] summed, NamedSums total)
    {
        double[] next = [.. x];
        Vectors.Add(-StepSize(total), Gradient(x, summed, total), next);
        _model.Term!.Prox(next, StepSize(total));
        return next;
    }

    private double StepSize(NamedSums total) =>
        double.IsFinite(_model.Problem!.L) ? 1 / PooledL(_model.Problem.L, total) : _experiment.Profile.StepSize ?? 0;

    /// <summary>|∇F(x)|; with a term, the length of the gradient mapping, which is zero at the optimum.</summary>
    private double Length(double[] x, double[] summed, NamedSums total) =>
        summed.Length == 0 ? double.NaN
        : _model.Term is not null ? Math.Sqrt(Vectors.SquaredDistance(x, Step(x, summed, total))) / StepSize(total)
        : PoolingOf(total) == Pooling.None ? Vectors.Norm(summed) / total["weight"]
        : Vectors.Norm(Gradient(x, summed, total));

    /// <summary>
    /// A bound on |x − x*|²/|x₀ − x*|². Strong convexity gives |x − x*| ≤ r = |∇F(x)|/μ, and twice that for a gradient mapping with a
    /// step of 1/L. So |x₀ − x*| ≥ |x − x₀| − r. The bound is infinite where that says nothing, and NaN without μ.
    /// </summary>
    private double BoundOf(double[] x, double[] origin, double length, double mu)
    {
        if (!(mu > 0) || double.IsNaN(length) || (_model.Term is not null && !double.IsFinite(_model.Problem!.L)))
            return double.NaN;
        double r = (_model.Term is null ? 1 : 2) * length / mu;
        double start = (origin.Length == 0 ? Vectors.Norm(x) : Math.Sqrt(Vectors.SquaredDistance(x, origin))) - r;
        return r == 0 ? 0
            : start > 0 ? Math.Pow(r / start, 2)
            : double.PositiveInfinity;
    }

    /// <summary>Zeros in the place of the vectors that are dead by now.</summary>
    private static double[] Fresh(int length)
    {
        LongVectors.Release(length);
        return new double[length];
    }

    private double[] Zeros() => LongVectors.New(Padding.Of(_model.Dimension));
}

/// <summary>A member's side of a sum over rows.</summary>
/// <param name="Own">Its part.</param>
/// <param name="Finish">What the root makes of the total, so that all members get the same bits.</param>
/// <param name="Read">What follows from that.</param>
internal sealed record RowSum<T>(Tally Own, Func<Tally, Tally> Finish, Func<Tally, T> Read);

/// <summary>The mean of the members' models. A large model is scored without the own nodes' models in memory.</summary>
/// <param name="X">The mean, padded.</param>
/// <param name="OfNodes">This member's part of the sums over the nodes' own models.</param>
/// <param name="Estimates">Those models, padded, if a measure needs them; else empty.</param>
internal sealed record CommonModel(double[] X, IReadOnlyList<(string Name, double Number)> OfNodes, double[][] Estimates)
{
    /// <summary>The own nodes whose models are in the mean, for an <see cref="AllRowsMeter"/>; else null.</summary>
    public ProcessReport? Report { get; init; }
}

/// <summary>The common model at one moment, the same at all members.</summary>
/// <param name="Model">Its d numbers.</param>
/// <param name="Measures">What was measured of it, by the names of columns.</param>
/// <param name="Confusion">Its confusion matrix; null where none was asked for, or it has no classes.</param>
internal sealed record MemberMeasurement(double[] Model, IReadOnlyList<(string Column, double Value)> Measures, long[][]? Confusion);
