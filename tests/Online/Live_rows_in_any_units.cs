using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;

namespace Gossip.Online.Tests;

/// <summary>The learner of live rows, alone and with the weights that it shares.</summary>
public sealed class Live_rows_in_any_units
{
    private readonly Random _random = new(1);
    private int _nodes;

    /// <summary>The first round of the logistic loss has g = −1/2, z = 1 and S = 0, and its curvature is taken as 1/8.</summary>
    [Theory]
    [InlineData(Expectation.LastGradient, 2)]
    [InlineData(Expectation.None, 1)]
    public void Take_the_two_bounded_steps_of_the_manual(Expectation optimism, int steps)
    {
        SparseLearner learner = new(new LogisticRowLoss(), Labels.Signs, new(1, 1), hasBias: true, new SeaOmd { Optimism = optimism });
        learner.LearnsTrust = false;
        learner.Learn([], [1], 1);
        double η = 0.5 / Math.Sqrt(0.1 + 1);
        Score(learner).ShouldBe(steps * 0.5 * η / (1 + η / 8), 1e-12);
    }

    /// <summary>Where step sizes are the same for both labels, the two steps are in the ratio of the slopes p − 1 and p.</summary>
    [Fact]
    public void Fix_the_step_sizes_of_probabilities_before_the_label()
    {
        Feature[] row = [Feature.Text(0), new(1, 0.5)];
        (double before, double up) = StepFor(1);
        (_, double down) = StepFor(-1);
        (up / down).ShouldBe(-Math.Exp(-before), 1e-9);

        (double Before, double Step) StepFor(double label)
        {
            SparseLearner learner = new(new LogisticRowLoss(), Labels.Signs, new(2, 1), hasBias: true, new SeaOmd());
            learner.Model.IsAveraged = learner.LearnsTrust = false;
            for (int t = 0; t < 100; t++)
                learner.Learn([Feature.Text(0), new(1, t % 2)], [t % 10 == 0 ? 1 : -1], 1);
            double hidden = learner.Model[learner.Model.TextKey(0)].Weights[0].Hidden;
            double score = learner.Learn(row, [label], 1)[0];
            return (score, learner.Model[learner.Model.TextKey(0)].Weights[0].Hidden - hidden);
        }
    }

    /// <summary>Rows have six texts of a true logistic model. With softmax, two other classes share the negatives.</summary>
    [Theory]
    [InlineData("logistic", -2.5)]
    [InlineData("logistic", -6)]
    [InlineData("poisson", -5)]
    [InlineData("softmax", -5)]
    public void Predict_as_many_positives_as_come(string name, double level)
    {
        bool isSoftmax = name == "softmax";
        RowLoss loss = isSoftmax ? new SoftmaxRowLoss(3) : LossOf(name).OfRow(0);
        Labels labels = isSoftmax ? Labels.Classes : LossOf(name).Labels;
        SparseLearner learner = new(loss, labels, new(600, loss.DimensionFor(1)), hasBias: true, new SeaOmd());
        double[] effects = [.. Enumerable.Range(0, 600).Select(_ => 0.7 * Noise())];
        (double predicted, int positives) = (0, 0);
        for (int t = 0; t < 90_000; t++)
        {
            Feature[] row = [.. Enumerable.Range(0, 6).Select(field => Feature.Text(100 * field + (int)(100 * Math.Pow(Noise(), 4))))];
            bool isPositive = _random.NextDouble() < 1 / (1 + Math.Exp(-level - row.Sum(text => effects[text.Slot])));
            double negative = isSoftmax ? 2 * _random.Next(2) : loss.Target(0)!.Value;
            double[] scores = learner.Learn(row, [isPositive ? 1 : negative], 1);
            double chance = isSoftmax ? Math.Exp(scores[1]) / scores.Sum(Math.Exp) : loss.Predict(scores, [1], 0);
            (predicted, positives) = t < 20_000 ? (0, 0) : (predicted + chance, positives + (isPositive ? 1 : 0));
        }
        (predicted / positives).ShouldBe(1, 0.05);
    }

