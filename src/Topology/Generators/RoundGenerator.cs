namespace Gossip.Topology.Generators;

/// <summary>A family of rounds with given weights. Its graph is the union of the rounds.</summary>
public abstract class RoundGenerator : GraphGenerator
{
    /// <summary>The most rounds that a cycle may be asked to have.</summary>
    private protected const int MostRounds = 100_000;

    /// <summary>One cycle of rounds, the same for the same arguments.</summary>
    public abstract MixingRounds Rounds(GraphArguments given);

    /// <inheritdoc/>
    public sealed override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => Of(Make(given).Graph);

    /// <inheritdoc/>
    public sealed override GraphFile Make(GraphArguments given)
    {
        MixingRounds rounds = Rounds(given);
        return new GraphFile(new(rounds.Nodes, Enumerable.Range(0, rounds.Count).SelectMany(rounds.Pairs).Distinct(), given.Text), null, null).With(rounds);
    }

    /// <summary>⌈log₂ n⌉.</summary>
    private protected static int Doublings(int n) => int.Log2(n - 1) + 1;

    /// <summary>Each node hears the one that is so many places on.</summary>
    private protected static IEnumerable<Share> Shift(int n, int places, double weight) => Enumerable.Range(0, n).Select(i => new Share((int)(((long)i + places) % n), i, weight));
}
