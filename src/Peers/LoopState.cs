using Gossip.Core;
using TorchSharp;

namespace Gossip.Peers;

/// <summary>
/// What a snapshot has of one loop beside the weights: its module's integer buffers, such as BatchNorm's count of batches, and then its
/// optimizer. A mark stands before such buffers, so the state of a module without them is that of the optimizer alone.
/// </summary>
/// <param name="counters">The buffers that are not floating-point.</param>
/// <param name="optimizer">The optimizer.</param>
internal sealed class LoopState(IReadOnlyList<torch.Tensor> counters, IOptimizerState optimizer)
{
    private static ReadOnlySpan<byte> Mark => "\0counts1"u8;

    private long Numbers => counters.Sum(counter => counter.numel());

    public Blob Save() =>
        Blob.Of(to =>
        {
            using DisposeScope scope = torch.NewDisposeScope();
            if (counters.Count > 0)
            {
                to.Write(Mark);
                to.Write(Numbers);
            }
            foreach (torch.Tensor counter in counters)
                to.Write(counter.cpu().to(torch.ScalarType.Int64).contiguous().bytes);
            optimizer.Save(to);
        });

    /// <summary>Takes over a saved state; false where its optimizer is of another kind.</summary>
    public bool TryLoad(Blob state)
    {
        Span<byte> start = stackalloc byte[Mark.Length];
        Stream marked = state.Open();
        bool hasCounters = marked.ReadAtLeast(start, start.Length, throwOnEndOfStream: false) == start.Length && Mark.SequenceEqual(start);
        using BinaryReader from = new(hasCounters ? marked : state.Open());
        if (!hasCounters)
            return optimizer.TryLoad(from);
        // Members compare only the floating-point tensors of their modules.
        if (from.ReadInt64() != Numbers)
            return false;
        foreach (torch.Tensor counter in counters)
            Read(marked, counter);
        bool hasOptimizer = state.Length > Mark.Length + sizeof(long) * (1 + Numbers);
        return !hasOptimizer || optimizer.TryLoad(from);
    }

    private static void Read(Stream from, torch.Tensor counter)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        torch.Tensor host = torch.empty(counter.shape, torch.ScalarType.Int64, torch.CPU);
        from.ReadExactly(host.bytes);
        counter.copy_(host);
    }
}

/// <summary>The state of an optimizer, as plain numbers. Only the thread of its loop uses it.</summary>
internal interface IOptimizerState
{
    void Save(BinaryWriter to);

    /// <summary>False for the state of another kind of optimizer.</summary>
    bool TryLoad(BinaryReader from);
}
