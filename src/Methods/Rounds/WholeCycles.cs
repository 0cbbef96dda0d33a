using System.Collections.Immutable;

namespace Gossip.Methods.Rounds;

/// <summary>
/// Lets a method take a whole cycle of rounds for each of its gossip steps, so that it sees one matrix: v = s(I − P)m, with P = W_r ⋯ W₁.
/// A spare row for each message sums what the rounds have taken from it so far: a += Λ_t(m − a), and in the end a = (I − P)m.
/// </summary>
internal static class WholeCycles
{
    /// <summary>The method with <paramref name="hops"/> gossip steps for each that it had, and v times <paramref name="scale"/>.</summary>
    public static RoundMethod Of(RoundMethod method, int hops, double scale)
    {
        int first = method.Rows.Length, spare = hops == 1 ? 0 : method.Rounds.SelectMany(round => round).Max(step => step.Takes.Length);
        return method with
        {
            Rows = [.. method.Rows, .. Enumerable.Range(1, spare).Select(k => $"cycle_{k}")],
            Rounds = [.. method.Rounds.Select(round => (ImmutableArray<RoundStep>)[.. round.SelectMany(step => step.Kind == StepKind.Gossip ? Hops(step) : [step])])],
            Estimate = [.. method.Estimate, .. new double[spare]],
            Start = [.. method.Start, .. new double[spare]],
            Drawn = method.Drawn.IsEmpty ? [] : [.. method.Drawn, .. new int[spare]],
        };

        IEnumerable<RoundStep> Hops(RoundStep step)
        {
            for (int hop = 0; hop < hops; hop++)
            {
                bool isFirst = hop == 0;
                Combination Taken(int k) => isFirst ? Combination.Vector(k) : Combination.Row(first + k) + Combination.Vector(k);

                // beyond the vectors that came in, there is only the message as it was sent
                Combination Meant(int term) => term >= 0 ? Combination.Row(term) : -1 - term < step.Takes.Length ? scale * Taken(-1 - term) : isFirst ? Combination.Sent : step.Takes[0];

                yield return new(StepKind.Gossip, [.. step.Takes.Select((message, k) => isFirst ? message : message - Combination.Row(first + k))], hop < hops - 1
                    ? [.. step.Takes.Select((_, k) => (first + k, Taken(k)))]
                    : [.. step.Changes.Select(change => (change.Row, change.Value.Terms.Aggregate(0 * change.Value, (sum, term) => sum + term.Value * Meant(term.Key))))]);
            }
        }
    }
}
