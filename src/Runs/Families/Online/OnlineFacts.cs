using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Streams;
using Gossip.Runs.Features.Privacy;

namespace Gossip.Runs.Families.Online;

/// <summary>D, G, L, λ and α: what the file says, or else what the stream does.</summary>
internal sealed class OnlineFacts : ILearnerFacts
{
    /// <summary>T of methods that need one, on a stream without end.</summary>
    private const long Horizon = 1_000_000;

    private readonly Experiment _experiment;
    private readonly LearnerOptions _method;
    private readonly StreamSettings _stream;
    private readonly TableReader? _table;
    private readonly IObjective? _served;
    private readonly double _reach;

    /// <summary>What the table's rows give. Each takes a pass over them, and every measurement of regret asks again.</summary>
    private double? _gradientBound, _largestSmoothness, _expectedSmoothness, _expConcavity;

    public OnlineFacts(Experiment experiment, LossStream stream, TableReader? table, IObjective? served, long? rounds)
    {
        (_experiment, _method, _stream, _table, _served) = (experiment, (LearnerOptions)experiment.Method, experiment.Problem.Stream!, table, served);
        Dimension = stream.Dimension;
        Rounds = rounds ?? Horizon;
        double own = _method.Domain.Diameter(Dimension);
        Diameter = _method.Diameter ?? own;
        _reach = Math.Min(_method.Domain.Reach(Dimension), Diameter);
    }

    /// <summary>d.</summary>
    public int Dimension { get; }

    /// <summary>T, or <see cref="Horizon"/>.</summary>
    public long Rounds { get; }

    /// <summary>D.</summary>
    public double Diameter { get; }

    /// <summary>D, where a method cannot do without a finite one.</summary>
    public double FiniteDiameter => double.IsFinite(Diameter) ? Diameter
        : throw Missing("diameter", "a number: the domain is unbounded");

    /// <summary>The usual length of a clipped gradient with its noise; null without privacy.</summary>
    public double? PrivateGradientBound { get; init; }

    /// <summary>The processes that have the other nodes' rows; null where all rows are here.</summary>
    public ISites? Sites { get; init; }

    /// <summary>The first key that was left to the rows; null while none was.</summary>
    public string? FromRows { get; private set; }

    /// <summary>G.</summary>
    public double GradientBound => _method.GradientBound ?? PrivateGradientBound ?? _stream.Loss switch
    {
        "quadratic" => Finite(_reach + Largest, "gradient-bound"),
        "linear" => Largest,
        "experts" => Math.Sqrt(Dimension) * Largest,
        "regression" => Finite(_reach + Math.Sqrt(0.39) + _stream.Sigma, "gradient-bound"),
        _ when _table is not null => OfRows(_gradientBound ??= _table.GradientBound(_reach), "gradient-bound"),
        _ => throw Missing("gradient-bound", $"a number: gradients of {Losses} have no known bound"),
    };

    /// <summary>L.</summary>
    public double Smoothness => _method.Smoothness ?? _stream.Loss switch
    {
        "quadratic" or "regression" => 1,
        "linear" or "experts" => 0,
        _ when _table is not null && _experiment.HasSecretNoise => PublicCurvature.Smoothness(_experiment, Dimension),
        // the theorems ask for it of the expected losses; where rows come in a given order each is its own expectation
        _ when _table is not null && (_largestSmoothness ??= _table.Smoothness) is var largest && double.IsFinite(largest) =>
            OfRows(_stream.Order == "random" || _stream.LabelShiftPeriods > 0 ? ExpectedSmoothness(_table) : largest, "smoothness"),
        _ when _table is not null => throw Missing("smoothness", "a number: the smoothness of this loss is unknown"),
        _ when _served is { L: < double.PositiveInfinity } => _served.L,
        _ => throw Missing("smoothness", $"a number: the smoothness of {Losses} is unknown"),
    };

    /// <summary>λ.</summary>
    public double StrongConvexity => _method.StrongConvexity
        ?? (_stream.Loss == "quadratic" ? 1 : _served is { Mu: > 0 } ? _served.Mu : throw Missing("strong-convexity", "a number > 0: the curvature of these losses is unknown"));

    /// <summary>α.</summary>
    public double ExpConcavity => _method.ExpConcavity ?? _stream.Loss switch
    {
        "quadratic" or "regression" => 1 / (GradientBound * GradientBound),
        _ when _table is not null => OfRows(_expConcavity ??= _table.ExpConcavity(_reach), "exp-concavity"),
        _ => throw Missing("exp-concavity", "a number > 0: it is unknown for these losses"),
    };

    private string Losses => _served is null ? "a live stream" : "your program";

    private double Largest => (_stream.Synthetic == SyntheticLoss.Experts ? 0.5 : _stream.Drift.Largest) + _stream.Sigma + SyntheticOptions.Offset * _stream.Heterogeneity;

    private double ExpectedSmoothness(TableReader table) =>
        _expectedSmoothness ??= table.ExpectedSmoothness(byClass: _stream.LabelShiftPeriods > 0);

    private double OfRows(double value, string key)
    {
        if (_experiment.HasSecretNoise) throw Missing(key, "a number: a private run does not derive its step sizes from private rows");
        FromRows ??= $"method.{key}";
        // α is a lower bound, the other constants are upper bounds
        return Finite((key == "exp-concavity" ? Sites?.Min(key, () => value) : Sites?.Max(key, () => value)) ?? value, key);
    }

    private double Finite(double value, string key) => double.IsFinite(value) ? value : throw Missing(key, "a number > 0, as the domain is unbounded");

    private InputException Missing(string key, string expected) => InputException.At(_experiment.Place("method", key), "nothing", expected);
}