    /// <summary>Three rows in a hundred are positive. The last point alone predicts from two thirds to five thirds of them.</summary>
    [Fact]
    public void Predict_as_many_positives_at_every_moment_and_still_follow_a_drift()
    {
        SparseLearner learner = new(new LogisticRowLoss(), Labels.Signs, new(2, 1), hasBias: true, new SeaOmd());
        SparseLearner last = new(new LogisticRowLoss(), Labels.Signs, new(2, 1), hasBias: true, new SeaOmd());
        last.Model.IsAveraged = last.LearnsTrust = false;
        double[][] probes = [.. Enumerable.Range(0, 300).Select(_ => (double[])[Noise(), Noise()])];
        for (int t = 1; t <= 40_000; t++)
        {
            ExcessOfRow(slope: 1.5);
            if (t > 20_000 && t % 1000 == 0)
                (probes.Sum(a => Chance(Score(learner, a))) / probes.Sum(a => Chance(1.5 * a[0] - a[1] - 4))).ShouldBeInRange(0.85, 1.2);
        }
        // The mean loses its lead of 8, and then has no say.
        Enumerable.Range(0, 3000).Sum(_ => ExcessOfRow(slope: -1.5)).ShouldBeLessThan(8);
        learner.Model.Predictor.Blend.ShouldBe(0);
        (probes.Sum(a => Chance(Score(learner, a))) / probes.Sum(a => Chance(Score(last, a)))).ShouldBeInRange(0.7, 1.4);

        static double Chance(double score) => 1 / (1 + Math.Exp(-score));

        double ExcessOfRow(double slope)
        {
            Feature[] row = [new(0, Noise()), new(1, Noise())];
            double y = _random.NextDouble() < Chance(slope * row[0].Value - row[1].Value - 4) ? 1 : -1;
            return Math.Log(Chance(y * last.Learn(row, [y], 1)[0]) / Chance(y * learner.Learn(row, [y], 1)[0]));
        }
    }

    /// <summary>Rows have ten texts, of which a few are frequent and most are rare. Their step sizes depend most on the target.</summary>
    [Theory]
    [InlineData(-4.5, 1)]
    [InlineData(-6, 1)]
    [InlineData(-5, 4)]
    public void Predict_the_sum_of_rare_counts_with_least_squares(double level, int largest)
    {
        SparseLearner learner = Squares(20_001);
        double[] effects = [.. Enumerable.Range(0, 20_000).Select(_ => 0.7 * Noise())];
        (double predicted, int sum) = (0, 0);
        for (int t = 0; t < 120_000; t++)
        {
            Feature[] row = [.. Enumerable.Range(0, 10).Select(field => Feature.Text(2000 * field + Kind()))];
            bool isPositive = _random.NextDouble() < 1 / (1 + Math.Exp(-level - row.Sum(text => effects[text.Slot])));
            int count = isPositive ? 1 + _random.Next(largest) : 0;
            double score = learner.Learn(row, [count], 1)[0];
            (predicted, sum) = t < 40_000 ? (0, 0) : (predicted + score, sum + count);
        }
        (predicted / sum).ShouldBe(1, 0.03);

        int Kind() => (int)Math.Min(2000, Math.Pow(1 - _random.NextDouble(), -1 / 0.3)) - 1;
    }

    [Fact]
    public void Take_less_than_a_hundred_bytes_for_a_text()
    {
        const int Slots = 1 << 16;
        Feature[][] rows = [.. Enumerable.Range(0, Slots).Select(Feature.Text).Chunk(64)];
        long before = GC.GetAllocatedBytesForCurrentThread();
        SparseLearner learner = new(new LogisticRowLoss(), Labels.Signs, new(Slots, 1), hasBias: true, new SeaOmd());
        foreach (Feature[] row in rows)
        {
            learner.Learn(row, [1], 1);
            learner.Model.TakeChanged();
        }
        ((GC.GetAllocatedBytesForCurrentThread() - before) / Slots).ShouldBeLessThan(100);
    }

    [Fact]
    public void Never_step_beyond_their_target()
    {
        SparseLearner learner = Squares(1000);
        learner.Learn([], [0], 1);
        Feature[] row = [.. Enumerable.Range(0, 5000).Select(k => Feature.Text(k % 500))];
        learner.Learn(row, [7], 1);
        learner.Learn(row, [7], 1)[0].ShouldBeInRange(6, 7);
    }

