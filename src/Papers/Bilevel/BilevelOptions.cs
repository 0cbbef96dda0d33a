using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Objectives;

namespace Gossip.Papers.Bilevel;

/// <summary>
/// A method that learns how much to shrink a model. Each node trains on its first rows, the lower problem, and validates on its last, the upper one.
/// Gradients are averaged exactly, so all nodes take the steps of one machine. The rows <c>x</c> and <c>l2</c> of the state hold what is learned.
/// </summary>
internal abstract record BilevelOptions : RoundOptions
{
    /// <summary>The share of a node's rows that validate.</summary>
    [Key("the fraction of each node's rows, its last ones, that validate", Above = 0, Most = 0.9)]
    public double Validation { get; init; } = 0.3;

    /// <inheritdoc/>
    public override Traits Traits => Traits.ChangesProblem;

    /// <inheritdoc/>
    public override IReadOnlyList<string> Measures => [LearnedL2.Key];

    /// <inheritdoc/>
    public override string Caveat => "the loss has the initial problem.l2 and all rows, not the learned weight";

    /// <summary>The method from the names of its rows, the model first, and a round. Nodes begin at the mean of their points.</summary>
    /// <exception cref="InputException">A node has no rows to split, or draws batches.</exception>
    private protected RoundMethod Of(IGossipFacts facts, string[] rows, params RoundStep[] round)
    {
        if (facts.Objectives.Any(f => f is Minibatch)) throw facts.Refusal("problem.batch", $"full: {Name} takes exact gradients");
        if (facts.Objectives.Any(f => f is not IFiniteSum { Rows: > 1 })) throw facts.Refusal("method.name", $"another method: {Name} requires a loss of rows, and two rows at each node");
        double[] first = [1, .. new double[rows.Length - 1]];
        return new() { Name = Name, Rows = [.. rows], Rounds = [[RoundStep.Means(0), .. round], [.. round]], Weights = Weights, Estimate = [.. first], Start = [.. first] };
    }

    /// <summary>A share of 1/L.</summary>
    /// <exception cref="InputException">L is not known.</exception>
    private protected double StepOf(IGossipFacts facts, double share) => facts.Objectives.All(f => double.IsFinite(f.L)) ? facts.Step(share)
        : throw facts.Refusal("problem.loss", $"a linear model, such as logistic: {Name} takes its steps from the smoothness");

    /// <summary>The l2 weight of the problem as it is given.</summary>
    private protected static double GivenL2(RoundNode node) => ((IFiniteSum)node.Objective).L2;

    /// <summary>to ← to + scale·∇(the mean loss of the node's validation rows, or of its training rows), without an l2 term.</summary>
    private protected void AddGradient(RoundNode node, bool validates, ReadOnlySpan<double> x, double scale, Span<double> to)
    {
        IFiniteSum f = (IFiniteSum)node.Objective;
        int kept = f.Rows - Math.Clamp((int)Math.Round(Validation * f.Rows), 1, f.Rows - 1);
        (int begin, int end) = validates ? (kept, f.Rows) : (0, kept);
        Span<int> rows = stackalloc int[64];
        for (int next = begin; next < end;)
        {
            Span<int> some = rows[..Math.Min(rows.Length, end - next)];
            foreach (ref int row in some) row = next++;
            f.AddRowGradients(x, some, scale / (end - begin), to);
        }
        foreach (int k in node.FreePlaces) to[k] += scale * f.L2 * x[k];
    }

    /// <summary>A vector with 0 for its free intercepts, in the node's spare vector.</summary>
    private protected static Span<double> Penalised(RoundNode node, ReadOnlySpan<double> x)
    {
        Span<double> part = node.Spare();
        x.CopyTo(part);
        foreach (int k in node.FreePlaces) part[k] = 0;
        return part;
    }

    /// <summary>Multiplies all entries of a vector but its free intercepts.</summary>
    private protected static void Shrink(RoundNode node, double factor, Span<double> x)
    {
        Span<double> before = node.Spare();
        x.CopyTo(before);
        Vectors.Scale(factor, x);
        foreach (int k in node.FreePlaces) x[k] = before[k];
    }
}
