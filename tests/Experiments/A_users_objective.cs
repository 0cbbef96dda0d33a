using Gossip.Core;
using Gossip.Objectives;
using Gossip.Runs.Building;
using Gossip.Runs.Config;

namespace Gossip.Experiments.Tests;

/// <summary>Seeded regressions of many sizes and scales, with and without a mistake in their code.</summary>
public class A_users_objective
{
    [Theory]
    [InlineData("plain")]
    [InlineData("32-bit")]
    [InlineData("minibatch")]
    [InlineData("noisy gradient")]
    [InlineData("noisy value")]
    [InlineData("kinks")]
    [InlineData("no value")]
    [InlineData("small domain")]
    public void Gets_no_false_alarm(string kind) => Effort.Seeds(3000, seed => FaultOf(new(kind, (int)seed)).ShouldBeNull());

    [Theory]
    [InlineData("half the gradient", "its values give")]
    [InlineData("wrong sign", "its values give")]
    [InlineData("small L", "is too small")]
    [InlineData("large mu", "is too large")]
    public void Is_told_of_its_mistake(string kind, string words) =>
        Effort.Seeds(3000, seed => FaultOf(new(kind, (int)seed)).ShouldNotBeNull().ShouldContain(words));

    [Fact]
    public void Has_a_fingerprint_that_only_other_code_changes() => Effort.Seeds(1000, seed =>
        {
            string Of(string kind) => ObjectiveProbe.FingerprintOf(new GivenObjective(new Regression(kind, (int)seed), ""), null);
            foreach (string kind in (string[])["plain", "minibatch", "no value", "small domain"])
                (ObjectiveProbe.Agree(Of(kind), Of(kind), 0) && ObjectiveProbe.IsComplete(Of(kind))).ShouldBeTrue(kind);
            foreach (string kind in (string[])["half the gradient", "wrong sign", "small L", "kinks"])
                ObjectiveProbe.Agree(Of("plain"), Of(kind), 1e-4).ShouldBeFalse(kind);
            ObjectiveProbe.IsComplete(Of("noisy gradient")).ShouldBeFalse();
        });

    [Fact]
    public void Is_named_with_a_value_that_is_no_number_unless_it_never_has_one()
    {
        double[] far = Padding.Copy([.. Enumerable.Repeat(9.0, 40)]);
        new GivenObjective(new Regression("no value", 1), "mine").Value(far).ShouldBe(double.NaN);
        GivenObjective f = new(new Regression("small domain", 1), "mine");
        f.Value(new double[far.Length]).ShouldBeGreaterThan(0);
        Should.Throw<RunFailedException>(() => f.Value(far)).Message.ShouldStartWith("mine: its value is not finite");
    }

    private static string? FaultOf(Regression f) => GradientCheck.FaultOf(new GivenObjective(f, ""), null, f.Mu, f.L);

    /// <summary>The mean of r²/2 or |r| over the residuals r, plus a ridge. The mean squared length of the rows bounds L.</summary>
    private sealed class Regression : IObjective
    {
        private readonly string _kind;
        private readonly Random _random;
        private readonly (double[] A, double B)[] _rows;
        private readonly double _ridge;

        public Regression(string kind, int seed)
        {
            (_kind, _random) = (kind, new(seed));
            Dimension = _random.Next(1, 40);
            double scale = Math.Pow(10, _random.Next(-3, 4));
            double Draw() => scale * (2 * _random.NextDouble() - 1);
            _rows =
            [
                .. Enumerable
                    .Range(0, _random.Next(2, 60))
                    .Select(_ =>
                        (
                            new double[Dimension]
                                .Select(_ => Draw())
                                .ToArray(),
                            5 * Draw()
                        )
                    ),
            ];
            _ridge = scale * scale / 100;
            double l = _ridge + (kind == "kinks" ? 0 : _rows.Average(row => row.A.Sum(a => a * a)));
            (Mu, L) = kind switch
            {
                "small L" => (0, l / Dimension / 4),
                "large mu" => (2 * l, 2 * l),
                _ => (_ridge, l),
            };
        }

        public int Dimension { get; }
        public double Mu { get; }
        public double L { get; }

        public double Value(ReadOnlySpan<double> x)
        {
            double sum = 0;
            foreach ((double[] a, double b) in _rows)
            {
                double r = Residual(a, b, x);
                sum = Round(sum + (_kind == "kinks" ? Math.Abs(r) : r * r / 2) / _rows.Length);
            }
            foreach (double each in x[..Dimension])
                sum = Round(sum + _ridge * each * each / 2);
            return _kind switch
            {
                "no value" => double.NaN,
                "small domain" when x[0] > 1 => double.NaN,
                "noisy value" => sum * (1 + _random.NextDouble() / 100),
                _ => sum,
            };
        }

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThan(_kind == "small domain" ? x[0] : 0, 1);
            (double[] A, double B)[] rows = _kind == "minibatch" ? [_rows[draw / 3 % _rows.Length]] : _rows;
            foreach ((double[] a, double b) in rows)
            {
                double r = Residual(a, b, x);
                for (int k = 0; k < Dimension; k++)
                    gradient[k] = Round(gradient[k] + a[k] * (_kind == "kinks" ? Math.Sign(r) : r) / rows.Length);
            }
            double factor = _kind switch
            {
                "half the gradient" => 0.5,
                "wrong sign" => -1,
                "noisy gradient" => 0.5 + _random.NextDouble(),
                _ => 1,
            };
            for (int k = 0; k < Dimension; k++)
                gradient[k] = Round(factor * (gradient[k] + _ridge * x[k]));
        }

        private double Residual(double[] a, double b, ReadOnlySpan<double> x)
        {
            double sum = -b;
            for (int k = 0; k < Dimension; k++)
                sum = Round(sum + a[k] * Round(x[k]));
            return sum;
        }

        private double Round(double number) => _kind == "32-bit" ? (float)number : number;
    }
}
