using Gossip.Methods.Kernels;
using Gossip.Nodes.Engines.Clocks;

namespace Gossip.Nodes.Engines.Events;

/// <summary>Exchanges in which a node does not simply take the difference of the two messages.</summary>
internal unsafe interface IJumps : IDisposable
{
    /// <summary>An exchange at one of its nodes.</summary>
    void AtOne(LinearKernel kernel, in Event e, int node, double* own, double* peers);

    /// <summary>An exchange at both of them.</summary>
    void AtBoth(LinearKernel kernel, in Event e, double* ofI, double* ofJ);
}
