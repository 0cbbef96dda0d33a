using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Objectives;

namespace Gossip.Papers.Bilevel;

/// <summary>
/// BO-REP (Hao, Gong and Liu, ICLR 2024) for t = log l2. With g(t, y) = training loss + eᵗ|y|²/2 and the validation loss f,
/// <code>
/// y ← y − γ∇g      z ← z − γ(∇²g z − ∇f)      m ← βm + (1 − β)(−eᵗ y·z)      t ← t − η m/|m|.
/// </code>
/// m and t move once in a period, after a warm start. ∇²g z is a central difference of gradients, and γ = (1 − validation)/(L + eᵗ).
/// y needs about L/l2 rounds to follow t, and a y that lags always asks for less l2. So t waits: η is divided by 1 + (10|∇g|/(l2|y|))⁴.
/// </summary>
/// <param name="Eta">η.</param>
/// <param name="Beta">β.</param>
/// <param name="Period">The steps of y and z for one of t.</param>
/// <param name="WarmStart">The rounds before the first step of t.</param>
[Choice("bo-rep", "learns the l2 weight from validation rows, by normalised momentum (Hao, Gong and Liu, 2024)")]
internal sealed record BoRep(
    [Key("η: the step of log l2", Name = "upper-step-size", Above = 0, Most = 1)] double Eta = 0.02,
    [Key("β: the momentum of the hypergradient", Least = 0, Most = 0.999)] double Beta = 0.9,
    [Key("the rounds for one step of l2", Least = 1)] int Period = 2,
    [Key("the rounds before l2 moves", Least = 0)] int WarmStart = 20) : BilevelOptions
{
    private const int Y = 0, Z = 1, OfY = 2, OfZ = 3, L2 = 4, M = 5;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        double l = 1 / StepOf(facts, 1);
        RoundMethod method = Of(facts, ["x", "z", "gradient", "residual", "l2", "momentum"], RoundStep.Local(3, Gradients), RoundStep.Means(OfY, OfZ), RoundStep.Local(0, node => Step(node, l)));
        return facts.Objectives[0] is IFiniteSum { L2: > 0 } ? method : throw facts.Refusal("problem.l2", "a weight above 0, which bo-rep begins with");
    }

    private void Gradients(RoundNode node)
    {
        Span<double> y = node.Row(Y), z = node.Row(Z), ofY = node.Row(OfY), ofZ = node.Row(OfZ), near = node.Spare();
        ofY.Clear();
        ofZ.Clear();
        AddGradient(node, validates: false, y, 1, ofY);
        AddGradient(node, validates: true, y, -1, ofZ);
        double h = 1e-4 * (1 + Vectors.Norm(y)) / Vectors.Norm(z);
        for (int side = -1; side <= 1 && double.IsFinite(h); side += 2)
        {
            Vectors.Combine(y, side * h, z, near);
            AddGradient(node, validates: false, near, side / (2 * h), ofZ);
        }
    }

    private void Step(RoundNode node, double l)
    {
        Span<double> y = node.Row(Y), z = node.Row(Z), ofY = node.Row(OfY);
        ref double l2 = ref node.At(L2), m = ref node.At(M);
        if (node.Round == 0) l2 = GivenL2(node);
        double gamma = (1 - Validation) / (l + l2);
        Vectors.Add(l2, Penalised(node, y), ofY);
        Vectors.Add(-gamma, ofY, y);
        Shrink(node, 1 - gamma * l2, z);
        Vectors.Add(-gamma, node.Row(OfZ), z);
        if (node.Round < WarmStart || (node.Round - WarmStart) % Period != 0) return;
        m = Beta * m - (1 - Beta) * l2 * Vectors.Dot(Penalised(node, y), z);
        if (m == 0) return;
        double lag = Vectors.Norm(ofY) / (l2 * Vectors.Norm(Penalised(node, y)));
        // where the best weight is 0 or infinite, t would run out of numbers
        l2 = Math.Clamp(l2 * Math.Exp(-Eta / (1 + Math.Pow(10 * lag, 4)) * Dense.Sign(m)), 1e-12 * l, 1e12 * l);
    }
}
