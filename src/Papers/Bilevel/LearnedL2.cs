using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Measures;

namespace Gossip.Papers.Bilevel;

/// <summary>The row <c>l2</c> of a method of <see cref="BilevelOptions"/>; before its first round, the given weight.</summary>
[Choice(Key, "the l2 weight that bo-rep or lv-hba has learned; these always record it")]
internal sealed record LearnedL2 : Measure
{
    internal const string Key = "learned-l2";

    /// <inheritdoc/>
    public override string Needs => "a method that learns it: bo-rep or lv-hba";

    /// <inheritdoc/>
    public override double Of(Snapshot now) => now.State("l2") is not 0 and var l2 ? l2 : ((IFiniteSum)now.Problem.Objectives[0]).L2;
}
