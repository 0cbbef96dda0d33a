using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Tests;
using Gossip.Topology;
using Gossip.Topology.Spectra;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Methods.Tests;

/// <summary>
/// The theorem without the reductions of its proof. The compiled kernels play every possible event from a state, on a random graph with
/// random rates and kinked losses. A climb looks for the state at which the expected potential decays least.
/// </summary>
public unsafe class Potential_of_the_certified_constants
{
    [Fact]
    public void Decays_at_the_proven_rate_at_the_worst_state_that_a_climb_finds() => Effort.Seeds(80, seed =>
        {
            using Trial trial = new(seed);
            trial.LeastDecay().ShouldBeInRange(trial.Theory.Rate, 10 * trial.Theory.Rate);
        });

    private sealed class Trial : IDisposable
    {
        private const double L = 7;
        private const double Optimum = 0.4;

        private readonly LongStepConstants _k;
        private readonly RatedGraph _rated;
        private readonly Matrix<double> _inverse;
        private readonly LinearKernel _kernel;
        private readonly AlignedBuffer _memory;
        private readonly double[] _kinks;
        private readonly double[] _gradients;
        private readonly int _n;
        private Draws _draws;

        public Trial(ulong seed)
        {
            _draws = new CounterStream(seed).From();
            _n = 2 + Below(5);
            IEnumerable<Edge> tree = Enumerable.Range(1, _n - 1).Select(i => Edge.Between(i, Below(i)));
            Graph graph = new(_n, tree.Concat(Enumerable.Range(1, _n - 1).Select(i => Edge.Between(i, Below(i)))).Distinct().ToArray());
            RatedGraph rated = new(graph, [.. graph.Edges.Select(_ => 0.2 + _draws.Uniform())]);
            _rated = rated.Scale(Math.Sqrt(2 * Spectrum.Of(rated).Chi1 * Spectrum.Of(rated).Chi2));
            _k = new(IsCertified: true, L * Math.Pow(10, -4 * _draws.Uniform()), L, Spectrum.Of(_rated).Chi1);
            Matrix<double> ends = Matrix<double>.Build.Dense(graph.Edges.Length, _n, (e, i) => Math.Sqrt(_rated.Rates[e])
                * (
                    i == graph.Edges[e].I ? 1
                    : i == graph.Edges[e].J ? -1
                    : 0
                ));
            _inverse = (ends.TransposeThisAndMultiply(ends) + 1.0 / _n).Inverse() - 1.0 / _n;
            _kinks = [.. Normals().Select(kink => kink / _k.Q)];
            _gradients = Centred(Normals());
            _kernel = new(Dadao.WithLongSteps(_k), 1);
            _memory = new((_n * _kernel.NodeSize) + 8 * 21);
            Theory = new(_k);
        }

        public CertifiedTheory Theory { get; }

        private double* Flow => _memory.Pointer + _n * _kernel.NodeSize;

        public void Dispose() => _memory.Dispose();

        public double LeastDecay()
        {
            double[][] state = [.. Enumerable.Range(0, 6).Select(_ => Normals())];
            double least = Decay(state);
            for (int step = 0; step < 600; step++)
            {
                double size = Math.Pow(10, -2 * _draws.Uniform());
                double[][] other = [.. state.Select(row => _draws.Uniform() < 0.4 ? [.. row.Zip(Normals(), (a, b) => a + size * b)] : row)];
                if (Decay(other) is var decay && decay < least)
                    (state, least) = (other, decay);
            }
            return least;
        }

        private int Below(int count) => (int)(count * _draws.Uniform());

        private double[] Normals() => [.. Enumerable.Range(0, _n).Select(_ => _draws.Normal())];

        private static double[] Centred(double[] values) => [.. values.Select(value => value - values.Average())];

        /// <summary>The distance of a point beyond node i's kink. Its loss has the curvature L on that side, and μ on the other.</summary>
        private double Beyond(int i, double x) => i % 2 == 0 ? Math.Max(0, x - _kinks[i]) : Math.Min(0, x - _kinks[i]);

        private double Slope(int i, double x) => _k.Mu * x + (L - _k.Mu) * (Beyond(i, x) - Beyond(i, 0));

        private double Divergence(int i, double x) =>
            (_k.Mu * x * x + (L - _k.Mu) * (Math.Pow(Beyond(i, x), 2) - Math.Pow(Beyond(i, 0), 2) - 2 * Beyond(i, 0) * x)) / 2;

        private double* Node(int i) => _memory.Pointer + i * _kernel.NodeSize;

        /// <summary>Writes the rows, scaled so that all terms of the potential are alike, and with Σz = Σz̃ = 0.</summary>
        private void Write(double[][] state)
        {
            (double q, double[] z, double[] zt) = (_k.Q, Centred(state[2]), Centred(state[5]));
            for (int i = 0; i < _n; i++)
            {
                (double x, double y) = (state[0][i] / q, _gradients[i] - _k.Nu * Optimum);
                double[] rows =
                [
                    Optimum + x,
                    Optimum + state[1][i] / q,
                    y + L * (q * state[4][i] - z[i]),
                    y + Slope(i, x) - _k.Nu * x + L * state[3][i],
                    L * z[i] - _gradients[i],
                    L * zt[i] - _gradients[i],
                ];
                for (int row = 0; row < 6; row++)
                    Node(i)[row * _kernel.Stride] = rows[row];
            }
        }

        /// <summary>Φ, with the exact norm of Z̃ in the place of its bound.</summary>
        private double Potential()
        {
            Vector<double> zt = Vector<double>.Build.Dense(_n, i => Node(i)[5 * _kernel.Stride] + _gradients[i]);
            double shares = Enumerable
                .Range(0, _n)
                .Sum(i =>
                    Theory.Potential(
                        Divergence(i, *Node(i) - Optimum),
                        row => new(Node(i) + row * _kernel.Stride, 1),
                        [Optimum],
                        [_gradients[i]]
                    )
                );
            return shares + 1.28 * (0.5 + 0.17 * _k.Q) * (zt * _inverse * zt / _k.Chi1 - zt * zt) / L;
        }

        /// <summary>Minus the expected change of Φ in a unit of time, over Φ.</summary>
        private double Decay(double[][] state)
        {
            const double Span = 1e-4;
            double now = After(0, () => { });
            double change = (4 * After(Span, FlowAll) - After(2 * Span, FlowAll) - 3 * now) / (2 * Span);
            for (int i = 0; i < _n; i++)
                change += After(0, () => Gradient(i)) - now;
            foreach ((Edge edge, double rate) in _rated.Graph.Edges.Zip(_rated.Rates))
                change += rate * (After(0, () => _kernel.Exchange(Node(edge.I), Flow, Node(edge.J), Flow)) - now);
            return -change / now;

            double After(double span, Action happen)
            {
                Write(state);
                _kernel.Method.Flow.Evaluate(Vector512.Create(span), Flow);
                happen();
                return Potential();
            }
        }

        private void FlowAll()
        {
            for (int i = 0; i < _n; i++)
                _kernel.Flow(Node(i), Flow, null);
        }

        private void Gradient(int i)
        {
            double* gradient = Flow + 8 * 20;
            *gradient = _gradients[i] + Slope(i, *Node(i) - Optimum);
            _kernel.Gradient(Node(i), Flow, gradient);
        }
    }
}
