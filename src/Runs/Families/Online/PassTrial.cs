using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Streams;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Online;

/// <summary>Finds by cross-validation how often a single learner should pass over its table. Repeated rows may make it overfit.</summary>
internal sealed class PassTrial
{
    private const int Folds = 5;

    /// <summary>No further fold is tried once so many rows have been held out.</summary>
    private const int EnoughTestRows = 2000;

    /// <summary>The held-out rows are scored so often in a pass.</summary>
    private const int Looks = 4;

    /// <summary>Losses within this factor are equal. More passes then come nearer to the fit of all rows.</summary>
    private const double Tie = 1.002;

    private readonly OnlineSetup _setup;
    private readonly TableMethod _method;
    private readonly List<Row> _rows = [];

    private PassTrial(OnlineSetup setup, TableMethod method)
    {
        _setup = setup;
        _method = method;
        TableLearner reader = NewLearner();
        while (_rows.Count < setup.Table!.Table.Rows && reader.Rows.Next())
            _rows.Add(new([.. reader.FeaturesOf(0)], [.. reader.TargetOf(0)]));
    }

    /// <summary>The best number of passes, up to the experiment's. Null unless one learner of live lines reads a file.</summary>
    public static int? Best(Setup setup)
    {
        int most = setup.Experiment.Problem.Stream?.Passes ?? 1;
        if (most == 1 || setup is not OnlineSetup { Method: TableMethod method, Graph: null, Table.Table.Rows: >= Folds } learner)
            return null;
        double[] losses = new PassTrial(learner, method).LossesUpTo(most);
        double least = losses.Min();
        return 1 + Math.Max(0, Array.FindLastIndex(losses, loss => loss < losses[0] && loss <= Tie * least));
    }

    private TableLearner NewLearner() => (TableLearner)_method.StartOn(((TableStream)_setup.Stream).Reader(), _setup.Start);

    /// <summary>The summed loss of held-out rows after one pass, two passes, and so on.</summary>
    private double[] LossesUpTo(int passes)
    {
        double[] losses = new double[passes];
        for (int fold = 0; fold < Folds && fold * _rows.Count < EnoughTestRows * Folds; fold++)
        {
            Row[] test = [.. _rows.Where((_, r) => r % Folds == fold)];
            List<double[][]> sums = Train([.. _rows.Where((_, r) => r % Folds != fold)], test, passes);
            for (int pass = 1; pass <= passes; pass++)
            {
                // The saved model is the last one, or the mean of the later ones.
                int last = pass * Looks;
                int first = _setup.Experiment.Record.AveragePointsFrom is { } fraction ? (int)(fraction * last) : last - 1;
                foreach ((int r, Row row) in test.Index())
                {
                    double[] scores = [.. sums[last][r].Zip(sums[first][r], (all, early) => (all - early) / (last - first))];
                    losses[pass - 1] += _method.Loss.Value(scores, [1], row.Y) - LeastLoss(row.Y);
                }
            }
        }
        return losses;
    }

    /// <summary>The loss of a perfect prediction. For counts it may be negative, and losses would then have no meaningful ratio.</summary>
    private double LeastLoss(double[] y) => _method.Labels == Labels.Counts && y[0] > 0 ? _method.Loss.Value([Math.Log(y[0])], [1], y) : 0;

    /// <summary>The scores of each test row, summed over no look, one look, and so on.</summary>
    private List<double[][]> Train(Row[] training, Row[] test, int passes)
    {
        SparseLearner learner = NewLearner().Sparse;
        Draws draws = new CounterStream(_setup.Experiment.Seed, RandomStreamId.Stream, 0).From();
        List<double[][]> sums = [Array.ConvertAll(test, _ => new double[learner.Model.Outputs])];
        for (int look = 0; look < passes * Looks; look++)
        {
            int part = look % Looks;
            if (part == 0)
                draws.Shuffle<Row>(training);
            learner.RepeatsRows = look >= Looks;
            foreach (Row row in training[(part * training.Length / Looks)..((part + 1) * training.Length / Looks)])
                learner.Learn(row.X, row.Y, weight: 1);
            sums.Add([.. test.Zip(sums[^1], WithScores)]);
        }
        return sums;

        double[] WithScores(Row row, double[] sum)
        {
            double[] scores = new double[sum.Length];
            learner.Model.Score(row.X, scores);
            return [.. scores.Zip(sum, (score, earlier) => score + earlier)];
        }
    }

    private sealed record Row(Feature[] X, double[] Y);
}
