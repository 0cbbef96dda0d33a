using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;

namespace Gossip.Papers.Bilevel;

/// <summary>
/// LV-HBA (Yao, Yu, Zeng and Zhang, ICLR 2024). The lower problem is min f(y) with |y| ≤ r, and the upper one chooses r for the validation loss F:
/// <code>
/// θ ← θ − η(∇f(θ) + λ∇|θ| + (θ − y)/γ₁)                λ ← max(0, λ + η′(|θ| − r − (λ − z)/γ₂))
/// (r, y) ← Proj[(r, y) − α(λ, ∇F(y)/cₖ + ∇f(y) − (y − θ)/γ₁)]     z ← z + β(λ − z)/γ₂,      cₖ = c(k + 1)^p.
/// </code>
/// The projection is onto the cone |y| ≤ r, and the term of λ is a proximal step. The constraint acts as a further l2 weight λ/r.
/// All steps follow from η = (1 − validation)/L: γ₁ = 100η, γ₂ = η, η′ = 1/(4η), β = η/4.
/// </summary>
/// <param name="Penalty">c.</param>
/// <param name="Growth">p.</param>
[Choice("lv-hba", "learns a bound on the model's norm from validation rows, without Hessians (Yao, Yu, Zeng and Zhang, 2024)")]
internal sealed record LvHba(
    [Key("c in the penalty c(k + 1)^p of round k; more is slower and more exact", Above = 0)] double Penalty = 1,
    [Key("p in that penalty", Name = "penalty-growth", Least = 0, Most = 0.5)] double Growth = 0.3) : BilevelOptions
{
    private const int Y = 0, Theta = 1, OfY = 2, OfTheta = 3, L2 = 4, R = 5, Lambda = 6, Z = 7;
    private const double Gamma1 = 100, Quarter = 0.25;

    /// <inheritdoc/>
    public override string Caveat => $"{base.Caveat}. That weight is biased: it may be 20 % off, or several times too large; check it with a sweep over problem.l2";

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        double eta = StepOf(facts, 1 - Validation);
        return Of(facts, ["x", "theta", "gradient", "theta-gradient", "l2", "radius", "lambda", "z"], RoundStep.Local(2, Gradients), RoundStep.Means(OfY, OfTheta), RoundStep.Local(0, node => Step(node, eta)));
    }

    private double C(RoundNode node) => Penalty * Math.Pow(node.Round + 1, Growth);

    private void Gradients(RoundNode node)
    {
        foreach ((int at, int to) in (ReadOnlySpan<(int, int)>)[(Y, OfY), (Theta, OfTheta)])
        {
            node.Row(to).Clear();
            Vectors.Add(GivenL2(node), Penalised(node, node.Row(at)), node.Row(to));
            AddGradient(node, validates: false, node.Row(at), 1, node.Row(to));
        }
        AddGradient(node, validates: true, node.Row(Y), 1 / C(node), node.Row(OfY));
    }

    private void Step(RoundNode node, double eta)
    {
        Span<double> y = node.Row(Y), theta = node.Row(Theta);
        ref double r = ref node.At(R), lambda = ref node.At(Lambda), z = ref node.At(Z);
        Vectors.Mix(1 / Gamma1, y, theta);
        Vectors.Add(-eta, node.Row(OfTheta), theta);
        if (Vectors.Norm(Penalised(node, theta)) is > 0 and var length) Shrink(node, Math.Max(0, 1 - eta * lambda / length), theta);
        lambda = Math.Max(0, lambda + Quarter * ((Vectors.Norm(Penalised(node, theta)) - r) / eta - (lambda - z)));

        // half the step that the curvatures of f and F/c allow
        double alpha = eta / 2 / (1 + (1 - Validation) / (Validation * C(node)));
        Vectors.Mix(-alpha / (Gamma1 * eta), theta, y);
        Vectors.Add(-alpha, node.Row(OfY), y);
        r -= alpha * lambda;
        if (Vectors.Norm(Penalised(node, y)) is var norm && norm > r) Shrink(node, (r = Math.Max(0, (norm + r) / 2)) > 0 ? r / norm : 0, y);
        z += Quarter * (lambda - z);
        node.At(L2) = GivenL2(node) + (r > 0 ? lambda / r : 0);
    }
}
