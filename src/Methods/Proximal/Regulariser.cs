using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>A penalty r in min F(x) + r(x). It counts once, beside the mean F of the nodes' objectives.</summary>
public abstract record Regulariser
{
    /// <summary>The penalty of some coefficients.</summary>
    /// <exception cref="InputException">It does not fit them.</exception>
    public abstract IProximal On(Coefficients coefficients);
}
