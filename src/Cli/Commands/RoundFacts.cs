using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip graph</c> prints of rounds with given weights.</summary>
/// <param name="Count">Rounds of a cycle.</param>
/// <param name="Directed">Whether some matrix is not symmetric.</param>
/// <param name="MaxDegree">The most nodes that one node hears in a round.</param>
/// <param name="MessagesPerNode">Messages of a cycle over the number of nodes; an exchange is two.</param>
/// <param name="Left">The most that a cycle leaves of a disagreement.</param>
internal sealed record RoundFacts(int Count, bool Directed, int MaxDegree, double MessagesPerNode, double Left)
{
    public static RoundFacts Of(MixingRounds rounds) =>
        new(rounds.Count, rounds.IsDirected, rounds.Degree, Enumerable.Range(0, rounds.Count).Sum(t => (double)rounds.Shares(t).Count()) / rounds.Nodes, Math.Min(rounds.Left, double.MaxValue));

    public override string ToString() => new FactTable()
        .Line("rounds", $"{Count}{(Directed ? ", directed" : "")}, with degree {MaxDegree} at most; the lines above describe their union")
        .Line("one cycle", $"{FactTable.Number(MessagesPerNode)} messages per node; {(Left == 0 ? "exact consensus" : $"leaves at most {FactTable.Number(Left)} of a disagreement")}")
        .ToString();
}
