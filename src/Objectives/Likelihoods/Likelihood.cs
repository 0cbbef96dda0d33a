using Gossip.Data.Tables;

namespace Gossip.Objectives.Likelihoods;

/// <summary>A node's part of a pooled loss. It answers requests with sums over its rows, one at a time, and keeps no state.</summary>
/// <param name="family">The loss.</param>
/// <param name="shape">The size of the model.</param>
/// <param name="training">The rows that are learned from.</param>
/// <param name="test">The rows that are only scored; null for none.</param>
internal sealed class Likelihood(GlmFamily family, ModelShape shape, FitRows training, FitRows? test)
{
    /// <summary>A design has one block in its cache. A pass that a cluster has given up may still run when the next begins.</summary>
    private readonly Lock _gate = new();

    /// <summary>The copies of its rows on a device.</summary>
    public IEnumerable<IFreesRows> Copies => new[] { training.Device, test?.Device }.OfType<IFreesRows>();

    /// <summary>The sums of a request.</summary>
    /// <param name="request">The request.</param>
    /// <param name="room">An earlier answer to the same request, which may be overwritten; null for none.</param>
    public RowTotals Answer(SumRequest request, RowTotals? room = null)
    {
        using Lock.Scope alone = _gate.EnterScope();
        Array.Clear(room?.Numbers ?? []);
        RowTotals totals = room ?? new(shape, request.Wanted);
        Sum(training, request, totals);
        if (test is null)
            return totals;
        SumRequest scoring = request with { Wanted = request.Wanted & Wanted.Scores };
        RowTotals scores = new(shape, scoring.Wanted);
        Sum(test, scoring, scores);
        (totals.TestLoss, totals.TestWeight, totals.TestRight) = (scores.Loss, scores.Weight, scores.Right);
        scores.Confusion.CopyTo(totals.TestConfusion);
        if (family is GaussianFamily)
            scores.TargetMoments[..totals.TestMoments.Length].CopyTo(totals.TestMoments);
        return totals;
    }

    /// <summary>Scores are asked for once, at the end. A device counts only those of softmax, which cost the most.</summary>
    private void Sum(FitRows rows, SumRequest request, RowTotals totals)
    {
        bool hasPlainCounts = family is MultinomialFamily && rows is { Weights: null, Offsets: null } && !shape.HasClusters;
        if (rows.Device is not { } device || (request.Wants(Wanted.Scores) && !hasPlainCounts))
            family.Sum(shape, rows, request, totals);
        else if (request.Wants(Wanted.Scores))
            SumWithCounts(device, rows.Targets, request, totals);
        else
            device.Sum(family, request, totals);
    }

    private void SumWithCounts(IRowsOnDevice device, double[] labels, SumRequest request, RowTotals totals)
    {
        // The scores stand after all other sums.
        SumRequest others = request with { Wanted = request.Wanted & ~Wanted.Scores };
        RowTotals first = new(shape, others.Wanted);
        device.Sum(family, others, first);
        first.Numbers.CopyTo(totals.Numbers, 0);
        device.Confusion(request.X).CopyTo(totals.Confusion);
        foreach (double label in labels)
            totals.ClassWeights[(int)label]++;
    }
}
