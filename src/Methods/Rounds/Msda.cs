using System.Collections.Immutable;
using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>
/// MSDA, the multi-step dual accelerated method (Scaman, Bach, Bubeck, Lee and Massoulié, ICML 2017, Algorithm 2): Nesterov's
/// method on the dual problem, K gossip steps of <see cref="Chebyshev"/> to a dual gradient. With ξ the dual variable,
/// <code>
/// x = ∇f*(ξ)      ψ⁺ = ξ − η(I − P_K(Λ))x      ξ⁺ = (1 + μ̂)ψ⁺ − μ̂ψ
/// c₁ = (1 − √γ)/(1 + √γ)      K = ⌊1/√γ⌋      η = μ(1 + c₁^(2K))/(1 + c₁^K)²
/// μ̂ = ((1 + c₁^K)√κ − 1 + c₁^K)/((1 + c₁^K)√κ + 1 − c₁^K)      κ = L/μ.
/// </code>
/// A gradient is a local dual solve, x = argmin f(x) − ξᵀx. The start ξ = 0 is x = the optimum of the node's own objective.
/// </summary>
[Choice("msda", "accelerated dual steps with many gossip steps each (Scaman et al., 2017)")]
internal sealed record Msda : RoundOptions
{
    private const double Rounding = 1e-9;

    /// <inheritdoc/>
    public override Traits Traits => Traits.Dual | Traits.OneGraph;

    /// <inheritdoc/>
    public override GossipWeights Weights => GossipWeights.Rates;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts) => Create(facts.Mu, facts.L, facts.Range.Gap);

    /// <summary>The method for objectives of the given constants and weights whose Λ has its eigenvalues, but for the zero, in [γ, 1].</summary>
    public static RoundMethod Create(double mu, double l, double gamma)
    {
        double kappa = l / mu, root = Math.Sqrt(gamma), c1 = (1 - root) / (1 + root), c3 = Chebyshev.Slope(gamma);
        int steps = Steps(gamma);
        double power = Math.Pow(c1, steps);
        double eta = mu * (1 + power * power) / ((1 + power) * (1 + power));
        double momentum = ((1 + power) * Math.Sqrt(kappa) - 1 + power) / ((1 + power) * Math.Sqrt(kappa) + 1 - power);

        Combination[] rows = Combination.AllRows(5);
        (Combination x, Combination xi, Combination psi, Combination u, Combination p, Combination v) = (rows[0], rows[1], rows[2], rows[3], rows[4], Combination.Vector());
        List<RoundStep> round = [];
        double[] omega = [1, .. Chebyshev.Momenta(gamma).Take(steps - 1)];
        for (int k = 1; k <= steps; k++)
        {
            Combination from = k == 1 ? x : u, to = omega[k - 1] * (from - c3 * v) + (1 - omega[k - 1]) * p;
            Combination next = xi - eta * (x - to);
            round.Add(k < steps
                ? RoundStep.Gossip(from, (u, to), (p, from))
                : RoundStep.Gossip(from, (psi, next), (xi, (1 + momentum) * next - momentum * psi)));
        }
        round.Add(RoundStep.Gradient(xi, (x, v)));
        return new()
        {
            Name = "msda",
            Rows = ["x", "xi", "psi", "u", "u_previous"],
            Rounds = [[.. round]],
            Weights = GossipWeights.Rates,
            Estimate = [1, 0, 0, 0, 0],
            Start = [1, 0, 0, 0, 0],
            IsDual = true,
        };
    }

    /// <summary>K.</summary>
    public static int Steps(double gamma) => Math.Max(1, (int)(1 / Math.Sqrt(gamma) + Rounding));
}