    [Fact]
    public void Predict_the_same_whatever_the_units_and_wherever_zero_lies()
    {
        (SparseLearner plain, SparseLearner moved) = (Squares(3), Squares(3));
        for (int t = 0; t < 1000; t++)
        {
            (double a, double b) = (Noise(), 5 + Noise());
            double y = 2 * a - b + Noise() / 10;
            double expected = plain.Learn([new(0, a), new(1, b)], [y], 1)[0];
            double found = moved.Learn([new(0, 1e9 * (a + 2000)), new(1, -1e-7 * b)], [1e5 * (y - 1e4)], 1e-3)[0];
            if (t > 0)
                (found / 1e5 + 1e4).ShouldBe(expected, 1e-6);
        }
    }

    /// <summary>A bad value is 999999, or the right one times a factor.</summary>
    [Theory]
    [InlineData(0, 1, null, 500)]
    [InlineData(1, 1, null, 500)]
    [InlineData(10, 3, null, 1000)]
    [InlineData(2000, 3, null, 1000)]
    [InlineData(2000, 200, null, 8000)]
    [InlineData(2000, 1000, 100.0, 5000)]
    [InlineData(2000, 3000, 1e-3, 2000)]
    [InlineData(0, 500, 1e4, 5000)]
    public void Recover_from_bad_features_and_from_bad_targets(int first, int count, double? factor, int rows)
    {
        foreach (int column in (int[])[0, 2])
        {
            SparseLearner learner = Squares(3);
            for (int t = 0; t < first + count + rows; t++)
            {
                double[] row = [Noise(), Noise(), Noise() / 10];
                row[2] += 3 * row[0] + 2 * row[1];
                if (t >= first && t < first + count)
                    row[column] = factor * row[column] ?? 999_999;
                learner.Learn([new(0, row[0]), new(1, row[1])], [row[2]], 1);
            }
            Point(learner).ShouldBe([3, 2, 0], 0.15, $"column {column}");
        }
    }

    [Theory]
    [InlineData("least-squares")]
    [InlineData("huber")]
    [InlineData("poisson")]
    [InlineData("logistic")]
    [InlineData("squared-hinge")]
    public void Stay_finite_on_any_numbers_and_learn_with_every_loss(string name)
    {
        RowsLoss kind = LossOf(name);
        RowLoss loss = kind.OfRow(0);
        SparseLearner wild = new(loss, kind.Labels, new(2, 1), hasBias: true, new SeaOmd());
        SparseLearner tame = new(loss, kind.Labels, new(2, 1), hasBias: true, new SeaOmd());
        bool hasSigns = kind.Labels == Labels.Signs;
        for (int t = 0; t < 20_000; t++)
        {
            wild.Learn([new(0, Wild()), new(_random.Next(2), -Wild()), Feature.Text(t % 2)], [hasSigns ? Sign() : Wild()], Wild());
            double a = Sign();
            if (t < 2000)
                tame.Learn([new(0, 2000 + a)], [hasSigns ? a : 500 + 100 * a + 10 * Noise()], 1);
        }
        Point(wild).ShouldAllBe(weight => double.IsFinite(weight));
        foreach (int a in (int[])[-1, 1])
        {
            if (hasSigns)
                (a * Score(tame, 2000 + a)).ShouldBeGreaterThan(0.9);
            else
                loss.Predict([Score(tame, 2000 + a)], [1], 0).ShouldBe(500 + 100 * a, 10);
        }

        double Wild() => _random.Next(5) == 0 ? 0 : Math.Pow(10, 30 * Noise());
    }

    [Fact]
    public void Take_a_gap_for_the_mean_and_learn_from_a_number_that_is_only_there_or_not()
    {
        SparseLearner learner = Squares(3);
        for (int t = 0; t < 5000; t++)
        {
            (double a, bool isFlagged) = (Noise(), Noise() > 0.6);
            Feature[] row = [new(0, 290 + a), new(1, 1)];
            learner.Learn(row.AsSpan()[(t % 50 == 7 ? 1 : 0)..(isFlagged ? 2 : 1)], [a + (isFlagged ? 5 : 0)], 1);
        }
        ((double[])[Score(learner), Score(learner, 291), Score(learner, 291, 1)]).ShouldBe([0, 1, 6], 0.2);
    }

