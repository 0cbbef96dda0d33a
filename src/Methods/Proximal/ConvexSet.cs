using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>A closed convex set that the solution has to lie in.</summary>
public abstract record ConvexSet
{
    /// <summary>False for a set that is only closed: runs then say that they may end at a local optimum. In <c>local.domain</c> it must be the only set, and default steps in rounds are n times shorter.</summary>
    public virtual bool IsConvex => true;

    /// <summary>The projection of some coefficients onto it.</summary>
    /// <exception cref="InputException">It does not fit them, or is empty.</exception>
    public abstract IProximal On(Coefficients coefficients);
}
