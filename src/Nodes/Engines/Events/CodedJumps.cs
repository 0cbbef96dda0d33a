using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Messages;
using Gossip.Nodes.Clocks;

namespace Gossip.Nodes.Virtual;

/// <summary>Compressed exchanges of one shard. Both messages are at hand there, so it plays offer and answer by itself.</summary>
internal sealed unsafe class CodedJumps(Compression compression, NodeStates state, ClockEnds[] ends) : IJumps
{
    private readonly int _padded = Padding.Of(state.Dimension);
    private readonly AlignedBuffer _w = new(Padding.Of(state.Dimension)), _zero = new(Padding.Of(state.Dimension));
    private readonly byte[] _code = new byte[compression.Coder.Bytes(state.Dimension)];

    public void AtOne(LinearKernel kernel, in Event e, int node, double* own, double* peers)
    {
        bool offers = node == ends[e.Clock].I;
        Play(e, offers ? own : peers, offers ? peers : own, state.References!.At(node, e.Clock), twin: []);
        Jump(kernel, node, offers);
    }

    public void AtBoth(LinearKernel kernel, in Event e, double* ofI, double* ofJ)
    {
        (int i, int j) = ends[e.Clock];
        Play(e, ofI, ofJ, state.References!.At(i, e.Clock), state.References.At(j, e.Clock));
        Jump(kernel, i, offers: true);
        Jump(kernel, j, offers: false);
    }

    public void Dispose()
    {
        _w.Dispose();
        _zero.Dispose();
    }

    private void Play(in Event e, double* ofI, double* ofJ, Span<double> r, Span<double> twin) =>
        compression.Of(e.Clock, BitConverter.DoubleToInt64Bits(e.Time), state.Dimension).Play(new(ofI, _padded), new(ofJ, _padded), r, twin, _code, _w.Slice(0, _padded));

    private void Jump(LinearKernel kernel, int node, bool offers) => kernel.Jump(state.Rows(node), (offers ? _w : _zero).Pointer, (offers ? _zero : _w).Pointer);
}