    [Fact]
    public void Follow_a_drift_in_old_age_at_most_three_times_as_slowly()
    {
        RowsToFollow(age: 200_000).ShouldBeLessThan(3 * RowsToFollow(age: 1000));

        int RowsToFollow(int age)
        {
            SparseLearner learner = Squares(2);
            Train(learner, slope: 2, age, noise: 1);
            int rows = 0;
            for (; Point(learner)[0] > -1.6 && rows < 100_000; rows++)
                Train(learner, slope: -2, 1, noise: 1);
            return rows;
        }
    }

    [Fact]
    public void Learn_a_feature_that_wakes_up()
    {
        SparseLearner learner = Squares(3);
        for (int t = 0; t < 4000; t++)
        {
            (double a, double b) = (Noise(), Noise() * (t < 2000 ? 1e-6 : 1));
            learner.Learn([new(0, a), new(1, b)], [10 + 2 * a - b + Noise() / 10], 1);
        }
        Point(learner).ShouldBe([2, -1, 10], 0.1);
    }

    [Fact]
    public void Keep_a_weight_that_also_suits_much_larger_values()
    {
        SparseLearner learner = Trained(slope: 2, rows: 2000);
        for (int t = 0; t < 3; t++)
            learner.Learn([new(0, 1000)], [2000], 1);
        learner.Outliers.ShouldBe(0);
        Score(learner, 1000).ShouldBe(2000, 1);
    }

    [Fact]
    public void Cut_one_absurd_feature()
    {
        SparseLearner learner = Trained(slope: 2, rows: 2000);
        Score(learner, 99_999).ShouldBeInRange(2, 20);
        learner.Learn([new(0, 99_999)], [1], 1);
        learner.Outliers.ShouldBe(1);
        Train(learner, slope: 3, rows: 1000);
        Point(learner)[0].ShouldBe(3, 0.01);
    }

    [Fact]
    public void Recover_from_one_absurd_target()
    {
        SparseLearner learner = Trained(slope: 2, rows: 2000);
        learner.Learn([new(0, 0.5)], [1e9], 1);
        Math.Abs(Point(learner)[0]).ShouldBeLessThan(10);
        Train(learner, slope: 2, rows: 200);
        Point(learner)[0].ShouldBe(2, 0.01);
    }

    [Fact]
    public void Of_nodes_that_were_apart_all_count_after_a_restart()
    {
        SparseLearner[] nodes = [Trained(slope: 2, rows: 3000), Trained(slope: -2, rows: 1000)];
        Gossip(nodes);
        Point(nodes[1])[0].ShouldBe(1, 0.02);
    }

    [Fact]
    public void Stay_near_a_good_start()
    {
        SparseLearner learner = Squares(2, start: [200, 1000]);
        for (int t = 0; t < 200; t++)
        {
            double a = Noise();
            (Score(learner, a) - (200 * a + 1000)).ShouldBe(0, 0.1);
            learner.Learn([new(0, a)], [200 * a + 1000 + Noise() / 10], 1);
        }
    }

    [Fact]
    public void Go_on_from_what_the_dense_learner_of_earlier_releases_saved()
    {
        IOnlineLearner dense = new SeaOmd { Domain = new AllSpace(), Map = Distance.Diagonal }
            .Build(null!)
            .Start(1);
        for (int t = 0; t < 200; t++)
            dense.Learn([2 * (dense.Point[0] - 3), .. new double[7]]);
        using MemoryStream saved = new();
        dense.Save(new(saved));
        saved.Position = 0;
        using LiveStream stream = new(new TextLines("lines", new StringReader("""{"x": [1], "y": 3}""")), new SquareRowLoss(), new(1));
        LiveRowLearner learner = new(stream, Labels.Numbers, hasBias: false, new SeaOmd(), []);
        learner.Load(new(saved));
        (learner.Rounds, learner.Point[0]).ShouldBe((200, dense.Point[0]));
        Repeat(() => stream.Next());
        learner.Learn([]);
        learner.Point[0].ShouldBe(3, 0.01);

        static void Repeat(Func<bool> step) => SpinWait.SpinUntil(step, TimeSpan.FromMinutes(1)).ShouldBeTrue();
    }

