using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Gossip.Core;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>Finds out by trial whether a module has BatchNorm or dropout, since TorchScript hides its layers.</summary>
internal static class ModuleModes
{
    private const int Rows = 8;

    /// <summary>Held by whoever draws from libtorch's generator, which all threads share.</summary>
    public static Lock Generator { get; } = new();

    /// <summary>A pass whose dropout follows from a seed. Only one module of this process runs such a pass at a time.</summary>
    public static torch.Tensor Seeded(long seed, torch.Device device, Func<torch.Tensor> pass)
    {
        lock (Generator)
        {
            torch.manual_seed(seed);
            // Unlike PyTorch's, that call seeds the CPU alone.
            if (device.type == DeviceType.CUDA)
                torch.cuda.manual_seed_all(seed);
            return pass();
        }
    }

    /// <summary>What a user is told of an error in training mode.</summary>
    public static RunFailedException Failure(ExternalException error, long rows) =>
        new($"the module fails in training mode on a batch of {rows}: {Network.Words(error)}");

    /// <summary>A note for a module that will not train as its author expects.</summary>
    public static string[] Notes(Network network, NetworkOptions options)
    {
        ThreadModule replica = network.MakeOn(torch.CPU);
        bool hasStatistics = ModuleBuffers.Of(replica).Any(buffer => buffer.Name.EndsWith("running_mean", StringComparison.Ordinal));
        bool hasModes = HasModes(network, replica, options.ReturnsLoss);
        string name = Path.GetFileName(options.Script) ?? "the module";
        if (hasModes && !options.Trains)
            return [$"BatchNorm and dropout of {name} are in evaluation mode, which can cost much accuracy"];
        if (hasStatistics && !hasModes)
            return [$"BatchNorm of {name} is fixed in one mode, as torch.jit.trace leaves it; torch.jit.script lets it train"];
        return [];
    }

    /// <summary>Whether the TorchSharp module that a function makes has such a layer. A trial would need the shape of its rows.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static bool HasLayerWithModes(Delegate makeModule)
    {
        lock (Generator)
        {
            torch.nn.Module module = ((Func<torch.nn.Module>)makeModule)();
            IEnumerable<string> layers = module.modules().Select(layer => layer.GetType().Name);
            return layers.Any(name =>
                name.Contains("BatchNorm", StringComparison.Ordinal) || name.Contains("Dropout", StringComparison.Ordinal)
            );
        }
    }

    private static bool HasModes(Network network, ThreadModule replica, bool returnsLoss)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        using IDisposable noGradients = torch.no_grad();
        lock (Generator)
        {
            torch.Tensor rows = torch.rand([Rows, .. network.Shape], network.Type, generator: new(1));
            torch.Tensor targets = torch.zeros(network.Classes == 1 ? [Rows] : [Rows, network.Classes], network.Type);
            torch.Tensor Output() => returnsLoss ? replica.Losses(rows, targets) : replica.Scores(rows);
            try
            {
                torch.Tensor evaluated = Output();
                bool isRandom = !evaluated.allclose(Output(), equal_nan: true);
                replica.Train();
                return !isRandom && !evaluated.allclose(Output(), equal_nan: true);
            }
            catch (ExternalException)
            {
                // The module rejects these rows, such as one that takes tokens.
                return false;
            }
        }
    }
}
