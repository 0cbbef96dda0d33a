namespace Gossip.Methods.Online;

/// <summary>
/// What a <see cref="SparseLearner"/> shares with its neighbours: for each weight w the three numbers n·w, n and S, where n counts the rows
/// that had the feature. Exchanges average all three. So a node's weight becomes the mean of all nodes' weights, each counted by its rows,
/// and a node without rows does not dilute it. With the common S, a row takes the same step at whichever node it arrives.
/// </summary>
internal sealed class SharedWeights(SparseLearner learner)
{
    /// <summary>A smaller relative change of a count is the rounding of means.</summary>
    private const double Noticeable = 1e-6;

    /// <summary>w, n and S of each weight at the start, or after the last <see cref="Merge"/>.</summary>
    private readonly (double W, double N, double S)[] _merged = [.. Enumerable.Range(0, learner.Dimension).Select(k => Own(learner, k))];

    private bool _hasMerged;

    /// <summary>The length of the shared vector.</summary>
    public int Length => 3 * learner.Dimension;

    /// <summary>The vector before the first exchange.</summary>
    public double[] Start()
    {
        double[] vector = new double[Length];
        for (int k = 0; k < learner.Dimension; k++)
            Write(vector, k, _merged[k]);
        return vector;
    }

    /// <summary>The weights of a shared vector, or of a mean of such vectors.</summary>
    public double[] WeightsOf(ReadOnlySpan<double> vector)
    {
        double[] weights = new double[learner.Dimension];
        for (int k = 0; k < weights.Length; k++)
            weights[k] = Read(vector, k).W;
        return weights;
    }

    /// <summary>
    /// Joins what the learner has learned since the last call with the vector that exchanges have made meanwhile. The learner goes on from
    /// the result. Returns whether that has more or fewer rows than the learner had.
    /// </summary>
    /// <param name="vector">The node's vector now.</param>
    /// <param name="change">Gets what is to be added to that vector.</param>
    public bool Merge(ReadOnlySpan<double> vector, Span<double> change)
    {
        bool hasChanged = false;
        change.Clear();
        for (int k = 0; k < _merged.Length; k++)
        {
            (double W, double N, double S) own = Own(learner, k);
            (double W, double N, double S) heard = Read(vector, k);
            if (own.N == 0 && heard.N == 0)
                continue;
            // A checkpoint and a neighbour's model may hold the same rows, so only the one with more rows counts.
            bool keepsStart = !_hasMerged && _merged[k].N > heard.N;
            (double W, double N, double S) joined = Join(keepsStart ? _merged[k] : heard, _merged[k], own);
            if (joined != heard)
            {
                Write(change, k, joined);
                for (int part = 3 * k; part < 3 * k + 3; part++)
                    change[part] -= vector[part];
            }
            hasChanged |= Math.Abs(joined.N - own.N) > Noticeable * own.N;
            _merged[k] = joined;
            learner.Place(k, joined.W);
            (learner.Coordinates[k].Rows, learner.Coordinates[k].Deviation) = (joined.N, joined.S);
        }
        _hasMerged = true;
        return hasChanged;
    }

    /// <summary>The new rows bring the own weight. The own steps also move the heard weight, as far as the learner had known its rows.</summary>
    private static (double W, double N, double S) Join(
        (double W, double N, double S) heard,
        (double W, double N, double S) before,
        (double W, double N, double S) own
    )
    {
        double rows = own.N - before.N;
        if (rows <= 0)
            return heard.N > 0 ? heard : own;
        double sum = heard.N * heard.W + Math.Min(heard.N, before.N) * (own.W - before.W) + rows * own.W;
        return (sum / (heard.N + rows), heard.N + rows, heard.S + (own.S - before.S));
    }

    private static (double W, double N, double S) Own(SparseLearner learner, int k)
    {
        ref SparseLearner.Coordinate w = ref learner.Coordinates[k];
        return (w.Hidden, w.Rows, w.Deviation);
    }

    private (double W, double N, double S) Read(ReadOnlySpan<double> vector, int k) =>
        vector[3 * k + 1] is > 0 and var n ? (vector[3 * k] / n, n, Math.Max(0, vector[3 * k + 2])) : (learner.Coordinates[k].Centre, 0, 0);

    private static void Write(Span<double> vector, int k, (double W, double N, double S) of) =>
        (vector[3 * k], vector[3 * k + 1], vector[3 * k + 2]) = (of.N * of.W, of.N, of.S);
}
