using System.Collections.Immutable;

namespace Gossip.Methods.Rounds;

/// <summary>
/// One step of a round, the same at every node: combinations of rows go out, as the point of a gradient or as messages to the
/// neighbours; vectors v come back, one for each; and rows change at once, <c>rows ← M·rows + b ⊗ v</c>.
/// </summary>
/// <param name="Kind">Where the vectors come from.</param>
/// <param name="Takes">What goes out: one point of a gradient, or the messages that travel together. Combinations of rows.</param>
/// <param name="Changes">The rows that change, and what they become in terms of the rows before and of the vectors.</param>
public sealed record RoundStep(StepKind Kind, ImmutableArray<Combination> Takes, ImmutableArray<(int Row, Combination Value)> Changes)
{
    /// <summary>What a local step does at a node; null for the other kinds.</summary>
    public Action<RoundNode>? Rule { get; private init; }

    /// <summary>Gradients or values of fᵢ that a node takes in this step.</summary>
    public int Evaluations { get => Kind == StepKind.Gradient ? 1 : field; private init; }

    /// <summary>Whether messages leave.</summary>
    public bool Sends => Kind is StepKind.Gossip or StepKind.Average;

    /// <summary>
    /// A step that need not be linear: <paramref name="rule"/> changes the rows of each node. It may take <paramref name="evaluations"/> gradients
    /// or values of fᵢ, and so many are counted as gradients. A method with such a step has no forecast, no privacy and no simulated attacks.
    /// </summary>
    public static RoundStep Local(int evaluations, Action<RoundNode> rule) => new(StepKind.Local, [], []) { Evaluations = evaluations, Rule = rule };

    /// <summary>v = ∇fᵢ(<paramref name="at"/>).</summary>
    public static RoundStep Gradient(Combination at, params ReadOnlySpan<(Combination Row, Combination Value)> changes) => new(StepKind.Gradient, [at], Of(changes));

    /// <summary>v = Σⱼ wᵢⱼ (mᵢ − mⱼ), the message m being <paramref name="message"/>.</summary>
    public static RoundStep Gossip(Combination message, params ReadOnlySpan<(Combination Row, Combination Value)> changes) => new(StepKind.Gossip, [message], Of(changes));

    /// <summary>The same of several messages that travel together.</summary>
    public static RoundStep Gossip(ImmutableArray<Combination> messages, params ReadOnlySpan<(Combination Row, Combination Value)> changes) => new(StepKind.Gossip, messages, Of(changes));

    /// <summary>v = (1/n) Σⱼ mⱼ, the message m being <paramref name="message"/>.</summary>
    public static RoundStep Average(Combination message, params ReadOnlySpan<(Combination Row, Combination Value)> changes) => new(StepKind.Average, [message], Of(changes));

    /// <summary>Each of some rows becomes its mean over all nodes; they travel together.</summary>
    public static RoundStep Means(params IReadOnlyList<int> rows) => new(StepKind.Average, [.. rows.Select(Combination.Row)], [.. rows.Select((row, k) => (row, Combination.Vector(k)))]);

    private static ImmutableArray<(int, Combination)> Of(ReadOnlySpan<(Combination Row, Combination Value)> changes)
    {
        ImmutableArray<(int, Combination)>.Builder all = ImmutableArray.CreateBuilder<(int, Combination)>(changes.Length);
        foreach ((Combination row, Combination value) in changes)
            all.Add(row.AsRow >= 0 ? (row.AsRow, value) : throw new ArgumentException("only a row can be changed"));
        return all.MoveToImmutable();
    }
}
