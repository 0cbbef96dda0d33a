using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Federated.Tests;

/// <summary>Rows whose gradients are 0, 1, …, 999: their variance is (1000² − 1)/12.</summary>
public sealed class Batches_that_grow
{
    [Theory]
    [InlineData(2)]
    [InlineData(77)]
    public void Know_the_variance_of_a_row(int batch)
    {
        Minibatch f = new(new Numbered(), 2, new CounterStream(1));
        double[] x = new double[Padding.Lanes], g = new double[x.Length], plain = new double[x.Length], room = new double[x.Length];
        Enumerable.Range(0, 20_000).Average(draw => f.Gradient(x, draw, batch, g, room)).ShouldBe(83_333.25, 2000);
        f.Gradient(x, 19_999, batch, plain, []);
        g[0].ShouldBe(plain[0], 1e-10);
        (f.Gradient(x, 0, 1000, g, room), g[0]).ShouldBe((0, 499.5));
    }

    [Theory]
    [InlineData(10.1, 1, 41)]
    [InlineData(1, 1, 8)]
    [InlineData(1, 0, 100)]
    [InlineData(0, 0, 8)]
    public void Follow_the_norm_test(double noise, double squaredLength, int next) => new BatchGrowth(8, 100, 0.5).After(8, noise, squaredLength).ShouldBe(next);

    private sealed class Numbered : IFiniteSum
    {
        public int Rows => 1000;

        public int Dimension => 1;

        public double L2 => 0;

        public double Mu => 0;

        public double L => 0;

        public double Value(ReadOnlySpan<double> x) => 499.5 * x[0];

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => gradient[0] = 499.5;

        public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
        {
            foreach (int row in rows) gradient[0] += scale * row;
        }
    }
}
