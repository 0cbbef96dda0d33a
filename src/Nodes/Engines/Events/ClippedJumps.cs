using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Kernels;
using Gossip.Methods.Trust;
using Gossip.Nodes.Engines.Clocks;

namespace Gossip.Nodes.Engines.Events;

/// <summary>Exchanges of one shard with lies, clipping, or both.</summary>
internal sealed unsafe class ClippedJumps(Distrust distrust, NodeStates state, ClockTable clocks) : IJumps
{
    private readonly int _padded = Padding.Of(state.Dimension);
    private readonly AlignedBuffer _memory = new(2L * Padding.Of(state.Dimension));
    private readonly ClippedGossip _gossip = new(distrust, state.Dimension);

    public void AtOne(LinearKernel kernel, in Event e, int node, double* own, double* peers)
    {
        Span<double> difference = _memory.Slice(0, _padded);
        Vectors.Combine(new(peers, _padded), -1, new(own, _padded), difference);
        (int i, int j) = clocks.GraphEnds[e.Clock];
        (int sender, int receiver) = node == clocks.Ends[e.Clock].I ? (j, i) : (i, j);
        _gossip.Tell(sender, receiver, difference);
        _gossip.Clip(difference);
        kernel.Jump(state.Rows(node), _memory.Pointer + _padded, _memory.Pointer);
    }

    public void AtBoth(LinearKernel kernel, in Event e, double* ofI, double* ofJ)
    {
        AtOne(kernel, e, clocks.Ends[e.Clock].I, ofI, ofJ);
        AtOne(kernel, e, clocks.Ends[e.Clock].J, ofJ, ofI);
    }

    public void Dispose() => _memory.Dispose();
}
