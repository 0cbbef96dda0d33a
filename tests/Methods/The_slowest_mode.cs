using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Methods.Predictions;
using Gossip.Methods.Rounds;
using Gossip.Topology;
using Gossip.Topology.Spectra;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Methods.Tests;

public sealed class The_slowest_mode
{
    private static readonly string[] s_graphs = ["ring:5", "barbell:6", "star:4", "complete:4"];

    [Theory]
    [InlineData("dadao", 1)]
    [InlineData("dadao", 0.3)]
    [InlineData("a2cid2", 1)]
    [InlineData("a2cid2", 0.02)]
    [InlineData("ad-psgd", 1)]
    [InlineData("continuized", 1)]
    public void Is_the_one_that_all_eigenvalues_have_furthest_to_the_right(string name, double share)
    {
        for (int k = 0; k < s_graphs.Length; k++)
        {
            RatedGraph planned = UniformRates.Smallest(GraphSpec.Parse(s_graphs[k], 0)), rated = planned.Scale(share);
            double l = Math.Pow(10, 1 + k);
            Matrix<double>[] hessians = Different(rated.Graph.Nodes, 3, l, (ulong)k);
            LinearMethod method = Method(name, l, planned);
            if (method.IsDual) hessians = [.. hessians.Select(h => h.Inverse())];
            double typical = hessians.Average(h => h.Trace()) / 3;
            MeanOperator mean = new(RowSystem.Of(method, typical, 2 * rated.TotalRate / rated.Graph.Nodes), rated, [.. hessians.Select(h => h.ToRowMajorArray())], 3);
            double[] curvatures = new Hessians(hessians).OfMean();

            double found = new RationalKrylov(mean, GraphSpectrum.Of(rated)).Rightmost(curvatures[0], curvatures[^1], 1e-6).Real;

            double expected = OfAll(mean);
            found.ShouldBe(expected, 1e-4 * Math.Abs(expected), s_graphs[k]);
        }
    }

    [Theory]
    [LongData("dadao")]
    [InlineData("a2cid2")]
    [InlineData("continuized")]
    [InlineData("extra")]
    [InlineData("gradient-tracking")]
    public void Does_not_depend_on_the_unit_of_the_objectives(string name)
    {
        Graph graph = GraphSpec.Parse("ring:8", 0);
        RatedGraph rated = UniformRates.Smallest(graph), weights = MixingWeights.AsRates(graph);
        Matrix<double>[] hessians = Different(8, Effort.Of(2, 5), 30, 1);
        double Rate(double unit)
        {
            Hessians all = new(hessians.Select(h => h * unit));
            return name switch
            {
                "extra" => RoundPrediction.Of(Extra.Create(0.3 / (30 * unit)), weights, all).Rate,
                "gradient-tracking" => RoundPrediction.Of(GradientTracking.Create(0.1 / (30 * unit)), weights, all).Rate,
                _ => LinearPrediction.Of(Method(name, 30, rated, unit), rated, all).Rate,
            };
        }
        double expected = Rate(1);
        expected.ShouldBeInRange(1e-3, 1);
        foreach (double unit in (double[])[1e-12, 1e18]) Rate(unit).ShouldBe(expected, 1e-3 * expected, $"{unit}");
    }

    [Fact]
    public void Is_none_where_there_are_many_optima()
    {
        Hessians flat = new(Enumerable.Range(1, 4).Select(i => Matrix<double>.Build.DiagonalOfDiagonalArray([i, 0.5 * i, 0])));
        RatedGraph rated = UniformRates.Smallest(GraphSpec.Parse("ring:4", 0));
        Should.Throw<ArithmeticException>(() => LinearPrediction.Of(GossipSgd.Create(0.1), rated, flat)).Message.ShouldContain("the optimum is not unique");
        Should.Throw<ArithmeticException>(() => RoundPrediction.Of(Extra.Create(0.1), MixingWeights.AsRates(rated.Graph), flat)).Message.ShouldContain("the optimum is not unique");
    }

    private static LinearMethod Method(string name, double l, RatedGraph rated, double unit = 1)
    {
        Spectrum spectrum = Spectrum.Of(rated);
        return name switch
        {
            "dadao" => Dadao.Create(unit, l * unit, spectrum.Chi1),
            "a2cid2" => A2cid2.Create(0.5 / (l * unit), spectrum.Chi1, spectrum.Chi2),
            "ad-psgd" => GossipSgd.Create(0.5 / (l * unit)),
            _ => Continuized.Create(unit, l * unit, spectrum.Chi1, spectrum.Chi2),
        };
    }

    /// <summary>Hessians with eigenvalues from 1 to <paramref name="l"/> in directions that each node has for itself.</summary>
    private static Matrix<double>[] Different(int nodes, int dimension, double l, ulong seed)
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Start).From();
        return [.. Enumerable.Range(0, nodes).Select(_ =>
        {
            Matrix<double> q = Matrix<double>.Build.Dense(dimension, dimension, (_, _) => draws.Normal()).QR().Q;
            return q * Matrix<double>.Build.DenseDiagonal(dimension, dimension, k => Math.Pow(l, k / (dimension - 1.0))) * q.Transpose();
        })];
    }

    private static double OfAll(MeanOperator mean)
    {
        Matrix<double> all = Matrix<double>.Build.Dense(mean.Size, mean.Size);
        double[] one = new double[mean.Size], image = new double[mean.Size], point = new double[mean.Stack], message = new double[mean.Stack];
        for (int c = 0; c < mean.Size; c++)
        {
            Array.Clear(one);
            one[c] = 1;
            mean.Project(one, 1);
            mean.Apply(one, image, 1, point, message);
            Spans.Add(mean.Shift, one, image);
            mean.Project(image, 1);
            all.SetColumn(c, image);
        }
        return all.Evd(Symmetricity.Asymmetric).EigenValues.Max(z => z.Real) - mean.Shift;
    }
}
