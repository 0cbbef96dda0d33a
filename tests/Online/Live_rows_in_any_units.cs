using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;

namespace Gossip.Online.Tests;

/// <summary>The learner of live rows, alone and with the weights that it shares.</summary>
public sealed class Live_rows_in_any_units
{
    private readonly Random _random = new(1);

    /// <summary>Features of the size 1 leave nothing to rescale, and dense rows touch every weight.</summary>
    [Theory]
    [InlineData(Expectation.LastGradient)]
    [InlineData(Expectation.None)]
    [InlineData(Expectation.Average)]
    public void Take_the_steps_of_the_box_that_grows(Expectation optimism)
    {
        SeaOmd options = new()
        {
            Optimism = optimism,
            Domain = new AllSpace(),
            Map = Distance.Diagonal,
        };
        IOnlineLearner dense = options.Build(null!).Start(3);
        LogisticRowLoss loss = new();
        SparseLearner sparse = new(loss, Labels.Signs, 3, hasBias: true, options, []);
        for (int t = 0; t < 500; t++)
        {
            double[] a = [Sign(), Sign(), 1];
            double[] y = [3 * a[0] - a[1] + 4 * Noise() > 0 ? 1 : -1];
            double[] gradient = new double[8];
            loss.AddGradient(dense.Point, a, y, 1, gradient);
            dense.Learn(gradient);
            sparse.Learn([new(0, a[0]), new(1, a[1])], y, 1);
        }
        sparse.Point.ToArray().ShouldBe(dense.Point.ToArray(), 1e-9);
    }

    [Fact]
    public void Predict_the_same_whatever_the_units()
    {
        (SparseLearner plain, SparseLearner scaled) = (Squares(3), Squares(3));
        for (int t = 0; t < 300; t++)
        {
            (double a, double b) = (Noise(), 5 + Noise());
            double y = 2 * a - b + Noise() / 10;
            plain.Learn([new(0, a), new(1, b)], [y], 1);
            scaled.Learn([new(0, 1e9 * a), new(1, 1e-7 * b)], [1e5 * y], 1);
        }
        (Score(scaled, 1e9, 1e-7) / 1e5).ShouldBe(Score(plain, 1, 1), 1e-6);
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
        learner.Point[..3].ToArray().ShouldBe([2, -1, 10], 0.1);
    }

    [Fact]
    public void Keep_a_weight_that_also_suits_much_larger_values()
    {
        SparseLearner learner = Trained(slope: 2, rows: 2000);
        learner.Learn([new(0, 1000)], [2000], 1);
        learner.Point[0].ShouldBeGreaterThan(0.9);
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
        LiveRowLearner learner = new(new(stream.Loss, Labels.Numbers, 1, hasBias: false, new SeaOmd(), []), stream);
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
        Network network = new(nodes);
        Train(nodes[0], slope: 2, rows: 1000);
        double learned = nodes[0].Coordinates[0].Hidden;
        network.Gossip();
        nodes.Select(node => node.Point[0]).ShouldAllBe(w => Math.Abs(w - learned) < 1e-9);
    }

    [Fact]
    public void Count_by_their_rows()
    {
        SparseLearner[] nodes = [Squares(2), Squares(2), Squares(2)];
        Network network = new(nodes);
        Train(nodes[0], slope: 2, rows: 9000);
        Train(nodes[1], slope: -8, rows: 1000);
        network.Gossip();
        nodes[2].Point[0].ShouldBe(0.9 * 2 + 0.1 * -8, 0.02);
    }

    /// <summary>The pooled fit has the slope 2 − 4/101.</summary>
    [Fact]
    public void Of_a_slow_node_do_not_take_the_model_over()
    {
        SparseLearner[] nodes = [Squares(2), Squares(2)];
        Network network = new(nodes);
        double sum = 0;
        for (int turn = 0; turn < 2000; turn++)
        {
            Train(nodes[0], slope: 2, rows: 10);
            Train(nodes[1], slope: -2, rows: turn % 10 == 0 ? 1 : 0);
            network.Gossip(rounds: 1);
            sum += turn < 1000 ? 0 : nodes[1].Point[0];
        }
        (sum / 1000).ShouldBe(2 - 4.0 / 101, 0.05);
    }

    /// <summary>The hashes are FNV-1a's published test vectors.</summary>
    [Theory]
    [InlineData("a", 0xe40c292c)]
    [InlineData("foobar", 0xbf9cf968)]
    public void Have_slots_that_other_programs_can_compute(string name, uint hash) =>
        FeatureHash.Slot(name, 16).ShouldBe((int)((hash >> 16) ^ (hash & 0xffff)));

    private static SparseLearner Squares(int slots, double[]? start = null) =>
        new(new SquareRowLoss(), Labels.Numbers, slots, hasBias: true, new SeaOmd(), start);

    private static double Score(SparseLearner learner, params double[] row)
    {
        double[] score = [0];
        learner.Score([.. row.Select((value, slot) => new Feature(slot, value))], score);
        return score[0];
    }

    private SparseLearner Trained(double slope, int rows)
    {
        SparseLearner learner = Squares(2);
        Train(learner, slope, rows);
        return learner;
    }

    private void Train(SparseLearner learner, double slope, int rows)
    {
        foreach (double a in Enumerable.Range(0, rows).Select(_ => Noise()))
            learner.Learn([new(0, a)], [slope * a], 1);
    }

    private double Noise() => 2 * _random.NextDouble() - 1;

    private double Sign() => Math.Sign(Noise());

    /// <summary>Nodes on a path, whose exchanges set two vectors to their mean.</summary>
    private sealed class Network
    {
        private readonly SharedWeights[] _shared;
        private readonly double[][] _vectors;

        public Network(SparseLearner[] nodes)
        {
            _shared = [.. nodes.Select(node => new SharedWeights(node))];
            _vectors = [.. _shared.Select(each => each.Start())];
        }

        public void Gossip(int rounds = 60)
        {
            Merge();
            for (int round = 0; round < rounds; round++)
            {
                for (int i = 1; i < _vectors.Length; i++)
                    _vectors[i] = [.. _vectors[i - 1] = [.. _vectors[i - 1].Zip(_vectors[i], (a, b) => (a + b) / 2)]];
                Merge();
            }
        }

        private void Merge()
        {
            foreach ((int i, SharedWeights shared) in _shared.Index())
            {
                double[] change = new double[shared.Length];
                shared.Merge(_vectors[i], change);
                _vectors[i] = [.. _vectors[i].Zip(change, (a, b) => a + b)];
            }
        }
    }
}
