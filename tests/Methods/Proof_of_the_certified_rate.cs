using System.Numerics;

namespace Gossip.Methods.Tests;

/// <summary>
/// The last step of the proof in docs/methods/dadao.md, in exact arithmetic and for all q at once. With L = 1, the expected change of Φ plus
/// rΦ is at most a quadratic form in seven variables. A matrix is definite if its leading minors, polynomials in q, are positive.
/// </summary>
public class Proof_of_the_certified_rate
{
    /// <summary>q² = 0.9 min(μ, 1/20) is at most 0.045.</summary>
    private const decimal LargestQ = 0.213m;

    private static readonly Polynomial s_q = new([0, 1], 1);

    private static Polynomial[][] P =>
        [
            [new Polynomial([4], 3) + 3.3m * s_q, -0.83m * s_q, 1.08m * s_q],
            [-0.83m * s_q, 0.27m, -0.16m * s_q],
            [1.08m * s_q, -0.16m * s_q, new Polynomial([2], 3) + 0.73m * s_q],
        ];

    [Fact]
    public void The_potential_is_positive() => IsPositiveDefinite(P).ShouldBeTrue();

    [Fact]
    public void The_potential_decays_at_three_tenths_of_q() => IsPositiveDefinite(Decay(0.3m)).ShouldBeTrue();

    [Fact]
    public void The_same_check_fails_for_a_rate_that_is_too_high() => IsPositiveDefinite(Decay(0.5m)).ShouldBeFalse();

    /// <summary>The matrix of minus <see cref="Form"/>, by polarisation.</summary>
    private static Polynomial[][] Decay(decimal rate)
    {
        int[] all = [.. Enumerable.Range(0, 7)];
        return [.. all.Select(i => all.Select(j => At(i) + At(j) - At(i, j)).ToArray())];

        Polynomial At(params int[] ones) => Form([.. all.Select(k => (Polynomial)ones.Count(one => one == k))], rate);
    }

    /// <summary>The form times q²(M − m), where h is m-strongly convex and M-smooth. Its variables are g, x, x̃, y, ỹ, u = y + z and z̃.</summary>
    private static Polynomial Form(Polynomial[] at, decimal rate)
    {
        (Polynomial g, Polynomial x, Polynomial xt, Polynomial y) = (at[0], at[1], at[2], at[3]);
        (Polynomial yt, Polynomial u, Polynomial zt, Polynomial q) = (at[4], at[5], at[6], s_q);
        (Polynomial ν, Polynomial r, Polynomial k) = (q * q, rate * q, 0.5m + 0.17m * q);
        (Polynomial m, Polynomial top, Polynomial slope) = (new Polynomial([1], 9) * ν, 1 - ν, g + yt);
        // The interpolation inequality bounds (M − m) D_h from both sides.
        Polynomial least = 0.5m * (slope * slope + m * top * x * x - 2 * m * slope * x);
        Polynomial most = (top - m) * slope * x - least;
        Polynomial[] v = [q * xt, y, yt];
        Polynomial[] flowTimesQ = [0.05m * ν * q * (x - xt), 0.8m * ν * (yt - y), -0.6m * (u + ν * xt)];
        Polynomial[] jump = [-0.3m * g, 0, (0.75m + 0.25m * q) * g];
        Polynomial ofX = 0.8m * q * slope * (xt - x) - slope * g + 0.5m * top * g * g;
        Polynomial ofV = 2 * q * Product(v, flowTimesQ) + ν * (2 * Product(v, jump) + Product(jump, jump) + r * Product(v, v));
        Polynomial ofU = k * (1.6m * q * u * (yt - u) + r * u * u);
        Polynomial ofZ = 1.28m * k * (0.6m * q * zt * (u - y - zt) + r * zt * zt);
        return ν * (r * most + 0.5m * q * (most - least)) + (top - m) * (ν * (ofX + ofZ) + ofV + ofU);
    }

    private static Polynomial Product(Polynomial[] a, Polynomial[] b) =>
        P.SelectMany((row, i) => row.Select((entry, j) => a[i] * entry * b[j])).Aggregate((sum, term) => sum + term);

    /// <summary>Expands the minors of the first rows and each set of columns along their last row.</summary>
    private static bool IsPositiveDefinite(Polynomial[][] matrix)
    {
        Polynomial[] minors = new Polynomial[1 << matrix.Length];
        minors[0] = 1;
        for (int columns = 1; columns < minors.Length; columns++)
        {
            int[] set = [.. Enumerable.Range(0, matrix.Length).Where(column => (columns >> column & 1) == 1)];
            minors[columns] = set.Aggregate((Polynomial)0, (sum, column) =>
                matrix[set.Length - 1][column] * minors[columns ^ 1 << column] - sum
            );
        }
        return Enumerable.Range(1, matrix.Length).All(size => minors[(1 << size) - 1].IsPositiveUpTo(LargestQ));
    }

    /// <summary>A polynomial in q with whole coefficients, the lowest first, over a positive denominator.</summary>
    private sealed record Polynomial(BigInteger[] Coefficients, BigInteger Denominator)
    {
        public static implicit operator Polynomial(decimal number) => Reduced([new(number * 1_000_000)], 1_000_000);

        public static Polynomial operator +(Polynomial a, Polynomial b)
        {
            IEnumerable<int> powers = Enumerable.Range(0, Math.Max(a.Coefficients.Length, b.Coefficients.Length));
            return Reduced([.. powers.Select(k => a.At(k) * b.Denominator + b.At(k) * a.Denominator)], a.Denominator * b.Denominator);
        }

        public static Polynomial operator -(Polynomial a, Polynomial b) => a + -1 * b;

        public static Polynomial operator *(Polynomial a, Polynomial b)
        {
            BigInteger[] product = new BigInteger[a.Coefficients.Length + b.Coefficients.Length];
            for (int i = 0; i < a.Coefficients.Length; i++)
            {
                for (int j = 0; j < b.Coefficients.Length; j++)
                    product[i + j] += a.Coefficients[i] * b.Coefficients[j];
            }
            return Reduced(product, a.Denominator * b.Denominator);
        }

        /// <summary>
        /// Whether it is sure to be positive on (0, end]. With q = end/(1 + t), that interval is t ≥ 0. There, (1 + t)ⁿp is positive
        /// if its constant is, and no coefficient is negative.
        /// </summary>
        public bool IsPositiveUpTo(decimal end)
        {
            (Polynomial sum, Polynomial power) = (0, 1);
            foreach (BigInteger coefficient in Coefficients)
                (sum, power) = (sum * (1 + s_q) + new Polynomial([coefficient], 1) * power, power * end);
            return sum.At(0) > 0 && sum.Coefficients.All(coefficient => coefficient >= 0);
        }

        private static Polynomial Reduced(BigInteger[] coefficients, BigInteger denominator)
        {
            BigInteger common = coefficients.Aggregate(denominator, BigInteger.GreatestCommonDivisor);
            int length = Array.FindLastIndex(coefficients, coefficient => !coefficient.IsZero) + 1;
            return new([.. coefficients.Take(length).Select(coefficient => coefficient / common)], denominator / common);
        }

        private BigInteger At(int power) => Coefficients.ElementAtOrDefault(power);
    }
}
