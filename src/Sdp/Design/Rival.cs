using Gossip.Topology;

namespace Gossip.Sdp.Design;

/// <summary>A network to compare a design with.</summary>
/// <param name="Rated">Its links with their best rates, scaled to χ₁χ₂ = ½. The graph's name says what it is.</param>
/// <param name="Value">What they achieve.</param>
internal sealed record Rival(RatedGraph Rated, double Value)
{
    /// <summary>The name of today's links.</summary>
    public const string Own = "own links";

    /// <summary>The network of a plan.</summary>
    public static Rival Of(Plan plan) => new(plan.AtKappa, plan.Value);

    /// <summary>What it is.</summary>
    public string Name => Rated.Graph.Name;
}
