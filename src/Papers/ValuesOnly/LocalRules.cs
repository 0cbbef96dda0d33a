using System.Collections.Immutable;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Objectives;

namespace Gossip.Papers.ValuesOnly;

/// <summary>What methods made of local steps share.</summary>
internal static class LocalRules
{
    public static void RefuseBatches(IGossipFacts facts, string name)
    {
        if (facts.Objectives.Any(f => f is Minibatch)) throw facts.Refusal("problem.batch", $"no batch: {name} evaluates all of a node's rows");
    }

    /// <summary>A method whose first row is its estimate x; blocks of rows follow, which start at zero.</summary>
    public static RoundMethod Method(string name, ImmutableArray<ImmutableArray<RoundStep>> rounds, params (string Name, int Rows)[] blocks)
    {
        ImmutableArray<string> rows = ["x", .. blocks.SelectMany(block => Enumerable.Range(1, block.Rows).Select(k => $"{block.Name}_{k}"))];
        ImmutableArray<double> first = [1, .. new double[rows.Length - 1]];
        return new() { Name = name, Rows = rows, Rounds = rounds, Weights = GossipWeights.Metropolis, Estimate = first, Start = first };
    }
}
