using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Messages;
using Gossip.Nodes.Engines.Clocks;

namespace Gossip.Nodes.Engines.Events;

/// <summary>
/// Compressed exchanges of one shard. Both messages are at hand there, so it plays offer and answer by itself.
/// It finishes one block of the coder before it begins the next, so each number of a long model comes from memory once.
/// </summary>
internal sealed unsafe class CodedJumps : IJumps
{
    private readonly Compression _compression;
    private readonly NodeStates _state;
    private readonly ClockEnds[] _ends;
    private readonly int _padded, _block;
    private readonly AlignedBuffer _memory;
    private readonly double* _w, _zero, _ofI, _ofJ;
    private readonly byte[] _code;

    public CodedJumps(Compression compression, NodeStates state, ClockEnds[] ends)
    {
        (_compression, _state, _ends, _padded) = (compression, state, ends, Padding.Of(state.Dimension));
        _block = Math.Min(_padded, compression.Coder.BlockLength);
        _code = new byte[compression.Coder.Bytes(state.Dimension)];
        _memory = new(4L * _block);
        _w = _memory.Pointer;
        _zero = _w + _block;
        _ofI = _zero + _block;
        _ofJ = _ofI + _block;
    }

    public void AtOne(LinearKernel kernel, in Event e, int node, double* own, double* peers)
    {
        bool offers = node == _ends[e.Clock].I;
        for (int first = 0; first < _padded; first += _block)
        {
            Play(e, node, first, (offers ? own : peers) + first, (offers ? peers : own) + first);
            Jump(kernel, node, first, offers);
        }
    }

    public void AtBoth(LinearKernel kernel, in Event e, double* ofI, double* ofJ)
    {
        for (int first = 0; first < _padded; first += _block) AtBoth(kernel, e, first, ofI + first, ofJ + first);
    }

    /// <summary>The same where messages are sums of rows, which it makes itself from the flow entries of both nodes.</summary>
    public void WithMessages(LinearKernel kernel, in Event e, double* entriesI, double* entriesJ)
    {
        (int i, int j) = _ends[e.Clock];
        for (int first = 0; first < _padded; first += _block)
        {
            RowsKernel message = kernel.OfBlock(LengthAt(first)).Message;
            message(_state.Rows(i) + first, entriesI, _ofI);
            message(_state.Rows(j) + first, entriesJ, _ofJ);
            AtBoth(kernel, e, first, _ofI, _ofJ);
        }
    }

    public void Dispose() => _memory.Dispose();

    private int LengthAt(int first) => Math.Min(_block, _padded - first);

    private Span<double> Reference(in Event e, int node, int first) => _state.References!.At(node, e.Clock).Slice(first, LengthAt(first));

    private void AtBoth(LinearKernel kernel, in Event e, int first, double* ofI, double* ofJ)
    {
        (int i, int j) = _ends[e.Clock];
        Play(e, i, first, ofI, ofJ);
        Reference(e, i, first).CopyTo(Reference(e, j, first));
        Jump(kernel, i, first, offers: true);
        Jump(kernel, j, first, offers: false);
    }

    /// <summary>Offer and answer for one block of the messages, with a node's reference. Leaves that block of w.</summary>
    private void Play(in Event e, int node, int first, double* ofI, double* ofJ)
    {
        CodedExchange exchange = _compression.Of(e.Clock, BitConverter.DoubleToInt64Bits(e.Time), _state.Dimension).OfBlock(first);
        Span<double> r = Reference(e, node, first), w = new(_w, r.Length);
        exchange.Offer(new(ofI, r.Length), r, _code, w);
        exchange.Answer(new(ofJ, r.Length), r, _code, w);
    }

    private void Jump(LinearKernel kernel, int node, int first, bool offers) =>
        kernel.OfBlock(LengthAt(first)).Jump(_state.Rows(node) + first, offers ? _w : _zero, offers ? _zero : _w);
}
