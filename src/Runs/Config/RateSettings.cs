using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>edge-rates</c>: how often each edge fires.</summary>
public sealed record RateSettings(
    [Key("auto: the rates in the graph's file, or else uniform | uniform: equal rates, the smallest with proven convergence | optimal: the rates that need the fewest exchanges, with a proof in plan.json | a file with a rate for each edge, or a plan", Scope = KeyScope.Member)] string Kind = RateSettings.Auto,
    [Key("scale all rates to this total", Above = 0, Without = "caps | budgets")] double? Total = null,
    [Key("what optimal rates are asked for", IsFlat = true, Beside = "kind: optimal")] PlanSettings? Plan = null,
    [Key("or scale them so that the average node, at speed 1, takes so many gradients between two exchanges", Above = 0, Most = 1e6, Without = "total | caps | budgets")] double? LocalSteps = null)
{
    /// <summary>The rates of the graph's file where it has some, uniform ones otherwise.</summary>
    public const string Auto = "auto";

    /// <summary>Every edge alike, at the smallest rate that is admissible.</summary>
    public const string Uniform = "uniform";

    /// <summary>The rates that cost least, of a plan with its proof.</summary>
    public const string Optimal = "optimal";

    /// <summary>The kinds that are words.</summary>
    public static IReadOnlyList<string> Words { get; } = [Auto, Uniform, Optimal];

    /// <summary>The sum of the rates on a graph of so many nodes; null where they are not scaled.</summary>
    public double? TotalFor(int nodes) => Total ?? nodes / (2 * LocalSteps);
}
