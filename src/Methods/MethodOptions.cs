using Gossip.Core;

namespace Gossip.Methods;

/// <summary>What the section <c>method</c> of a file says. It becomes a method once the problem is known.</summary>
public abstract record MethodOptions
{
    /// <summary>The name in files.</summary>
    public string Name => Catalogue.NameOf(this);

    /// <summary>The names of measures that its runs record unasked.</summary>
    public virtual IReadOnlyList<string> Measures => [];

    /// <summary>How to read the numbers of its runs, where they may mislead; null for most methods. It follows the result of a run on a graph.</summary>
    public virtual string? Caveat => null;
}
