using Gossip.Methods.Linear;
using Gossip.Methods.Predictions;
using Gossip.Topology;
using Gossip.Topology.Spectra;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Methods.Tests;

/// <summary>
/// The moments' generator written out as one large matrix on vec(S), A ⊗ I + I ⊗ A + Σ λ (J ⊗ J − I) over all events, with every J built entry by entry
/// from the methods' papers, and its eigenvalues by a dense solver.
/// </summary>
public sealed class Predictions_against_Kronecker_products
{
    private static readonly MatrixBuilder<double> Build = Matrix<double>.Build;

    [Theory]
    [InlineData("path:3", 1)]
    [InlineData("complete:3", 2)]
    [InlineData("star:4", 1)]
    public void Asynchronous_SGD_with_Hessians_that_differ(string spec, int dimension)
    {
        RatedGraph rated = Uneven(spec);
        Matrix<double>[] hessians = Different(rated.Graph.Nodes, dimension);
        Prediction found = LinearPrediction.Of(GossipSgd.Create(0.2), rated, new(hessians));
        found.Regime.ShouldBe(PredictionAccuracy.Exact);
        Events events = new(rated.Graph.Nodes, 1, dimension);
        for (int i = 0; i < rated.Graph.Nodes; i++) events.AddGradient(i, 1, (k, l) => (0, 0, -0.2 * hessians[i][k, l]));
        for (int e = 0; e < rated.Rates.Length; e++) events.AddExchange(rated.Graph.Edges[e], rated.Rates[e], (0, 0, -0.5));
        found.Rate.ShouldBe(-events.MomentAbscissa(), 1e-4 * found.Rate);
        found.MeanRate.ShouldBe(-2 * events.MeanAbscissa(), 1e-3 * found.Rate);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    public void Dadao_with_one_Hessian(double l)
    {
        RatedGraph rated = UniformRates.Smallest(GraphSpec.Parse("path:3", 0));
        double chi1 = Spectrum.Of(rated).Chi1;
        Matrix<double>[] hessians = [.. Enumerable.Repeat(Build.Dense(1, 1, l), 3)];
        Prediction found = LinearPrediction.Of(Dadao.Create(1, l, chi1), rated, new(hessians));
        found.Regime.ShouldBe(PredictionAccuracy.Exact);
        Events events = OfDadao(rated, 1, l, chi1, hessians);
        found.Rate.ShouldBe(-events.MomentAbscissa(), 1e-4 * found.Rate);
        found.MeanRate.ShouldBe(-2 * events.MeanAbscissa(), 1e-8);
    }

    [Fact]
    public void Dadao_with_Hessians_that_differ()
    {
        RatedGraph rated = UniformRates.Smallest(GraphSpec.Parse("path:3", 0));
        double chi1 = Spectrum.Of(rated).Chi1;
        Matrix<double>[] hessians = [Build.Dense(1, 1, 1), Build.Dense(1, 1, 8), Build.Dense(1, 1, 3)];
        Prediction found = LinearPrediction.Of(Dadao.Create(1, 8, chi1), rated, new(hessians));
        found.Regime.ShouldBe(PredictionAccuracy.Exact);
        Events events = OfDadao(rated, 1, 8, chi1, hessians);
        found.Rate.ShouldBe(-events.MomentAbscissa(), 1e-3 * found.Rate);
        found.MeanRate.ShouldBe(-2 * events.MeanAbscissa(), 1e-3 * found.Rate);
    }

    [Theory]
    [InlineData(0.6, false)]
    [InlineData(0.85, true)]
    public void Stability_of_Dadao_at_rates_that_are_too_low(double s, bool isStable)
    {
        // path 3 with kappa 4: between these the threshold lies, whoever computes it
        RatedGraph rated = UniformRates.Smallest(GraphSpec.Parse("path:3", 0)).Scale(s);
        double chi1 = Spectrum.Of(rated).Chi1;
        Matrix<double>[] hessians = [.. Enumerable.Repeat(Build.Dense(1, 1, 4), 3)];
        Prediction found = LinearPrediction.Of(Dadao.Create(1, 4, chi1), rated, new(hessians));
        found.Converges.ShouldBe(isStable);
        double expected = -OfDadao(rated, 1, 4, chi1, hessians).MomentAbscissa();
        found.Rate.ShouldBe(expected, 1e-3 * Math.Abs(expected));
    }

    [Fact]
    public void Accelerated_gossip_without_the_mean_that_stays()
    {
        RatedGraph rated = Uneven("path:3");
        Spectrum spectrum = Spectrum.Of(rated);
        double eta = 1 / (2 * Math.Sqrt(spectrum.Chi1 * spectrum.Chi2)), tilde = Math.Sqrt(spectrum.Chi1 / spectrum.Chi2) / 2;
        Events events = new(3, 2, 1) { Conserved = [0, 1] };
        events.AddFlow(Build.DenseOfArray(new[,] { { -eta, eta }, { eta, -eta } }));
        for (int e = 0; e < rated.Rates.Length; e++) events.AddExchange(rated.Graph.Edges[e], rated.Rates[e], (0, 0, -0.5), (1, 0, -tilde));
        Prediction found = LinearPrediction.Of(RandomizedGossip.Accelerated(spectrum.Chi1, spectrum.Chi2), rated, new(Enumerable.Repeat(Build.Dense(1, 1, 1), 3)));
        found.Rate.ShouldBe(-events.MomentAbscissa(), 1e-4 * found.Rate);
    }

    private static Events OfDadao(RatedGraph rated, double mu, double l, double chi1, Matrix<double>[] hessians)
    {
        double nu = mu / 2, q = Math.Sqrt(nu / l), a = q / 4, t = q / 8, theta = 1 / (2 * q), gamma = 1 / (4 * l), tilde = 1 / (4 * Math.Sqrt(l * nu)), delta = 1 + q / 4;
        Events events = new(rated.Graph.Nodes, 6, 1) { Conserved = [4, 5] };
        events.AddFlow(Build.DenseOfArray(new[,]
        {
            { -t, t, 0, 0, 0, 0 },
            { t, -t, 0, 0, 0, 0 },
            { 0, 0, -a, a, 0, 0 },
            { 0, -theta * nu, -theta, 0, -theta, 0 },
            { 0, 0, 0, 0, -a, a },
            { 0, 0, 0, 0, t, -t },
        }));
        for (int i = 0; i < hessians.Length; i++)
        {
            double h = hessians[i][0, 0] - nu;
            events.AddGradient(i, 1, (_, _) => (0, 0, -gamma * h), (_, _) => (0, 3, gamma), (_, _) => (1, 0, -tilde * h), (_, _) => (1, 3, tilde), (_, _) => (3, 0, delta * h), (_, _) => (3, 3, -delta));
        }
        for (int e = 0; e < rated.Rates.Length; e++)
            events.AddExchange(rated.Graph.Edges[e], rated.Rates[e], (4, 2, -0.5), (4, 4, -0.5), (5, 2, -2 * chi1 / q), (5, 4, -2 * chi1 / q));
        return events;
    }

    private static RatedGraph Uneven(string spec)
    {
        Graph graph = GraphSpec.Parse(spec, 0);
        return new(graph, [.. graph.Edges.Select((_, e) => 0.6 + 0.35 * e)]);
    }

    private static Matrix<double>[] Different(int nodes, int dimension) =>
        [.. Enumerable.Range(0, nodes).Select(i => Build.Dense(dimension, dimension, (k, l) => k == l ? 1 + i + 0.5 * k : 0.4 * Math.Cos(i + 1)))];

    /// <summary>All events of a network as matrices of size nRd; index (node·R + row)·d + k.</summary>
    private sealed class Events(int nodes, int rows, int dimension)
    {
        private readonly List<(double Rate, Matrix<double> Jump)> _all = [];
        private readonly int _size = nodes * rows * dimension;
        private Matrix<double> _flow = Matrix<double>.Build.Dense(nodes * rows * dimension, nodes * rows * dimension);

        /// <summary>Rows whose sum over the nodes is zero throughout.</summary>
        public int[] Conserved { get; init; } = [];

        public void AddFlow(Matrix<double> flow) => _flow = Matrix<double>.Build.DenseIdentity(nodes).KroneckerProduct(flow).KroneckerProduct(Matrix<double>.Build.DenseIdentity(dimension));

        public void AddGradient(int node, double rate, params Func<int, int, (int Row, int From, double Value)>[] entries)
        {
            Matrix<double> jump = Matrix<double>.Build.DenseIdentity(_size);
            foreach (Func<int, int, (int Row, int From, double Value)> entry in entries)
                for (int k = 0; k < dimension; k++)
                    for (int l = 0; l < dimension; l++)
                    {
                        (int row, int from, double value) = entry(k, l);
                        jump[(node * rows + row) * dimension + k, (node * rows + from) * dimension + l] += value;
                    }
            _all.Add((rate, jump));
        }

        public void AddExchange(Edge edge, double rate, params (int Row, int From, double Value)[] entries)
        {
            Matrix<double> jump = Matrix<double>.Build.DenseIdentity(_size);
            foreach ((int row, int from, double value) in entries)
                foreach ((int to, int other) in new[] { (edge.I, edge.J), (edge.J, edge.I) })
                    for (int k = 0; k < dimension; k++)
                    {
                        jump[(to * rows + row) * dimension + k, (to * rows + from) * dimension + k] += value;
                        jump[(to * rows + row) * dimension + k, (other * rows + from) * dimension + k] -= value;
                    }
            _all.Add((rate, jump));
        }

        public double MeanAbscissa()
        {
            Matrix<double> one = Matrix<double>.Build.DenseIdentity(_size), mean = _all.Aggregate(_flow, (sum, e) => sum + e.Rate * (e.Jump - one));
            return Rightmost(mean, Possible());
        }

        public double MomentAbscissa()
        {
            Matrix<double> one = Matrix<double>.Build.DenseIdentity(_size), square = Matrix<double>.Build.DenseIdentity(_size * _size), possible = Possible();
            Matrix<double> all = _all.Aggregate(_flow.KroneckerProduct(one) + one.KroneckerProduct(_flow), (sum, e) => sum + e.Rate * (e.Jump.KroneckerProduct(e.Jump) - square));
            return Rightmost(all, possible.KroneckerProduct(possible));
        }

        /// <summary>An orthonormal basis of what keeps the conserved sums at zero.</summary>
        private Matrix<double> Possible()
        {
            Matrix<double> basis = Matrix<double>.Build.DenseIdentity(_size);
            foreach (int row in Conserved)
            {
                Vector<double> sum = Vector<double>.Build.Dense(_size, k => k / dimension % rows == row ? 1 / Math.Sqrt(nodes) : 0);
                basis -= sum.OuterProduct(sum);
            }
            var evd = basis.Evd(Symmetricity.Symmetric);
            return Matrix<double>.Build.DenseOfColumnVectors(Enumerable.Range(0, _size).Where(k => evd.EigenValues[k].Real > 0.5).Select(k => evd.EigenVectors.Column(k)));
        }

        private static double Rightmost(Matrix<double> generator, Matrix<double> basis) =>
            (basis.TransposeThisAndMultiply(generator) * basis).Evd(Symmetricity.Asymmetric).EigenValues.Max(z => z.Real);
    }
}
