using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Privacy;

namespace Gossip.Torch.Tests;

public class Gradients : NeedsLibtorch
{
    private const int Features = 7, Classes = 4, Rows = 33;
    private static readonly Table Data = Made.Table(Rows, Features, Classes);

    [Fact]
    public void Of_softmax_in_64_bits_are_those_of_the_managed_softmax()
    {
        (IFiniteSum network, IFiniteSum managed) = (Softmax(), LinearClassifier.OfSoftmax(WithOnes(Data), Classes, 0.03));
        double[] x = Made.Point(network.Dimension);
        Made.Distance(Made.Gradient(network, x), Made.Padded(ToNetwork(Made.Gradient(managed, ToManaged(x))))).ShouldBeLessThan(1e-10);
        network.Value(x).ShouldBe(managed.Value(ToManaged(x)), 1e-12);
        ((IClassifier)network).Accuracy(x).ShouldBe(((IClassifier)managed).Accuracy(ToManaged(x)));
        network.Mu.ShouldBe(0.03);
    }

    [Fact]
    public void Of_minibatches_take_the_same_rows_as_the_managed_softmax()
    {
        CounterStream stream = new(3, RandomStreamId.Minibatch, 2);
        Minibatch network = new(Softmax(), 10, stream);
        Minibatch managed = new(LinearClassifier.OfSoftmax(WithOnes(Data), Classes, 0.03), 10, stream);
        double[] x = Made.Point(network.Dimension);
        foreach (long draw in (long[])[0, 1, 17])
            Made.Distance(Made.Gradient(network, x, draw), Made.Padded(ToNetwork(Made.Gradient(managed, ToManaged(x), draw)))).ShouldBeLessThan(1e-10);
        Made.Distance(Made.Gradient(network, x, 0), Made.Gradient(network, x, 1)).ShouldBeGreaterThan(1e-3);
    }

    [Theory]
    [InlineData("mlp")]
    [InlineData("cnn")]
    [InlineData("transformer")]
    [LongData("resnet18")]
    public void Clipped_in_one_pass_are_those_clipped_row_by_row(string model)
    {
        Network network = new(new() { Model = model, IsSingle = false }, 64, Classes);
        IFiniteSum f = network.Objective(Made.Table(6, 64, Classes), 0.1, 0);
        double[] x = Made.Padded(network.Start), together = new double[x.Length], alone = new double[x.Length];
        foreach (double clip in (double[])[0.01, 1000])
        {
            ((IClippedRows)f).AddClipped(x, [0, 2, 5], clip, together);
            new RowByRow(f).AddClipped(x, [0, 2, 5], clip, alone);
            Made.Distance(together, alone).ShouldBeLessThan(1e-11 * clip);
        }
        GC.Collect();
        GC.WaitForPendingFinalizers();
    }

    [Theory]
    [InlineData("mlp", 12)]
    [InlineData("mlp", 12, 20, 10)]
    [InlineData("cnn", 64)]
    [InlineData("cnn", 192)]
    [InlineData("transformer", 64)]
    [LongData("resnet18", 64)]
    public void Of_networks_are_the_slopes_of_their_values(string model, int features, params int[] hidden)
    {
        Network network = new(new() { Model = model, IsSingle = false, Hidden = hidden.Length == 0 ? [16] : hidden }, features, Classes);
        IFiniteSum f = network.Objective(Made.Table(model == "resnet18" ? 4 : 20, features, Classes), 0.1, 0);
        double[] x = Made.Padded(network.Start), g = Made.Gradient(f, x);
        for (ulong seed = 1; seed <= (model == "resnet18" ? 1ul : 3); seed++)
        {
            double[] direction = Made.Point(f.Dimension, 1 / Math.Sqrt(f.Dimension), seed);
            const double h = 1e-6;
            double slope = (f.Value(Along(x, direction, h)) - f.Value(Along(x, direction, -h))) / (2 * h), expected = Dot(g, direction);
            slope.ShouldBe(expected, 1e-6 * Math.Max(1, Math.Sqrt(Dot(g, g))));
        }
        for (int k = f.Dimension; k < g.Length; k++) g[k].ShouldBe(0);
    }

    [Fact]
    public void In_32_bits_are_near_those_in_64()
    {
        IFiniteSum[] both = [.. new[] { true, false }.Select(single => new Network(new() { Model = "cnn", IsSingle = single }, 64, Classes).Objective(Made.Table(600, 64, Classes), 0.01, 0))];
        double[] x = Made.Padded(new Network(new() { Model = "cnn" }, 64, Classes).Start), wide = Made.Gradient(both[1], x);
        Made.Distance(Made.Gradient(both[0], x), wide).ShouldBeLessThan(1e-5 * Math.Sqrt(Dot(wide, wide)));
        both[0].Value(x).ShouldBe(both[1].Value(x), 1e-6);
    }

    private static IFiniteSum Softmax() => new Network(new() { Model = "softmax", IsSingle = false }, Features, Classes).Objective(Data, 0.03, 0);

    private static Table WithOnes(Table data) => new(
        data.Source, [.. data.Columns, "bias"], [.. Enumerable.Range(0, data.Rows).SelectMany(r => data[r].ToArray().Append(1))], data.Targets);

    /// <summary>The network has all weights and then all biases; the managed softmax has the bias behind the weights of each class.</summary>
    private static double[] ToManaged(double[] x) => Made.Padded([.. Enumerable.Range(0, Classes).SelectMany(c => x.Skip(c * Features).Take(Features).Append(x[Classes * Features + c]))]);

    private static double[] ToNetwork(double[] x) =>
        [.. Enumerable.Range(0, Classes).SelectMany(c => x.Skip(c * (Features + 1)).Take(Features)), .. Enumerable.Range(0, Classes).Select(c => x[c * (Features + 1) + Features])];

    private static double[] Along(double[] x, double[] direction, double h) => [.. x.Zip(direction, (a, b) => a + h * b)];

    private static double Dot(double[] a, double[] b) => a.Zip(b, (p, q) => p * q).Sum();
}
