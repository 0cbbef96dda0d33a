using System.Runtime.Intrinsics;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Torch.Tests;

/// <summary>Blocked products against plain loops, at sizes on both sides of their blocks and tiles.</summary>
public sealed class Wide_models_on_the_CPU
{
    public static TheoryData<int, int, int> Sizes =>
        new()
        {
            { 1, 1, 2 },
            { 96, 256, 4 },
            { 97, 257, 5 },
            { 205, 531, 35 },
        };

    /// <summary>Stored runs hold these bits, in their measurements and their fingerprints.</summary>
    [Theory]
    [MemberData(nameof(Sizes))]
    public void Have_the_bits_of_a_plain_loop(int rows, int width, int classes)
    {
        Table table = Made.Table(rows, width, classes);
        double[] x = Made.Point(width * classes, 0.1);
        (double loss, double right) = (0, 0);
        for (int r = 0; r < rows; r++)
        {
            double[] t = new double[classes];
            for (int c = 0; c < classes; c++)
            for (int k = 0; k < width; k++)
                t[c] = Math.FusedMultiplyAdd(table.At(r, k), x[c * width + k], t[c]);
            (double most, int label) = (t.Max(), (int)table.Targets[r]);
            loss += Math.Log(t.Aggregate(0.0, (sum, each) => sum + Math.Exp(each - most))) + most - t[label];
            right += t[label] == most ? 1 : 0;
        }

        ((IClassifier)LinearClassifier.OfSoftmax(table, classes)).Measure(x).ShouldBe((loss / rows, right / rows));
    }

    /// <summary>Earlier releases took eight rows and one class at a time.</summary>
    [Theory]
    [MemberData(nameof(Sizes))]
    public unsafe void Train_with_the_bits_of_eight_rows_at_a_time(int rows, int width, int classes)
    {
        (int count, int length) = (Core.Padding.Of(rows), Core.Padding.Of(width));
        (AlignedMatrix a, AlignedMatrix x) = (Made.Table(count, width, 2).ToMatrix(), Made.Table(classes, width, 2, 2).ToMatrix());
        (AlignedMatrix t, AlignedMatrix sum) = (new(classes, count), new(classes, width));
        (AlignedMatrix expectedT, AlignedMatrix expectedSum) = (new(1, count), new(classes, width));
        double** all = stackalloc double*[count];
        for (int r = 0; r < count; r++)
            all[r] = a.Row(r);

        RowTiles.Dot(all, count, classes, length, RowTiles.Lines.Of(x, 0), RowTiles.Lines.Of(t, 0));
        RowTiles.Add(all, count, classes, length, RowTiles.Lines.Of(t, 0), RowTiles.Lines.Of(sum, 0));

        for (int c = 0; c < classes; c++)
        {
            for (int r = 0; r < count; r += 8)
            {
                Vector512<double> eight = EightRows.Dot(all + r, x.Row(c), length);
                eight.Store(expectedT.Row(0) + r);
                EightRows.Add(all + r, eight, expectedSum.Row(c), length);
            }
            t[c].ToArray().ShouldBe(expectedT[0].ToArray());
            sum[c].ToArray().ShouldBe(expectedSum[c].ToArray());
        }
        GC.KeepAlive((a, x, t, sum, expectedT, expectedSum));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public void Are_scored_with_the_gradient_of_their_training(int rows, int width, int outputs)
    {
        double[] features = Made.Point(rows * width)[..(rows * width)];
        double[] targets = Made.Point(rows * outputs, 1, 2)[..(rows * outputs)];
        Table several = new("made up", new NumberedNames(width), new Numbers<double>(features), targets, outputs: outputs);
        double[] x = Made.Point(width * outputs, 0.1, 3);
        foreach (
            IObjective f in (IObjective[])[LinearClassifier.OfSoftmax(Made.Table(rows, width, outputs), outputs), new LeastSquares(several)]
        )
        {
            double[] gradient = new double[x.Length];
            ((IScoredRows)f).Score(x, 1, gradient).Loss.ShouldBe(f.Value(x), 1e-10);
            gradient.ShouldBe(Made.Gradient(f, x), 1e-12);
        }
    }
}
