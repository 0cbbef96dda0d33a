using Gossip.Core;
using Gossip.Sdp;

namespace Gossip.Experiments.Settings;

/// <summary>The keys of the section <c>edge-rates</c> that say what <c>optimal</c> means.</summary>
public sealed record PlanSettings(
    [Key("the objective of the rates; except for communications, rates are rescaled")] RateObjective Objective = RateObjective.Communications,
    [Key("the relative gap to the proven bound at which to stop", Above = 0, Below = 1)] double Gap = PlanSettings.UsualGap,
    [Key("a file of lines `i j cost`, the costs of an exchange; default: as in the graph's file, or 1 | measured: exchange times on a cluster in real time", Scope = KeyScope.Member)] string? Costs = null,
    [Key("a file of lines `i j rate`, limits on edge rates", Scope = KeyScope.Member)] string? Caps = null,
    [Key("a file of lines `i rate`, limits on the total rate of nodes", Scope = KeyScope.Member)] string? Budgets = null) : IChecked
{
    /// <summary>The gap unless another is given.</summary>
    public const double UsualGap = 1e-9;

    /// <summary>Costs that a cluster in real time finds itself.</summary>
    public const string Measured = "measured";

    /// <summary>Whether costs are what exchanges are measured to take.</summary>
    public bool MeasuresCosts => Costs == Measured;

    /// <summary>Whether some edge or node may not fire as often as it would.</summary>
    public bool HasLimits => Caps is not null || Budgets is not null;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Objective != RateObjective.Communications && HasLimits) yield return new("objective", "communications with caps or budgets: other rates are rescaled beyond them");
    }
}
