namespace Gossip.Objectives.Likelihoods;

/// <summary>A node's part of a pooled loss. It answers requests with sums over its rows, and keeps no state.</summary>
/// <param name="family">The loss.</param>
/// <param name="shape">The size of the model.</param>
/// <param name="training">The rows that are learned from.</param>
/// <param name="test">The rows that are only scored; null for none.</param>
internal sealed class Likelihood(GlmFamily family, ModelShape shape, FitRows training, FitRows? test)
{
    /// <summary>The sums of a request.</summary>
    /// <param name="request">The request.</param>
    /// <param name="room">An earlier answer to the same request, which may be overwritten; null for none.</param>
    public RowTotals Answer(SumRequest request, RowTotals? room = null)
    {
        Array.Clear(room?.Numbers ?? []);
        RowTotals totals = room ?? new(shape, request.Wanted);
        // Scores are asked for once, at the end, and need counts that only the host takes.
        if (training.Device is { } device && !request.Wants(Wanted.Scores))
            device.Sum(family, request, totals);
        else
            family.Sum(shape, training, request, totals);
        if (test is null)
            return totals;
        SumRequest scoring = request with { Wanted = request.Wanted & Wanted.Scores };
        RowTotals scores = new(shape, scoring.Wanted);
        family.Sum(shape, test, scoring, scores);
        (totals.TestLoss, totals.TestWeight, totals.TestRight) = (scores.Loss, scores.Weight, scores.Right);
        scores.Confusion.CopyTo(totals.TestConfusion);
        if (family is GaussianFamily)
            scores.TargetMoments[..totals.TestMoments.Length].CopyTo(totals.TestMoments);
        return totals;
    }
}
