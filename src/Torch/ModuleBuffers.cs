using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Gossip.Data.Formats;
using Gossip.Objectives;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>The buffers of a module, such as the statistics of BatchNorm.</summary>
internal static class ModuleBuffers
{
    /// <summary>The tensors that the module computes with.</summary>
    public static IEnumerable<(string Name, torch.Tensor Tensor)> All(ThreadModule replica) =>
        replica.Parts.Module is torch.jit.ScriptModule script ? OfScript(script) : replica.Parts.Module.named_buffers();

    /// <summary>Those of them that are floating-point.</summary>
    public static (string Name, torch.Tensor Tensor)[] Of(ThreadModule replica) =>
        [.. All(replica).Where(buffer => buffer.Tensor.is_floating_point())];

    /// <summary>Gives the module those of its buffers that a safetensors file has.</summary>
    public static void Read(ThreadModule replica, string path)
    {
        IReadOnlySet<string> stored = Safetensors.NamesIn(path);
        (string Name, torch.Tensor Tensor)[] buffers = [.. Of(replica).Where(buffer => stored.Contains(buffer.Name))];
        // A mask may hold infinities, which a file of parameters must not. Training does not change it.
        buffers = Array.FindAll(buffers, buffer => IsFinite(buffer.Tensor));
        double[] values = Safetensors.Read(path, [.. buffers.Select(buffer => new NamedArray(buffer.Name, buffer.Tensor.shape))]);
        using DisposeScope scope = torch.NewDisposeScope();
        using IDisposable noGradients = torch.no_grad();
        int at = 0;
        foreach ((_, torch.Tensor buffer) in buffers)
        {
            torch.Tensor read = torch.empty(buffer.shape, torch.ScalarType.Float64);
            MemoryMarshal.AsBytes(values.AsSpan(at, (int)buffer.numel())).CopyTo(read.bytes);
            buffer.copy_(read.to(buffer.dtype));
            at += (int)buffer.numel();
        }
    }

    /// <summary>Copies of some buffers, by their names.</summary>
    public static Dictionary<string, torch.Tensor> Copies(ThreadModule replica, Func<string, bool> isWanted) =>
        All(replica).Where(buffer => isWanted(buffer.Name)).ToDictionary(buffer => buffer.Name, buffer => buffer.Tensor.clone());

    /// <summary>Gives the module such copies.</summary>
    public static void Write(ThreadModule replica, Dictionary<string, torch.Tensor> buffers)
    {
        if (buffers.Count == 0)
            return;
        using DisposeScope scope = torch.NewDisposeScope();
        using IDisposable noGradients = torch.no_grad();
        foreach ((string name, torch.Tensor buffer) in All(replica))
            if (buffers.TryGetValue(name, out torch.Tensor? value))
                buffer.copy_(value);
    }

    private static bool IsFinite(torch.Tensor tensor)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        return tensor.isfinite().all().item<bool>();
    }

    /// <summary>Once a script has moved, TorchSharp itself names copies of its buffers.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "_named_buffers")]
    private static extern (string name, torch.Tensor buffer)[] OfScript(torch.jit.ScriptModule module);
}
