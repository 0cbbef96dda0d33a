using Gossip.Objectives.Contracts;

namespace Gossip.Torch;

/// <summary>What makes a <see cref="Network"/>: one of a built-in architecture, a TorchScript file and a module of your own.</summary>
public sealed record NetworkOptions
{
    /// <summary>The built-in architectures by name.</summary>
    public static IReadOnlyList<string> Architectures { get; } = ["softmax", "mlp", "cnn", "resnet18", "transformer"];

    /// <summary>One of <see cref="Architectures"/>, or null.</summary>
    public string? Model { get; init; }

    /// <summary>A TorchScript file whose <c>forward</c> takes a batch and returns a score for each class, or null.</summary>
    public string? Script { get; init; }

    /// <summary>Whether its <c>forward</c> takes a batch and its targets instead, and returns their loss: a number for each row, or one for the batch.</summary>
    public bool ReturnsLoss { get; init; }

    /// <summary>
    /// Makes a module that takes a batch and returns a score for each class, or null. It is called once for each thread that
    /// computes, and once more for each device; the first one's parameters are the start of training.
    /// </summary>
    public Func<TorchSharp.torch.nn.Module<TorchSharp.torch.Tensor, TorchSharp.torch.Tensor>>? Module { get; init; }

    /// <summary>The loss of the <see cref="Module"/>'s outputs and the targets, where it <see cref="ReturnsLoss"/>.</summary>
    internal Func<TorchSharp.torch.Tensor, TorchSharp.torch.Tensor, TorchSharp.torch.Tensor>? Loss { get; init; }

    /// <summary>Whether the <see cref="Module"/> draws its weights from the <see cref="Seed"/>, so that other processes make an equal one.</summary>
    internal bool SeedsModule { get; init; }

    /// <summary>Sizes of the hidden layers of an mlp.</summary>
    public IReadOnlyList<int> Hidden { get; init; } = [128];

    /// <summary>The shape of one sample, such as 1, 28, 28; null: channels of square images for cnn, resnet18 and transformer, a plain vector for others.</summary>
    public IReadOnlyList<int>? Shape { get; init; }

    /// <summary><c>cpu</c>, <c>cuda</c>, <c>cuda:1</c>, <c>round-robin</c> over all CUDA devices, <c>mps</c>, or <c>auto</c> for GPUs where there are some, unless a short trial finds the CPU faster.</summary>
    public string Device { get; init; } = "cpu";

    /// <summary>Whether the model computes in 32-bit floats; else 64-bit.</summary>
    public bool IsSingle { get; init; } = true;

    /// <summary>Whether CUDA may multiply 32-bit floats with 10 bits of their mantissa. It holds for the whole process.</summary>
    public bool AllowsTf32 { get; init; }

    /// <summary>Whether products and convolutions compute in bfloat16, while parameters and steps keep 32 bits.</summary>
    public bool MixesPrecision { get; init; }

    /// <summary>Whether CUDA takes kernels whose bits repeat, which may be slower. It holds for the whole process.</summary>
    public bool IsDeterministic { get; init; } = true;

    /// <summary>The nodes of a cluster's process; null for all.</summary>
    internal IReadOnlyList<int>? Own { get; init; }

    /// <summary>What a member of a pool has kept from its earlier nodes.</summary>
    internal KeptParts Kept { get; init; } = KeptParts.None;

    /// <summary>The node whose device is checked.</summary>
    internal int FirstNode => Own is [var first, ..] ? first : 0;

    /// <summary>Hears each note that only a process with the devices can give.</summary>
    internal Action<string>? Noted { get; init; }

    /// <summary>The rows of a step; null for all.</summary>
    internal int? Batch { get; init; }

    /// <summary>What <c>auto</c> stands for in the run; null lets this network choose.</summary>
    internal Objectives.Programs.AutoChoice? Auto { get; init; }

    /// <summary>The root seed, for the first parameters of built-in architectures.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Whether the method takes its gradients in training mode.</summary>
    internal bool Trains { get; init; }

    /// <summary>Whether each node trains a module of its own, which keeps its statistics.</summary>
    internal bool HasOwnModules { get; init; }

    /// <summary>Where a key of these options stands, for messages.</summary>
    public Func<string, string> Place { get; init; } = key => key;
}
