using Gossip.Core;

namespace Gossip.Methods;

/// <summary>A method of nodes on a graph, without a server.</summary>
[Choice("a method on a graph", "has no rounds; use stop.time")]
public abstract record GossipOptions : MethodOptions, IRunsOnNodes
{
    /// <summary>What sets it apart from others.</summary>
    public virtual Traits Traits => Traits.None;

    /// <summary>γ as given; null where it follows from the problem, or there is none.</summary>
    public virtual double? StepSize => null;

    /// <summary>How much noise of gradients it bears for its constants, see <see cref="IGossipFacts.Accelerated"/>; null where steps follow from γ.</summary>
    public virtual double? Tolerance => null;

    /// <summary>The largest χ₁χ₂ of the edges' rates that it converges with; infinite where any will do.</summary>
    public virtual double LargestChiProduct => double.PositiveInfinity;

    /// <summary>Whether its nodes take gradients by themselves, and not only at exchanges.</summary>
    public virtual bool TakesGradients => !Is(Traits.Averages);

    /// <summary>Whether it has some traits.</summary>
    public bool Is(Traits traits) => (Traits & traits) == traits;
}