    [Fact]
    public void Are_not_diluted_by_nodes_without_rows()
    {
        SparseLearner[] nodes = [Squares(2), Squares(2), Squares(2)];
        Train(nodes[0], slope: 2, rows: 1000);
        double learned = Point(nodes[0])[0];
        Gossip(nodes);
        nodes.Select(node => Point(node)[0]).ShouldAllBe(w => Math.Abs(w - learned) < 1e-9);
    }

    [Fact]
    public void Count_by_their_rows()
    {
        SparseLearner[] nodes = [Squares(2), Squares(2), Squares(2)];
        Train(nodes[0], slope: 2, rows: 9000);
        Train(nodes[1], slope: -8, rows: 1000);
        Gossip(nodes);
        Point(nodes[2])[0].ShouldBe(0.9 * 2 + 0.1 * -8, 0.02);
    }

    [Fact]
    public void That_nodes_learn_in_turn_give_the_bits_of_one_learner()
    {
        (SparseLearner alone, SparseLearner[] nodes) = (Squares(2), [Squares(2), Squares(2), Squares(2)]);
        for (int t = 0; t < 500; t++)
        {
            (Feature[] row, double[] y) = ([new(0, t + Noise()), Feature.Text(0)], [Noise()]);
            nodes[_random.Next(3)].Learn(row, y, 1).ShouldBe(alone.Learn(row, y, 1));
            Gossip(nodes);
        }
    }

    [Theory]
    [InlineData(100, 1, 20)]
    [InlineData(100, 1, 2000)]
    [InlineData(0, 1000, 20)]
    [InlineData(0, 1000, 2000)]
    public void Of_unlike_streams_mean_the_same_by_a_weight(double centre, double spread, int rowsBetweenExchanges)
    {
        SparseLearner[] nodes = [Squares(2), Squares(2)];
        for (int t = 1; t <= 6000; t++)
        {
            foreach ((SparseLearner node, double a) in nodes.Zip([Noise(), centre + spread * Noise()]))
                node.Learn([new(0, a)], [2 * a + 1 + Noise() / 10], 1);
            if (t % rowsBetweenExchanges == 0)
                Gossip(nodes);
        }
        foreach (double a in (double[])[-1, 1, centre + spread])
            Score(nodes[0], a).ShouldBe(2 * a + 1, 0.3 + 0.002 * a);
    }

    /// <summary>One target in a thousand is 1. With the weight 999, these rows count as much as all others.</summary>
    [Theory]
    [InlineData("least-squares", 1, 0.001)]
    [InlineData("poisson", 1, 0.001)]
    [InlineData("logistic", 1, 0.001)]
    [InlineData("logistic", 999, 0.5)]
    public void Predict_the_mean_of_rare_targets(string name, double weight, double mean)
    {
        RowLoss loss = LossOf(name).OfRow(0);
        SparseLearner learner = new(loss, LossOf(name).Labels, new(1, 1), hasBias: true, new SeaOmd());
        double sum = 0;
        for (int t = 1; t <= 200_000; t++)
        {
            bool isRare = t % 1000 == 0;
            double[] scores = learner.Learn([], [loss.Target(isRare ? 1 : 0)!.Value], isRare ? weight : 1);
            sum += t > 100_000 ? loss.Predict(scores, [1], 0) : 0;
        }
        (sum / 100_000 / mean).ShouldBe(1, 0.2);
    }

    [Fact]
    public void Stay_near_a_good_start_whose_intercept_cancels_a_year()
    {
        LiveModel start = new StartWeights(new(1, 1), hasBias: true, hasTexts: false).AddVector([1, -2010]).Model;
        SparseLearner learner = new(new LogisticRowLoss(), Labels.Signs, start, hasBias: true, new SeaOmd());
        for (int t = 0; t < 200; t++)
        {
            double odds = 2 * Noise();
            learner.Learn([new(0, 2010 + odds)], [Noise() < Math.Tanh(odds / 2) ? 1 : -1], 1)[0].ShouldBe(odds, 0.5);
        }
        Score(learner).ShouldBe(0, 0.5);
    }

