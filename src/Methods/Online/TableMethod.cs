using Gossip.Objectives;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Streams;
using MathNet.Numerics.Statistics;

namespace Gossip.Methods.Online;

/// <summary>The learner of live rows, for the rows of a table.</summary>
internal sealed record TableMethod : OnlineMethod
{
    public required TableCoding Coding { get; init; }

    public required RowLoss Loss { get; init; }

    public required Labels Labels { get; init; }

    /// <summary>The method's keys, for its optimism.</summary>
    public required LearnerOptions Options { get; init; }

    /// <summary>
    /// Whether a learner without a given start predicts the mean of its targets for its first row. On a graph it takes their median,
    /// since its neighbours take over that start.
    /// </summary>
    public bool StartsAtMean { get; init; }

    /// <summary>Whether neighbours average the weights. All numbers must then have fixed units.</summary>
    public bool IsShared { get; init; }

    /// <inheritdoc cref="SharedTableLearner.Fading"/>
    public double Fading { get; init; }

    /// <inheritdoc cref="SparseLearner.TargetScale"/>
    public double? TargetScale { get; init; }

    /// <inheritdoc cref="SparseLearner.ExpectsDrift"/>
    public bool ExpectsDrift { get; init; }

    /// <summary>A learner without rows, which can only take the saved state of another.</summary>
    public override IOnlineLearner Start(int dimension, ReadOnlySpan<double> start = default) => Start(rows: null, start);

    internal override IOnlineLearner StartOn(LossStream stream, ReadOnlySpan<double> start) => Start(stream as TableStream, start);

    private IOnlineLearner Start(TableStream? rows, ReadOnlySpan<double> start)
    {
        LiveModel first = Coding.ModelOf(start, Loss.DimensionFor(1));
        if (StartsAtMean && start.IsEmpty && rows is not null)
            foreach ((int output, IEnumerable<double> targets) in rows.TargetColumns().Index())
                first[LiveModel.Intercept].Weights[output].Add(IsShared ? targets.Median() : targets.Average());
        SparseLearner sparse = new(Loss, Labels, first, Coding.HasBias, Options)
        {
            HasFixedUnits = Coding.HasFixedUnits,
            MeanSquares = Coding.MeanSquares,
            TargetScale = TargetScale,
            ExpectsDrift = ExpectsDrift,
        };
        // A node's mean would miss the steps of its neighbours.
        sparse.Model.IsAveraged &= !IsShared;
        sparse.LearnsTrust &= !IsShared;
        // A saved state has the same length in every round.
        if (sparse.LearnsTrust)
            sparse.Model.Change(sparse.Model.TrustKey);
        TableLearner learner = new(sparse, Coding, rows);
        return IsShared ? new SharedTableLearner(learner) { Fading = Fading } : learner;
    }
}
