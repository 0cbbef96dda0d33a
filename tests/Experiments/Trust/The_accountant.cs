using Gossip.Objectives.Privacy;
using MathNet.Numerics.Distributions;

namespace Gossip.Experiments.Tests;

public class The_accountant
{
    [Fact]
    public void Meets_the_reference() => Assert.All(Cancer.Rows("dp_accountant"), row =>
    {
        double Cell(string name) => Reference.Number(row[name]);
        Accountant accountant = new(Cell("q"), Cell("sigma"), Cell("delta"));
        accountant.Epsilon(Cell("steps")).ShouldBe(Cell("eps_exact"), 1e-9);
        accountant.RenyiBound(Cell("steps")).ShouldBe(Cell("eps_rdp"), 1e-9);
    });

    /// <summary>The second of two releases has a closed form, which is integrated over the first.</summary>
    [Theory]
    [InlineData(0.01, 0.7)]
    [InlineData(0.2, 1)]
    [InlineData(0.9, 0.3)]
    public void Errs_on_the_safe_side_and_by_little_for_two_releases(double q, double σ)
    {
        double ε = new Accountant(q, σ, 1e-5).Epsilon(2);
        Delta(ε + 1e-6).ShouldBeLessThan(1e-5);
        Delta(0.999 * ε).ShouldBeGreaterThan(1e-5);

        double Delta(double e) => 1e-3 * Enumerable.Range(-10_000, 21_000).Select(k => 1e-3 * k).Sum(x => Normal.PDF(0, σ, x) * Ratio(x) * Once(Math.Exp(e) / Ratio(x)));
        double Ratio(double x) => 1 - q + q * Math.Exp((x - 0.5) / (σ * σ));
        double Once(double r) => r > 1 - q && σ * σ * Math.Log((r - 1 + q) / q) + 0.5 is var x ? (1 - q - r) * Normal.CDF(0, σ, -x) + q * Normal.CDF(0, σ, 1 - x) : 1 - r;
    }

    /// <summary>An independent bound by FFT is 0.00191500. Sixteen such releases fade too slowly, but 31 do not.</summary>
    [Fact]
    public void Adds_no_more_than_the_number_of_releases_needs() =>
        new Accountant(0.0004073465873992796, 4.859495254206597, 9.507022179080067e-9).Epsilon(31).ShouldBeInRange(0.0019148, 0.0019150);

    [Fact]
    public void Grows_with_releases_and_stays_below_the_usual_bound() => Effort.Seeds(200, seed =>
    {
        Random random = new((int)seed);
        Accountant accountant = new(Math.Pow(1e-4, random.NextDouble()), 0.3 * Math.Pow(300, random.NextDouble()), 1e-3 * Math.Pow(1e-7, random.NextDouble()));
        long T = 1L << random.Next(1, 20);
        accountant.Epsilon(T).ShouldBeInRange(0.99 * accountant.Epsilon(T - 1), accountant.RenyiBound(T));
    });

    [Fact]
    public void Finds_the_noise_and_the_releases_for_an_epsilon()
    {
        Accountant.For(4.66801175212, 0.02, 500, 1e-5).Sigma.ShouldBe(0.8, 1e-5);
        new Accountant(0.02, 0.8, 1e-5).Releases(4.6681).ShouldBe(500);
    }
}