    /// <summary>One row in a thousand has the feature, and another one a target of 999999.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Tell_a_rare_feature_with_a_large_effect_from_rare_bad_targets(bool isText)
    {
        SparseLearner learner = Squares(3);
        for (int t = 1; t < 30_000; t++)
        {
            (double a, int f) = (Noise(), t % 1000 == 0 ? 1 : 0);
            learner.Learn(Row(a, f), [t % 1000 == 500 ? 999_999 : a + 50 * f + Noise() / 10], 1);
        }
        learner.Learn(Row(1, 0), [0], weight: 0)[0].ShouldBe(1, 0.05);
        learner.Learn(Row(1, 1), [0], weight: 0)[0].ShouldBe(51, 0.5);

        Feature[] Row(double a, int f) => [new(0, a), .. isText ? Enumerable.Repeat(Feature.Text(1), f) : [new(1, f)]];
    }

    [Fact]
    public void Keep_the_slope_of_a_sensor_that_drops_out_in_every_hundredth_row()
    {
        SparseLearner learner = Squares(2);
        for (int t = 1; t <= 10_000; t++)
        {
            double a = Noise();
            learner.Learn([new(0, t > 1000 && t % 100 == 0 ? 0 : 1000 + a)], [3 * a + Noise() / 10], 1);
        }
        Point(learner)[0].ShouldBe(3, 0.05);
    }

    /// <summary>The pooled fit has the slope 2 − 4/101.</summary>
    [Fact]
    public void Of_a_slow_node_do_not_take_the_model_over()
    {
        SparseLearner[] nodes = [Squares(2), Squares(2)];
        double sum = 0;
        for (int turn = 0; turn < 2000; turn++)
        {
            Train(nodes[0], slope: 2, rows: 10);
            Train(nodes[1], slope: -2, rows: turn % 10 == 0 ? 1 : 0);
            Gossip(nodes);
            sum += turn < 1000 ? 0 : Point(nodes[1])[0];
        }
        (sum / 1000).ShouldBe(2 - 4.0 / 101, 0.05);
    }

    /// <summary>The hashes are FNV-1a's published test vectors.</summary>
    [Theory]
    [InlineData("a", 0xe40c292c)]
    [InlineData("foobar", 0xbf9cf968)]
    public void Have_slots_that_other_programs_can_compute(string name, uint hash) =>
        FeatureHash.Slot(name, 16).ShouldBe((int)((hash >> 16) ^ (hash & 0xffff)));

    /// <summary>A learner of so many weights with the intercept, as a node of its own.</summary>
    private SparseLearner Squares(int weights, double[]? start = null)
    {
        LiveModel first = new StartWeights(new(weights - 1, 1), hasBias: true, hasTexts: false).AddVector(start).Model;
        return new(new SquareRowLoss(), Labels.Numbers, first, hasBias: true, new SeaOmd()) { Node = _nodes++ };
    }

    private static RowsLoss LossOf(string name) =>
        ((RowsLoss[])[new SquareLoss(), new Huber(), new Poisson(), new LogisticLoss(), new SquaredHinge()]).Single(each =>
            each.Name == name
        );

    private static double[] Point(SparseLearner learner)
    {
        double[] x = new double[learner.Model.Slots + 1];
        learner.Model.WriteVector(x, hasBias: true);
        return x;
    }

    private static double Score(SparseLearner learner, params double[] row)
    {
        double[] score = [0];
        learner.Model.Score([.. row.Select((value, slot) => new Feature(slot, value))], score);
        return score[0];
    }

    private SparseLearner Trained(double slope, int rows)
    {
        SparseLearner learner = Squares(2);
        Train(learner, slope, rows);
        return learner;
    }

    private void Train(SparseLearner learner, double slope, int rows, double noise = 0)
    {
        foreach (double a in Enumerable.Range(0, rows).Select(_ => Noise()))
            learner.Learn([new(0, a)], [slope * a + noise * Noise()], 1);
    }

    private double Noise() => 2 * _random.NextDouble() - 1;

    private double Sign() => Math.Sign(Noise());

    /// <summary>Each node sends all its states to all others.</summary>
    private static void Gossip(SparseLearner[] nodes)
    {
        foreach (SparseLearner sender in nodes)
        {
            using MemoryStream bytes = new();
            sender.Model.Write(new(bytes), sender.Model.Keys);
            foreach (SparseLearner node in nodes)
                node.Model.Merge(node.Model.Read(new(new MemoryStream(bytes.ToArray()))), node.Author);
        }
    }
}
