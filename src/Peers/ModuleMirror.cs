using System.Runtime.InteropServices;
using Gossip.Torch;
using static TorchSharp.torch;

namespace Gossip.Peers;

/// <summary>The mirror of a TorchSharp module on the host, and the copying between the two. The module may be on any device.</summary>
internal sealed class ModuleMirror : IDisposable
{
    private readonly ModuleTensors _tensors;
    private readonly Dictionary<long, Tensor> _parts = [];

    public ModuleMirror(ModuleTensors tensors)
    {
        (_tensors, Fragments) = (tensors, new(tensors.Weights, tensors.Statistics));
        for (int k = 0; k < Fragments.Count; k++)
            _parts[Fragments[k].Offset] = empty(Fragments[k].Count, float32, CPU).DetachFromDisposeScope();
    }

    public Fragments Fragments { get; }

    /// <summary>The fragment that begins at an offset.</summary>
    public Span<float> this[long offset] => MemoryMarshal.Cast<byte, float>(_parts[offset].bytes);

    /// <summary>Does the work on the fragment that begins at an offset.</summary>
    public void CarryOut(DriverOrder order, long offset) => _tensors.ForEachPart(offset, _parts[offset], (model, mirror) => _ = order switch
            {
                DriverOrder.Copy => mirror.copy_(model),
                DriverOrder.Add => model.add_(mirror.to(model.device), Sums.One),
                _ => model.copy_(mirror),
            });

    public void Dispose()
    {
        foreach (Tensor part in _parts.Values)
            part.Dispose();
    }
}
