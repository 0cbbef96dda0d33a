using Gossip.Core;

namespace Gossip.Objectives.Programs;

/// <summary>A common fault of a GPU, for libtorch in this process and for programs of the user.</summary>
/// <param name="Problem">What is wrong, as the end of a sentence about the device.</param>
/// <param name="Cure">What the user can do.</param>
/// <param name="MayPass">Whether another try can succeed. The command then ends with code 1 instead of 2.</param>
/// <param name="Signs">The words by which CUDA and its libraries tell it.</param>
internal sealed record DeviceFault(string Problem, string Cure, bool MayPass, params string[] Signs)
{
    /// <summary>With the value 1, a device whose gradients are wrong gets a note instead of an error. A runtime that computes nothing needs that.</summary>
    public const string TrustVariable = "GOSSIP_TRUST_DEVICE";

    public static DeviceFault Full { get; } =
        new(
            "is out of memory",
            "lower problem.batch, end other processes on it, spread the nodes over more devices, or set problem.device: cpu. "
                + "'gossip doctor FILE' shows the memory needed",
            MayPass: true,
            "out of memory",
            "_ALLOC_FAILED",
            "_ALLOCATION_FAILED"
        )
        {
            CureOfProgram = "take smaller batches, or from_torch(..., together=1), or more devices, or end other processes on it",
        };

    public static DeviceFault OldDriver { get; } =
        new(
            "has a driver that is too old for this build of PyTorch",
            "update NVIDIA's driver to version 525 or later",
            MayPass: false,
            "driver version is insufficient",
            "driver on your system is too old",
            "unsupported toolchain"
        );

    /// <summary>A build for CUDA sees no device. A new machine may start its pods before its driver, or NVIDIA's fabric manager, is up.</summary>
    public static DeviceFault NotReady { get; } =
        new(
            "is not ready",
            "try again; if it fails again, check the driver with nvidia-smi, and CUDA_VISIBLE_DEVICES",
            MayPass: true,
            "No CUDA GPUs are available",
            "Found no NVIDIA driver",
            "no CUDA-capable device",
            "error from cudaGetDeviceCount",
            "CUDA driver initialization failed",
            "system not yet initialized",
            "CUDA_ERROR_NO_DEVICE",
            "CUDA_ERROR_SYSTEM_NOT_READY"
        );

    /// <summary>CUDA tells it in the words of <see cref="NotReady"/>.</summary>
    public static DeviceFault Hidden { get; } =
        new("is hidden by CUDA_VISIBLE_DEVICES", "unset that variable, or name a GPU in it", MayPass: false);

    /// <summary>A kernel whose bits vary, which libtorch refuses to run while bits have to repeat.</summary>
    public static DeviceFault Unrepeatable { get; } =
        new(
            "has no repeatable kernel for an operator of this model",
            "set problem.deterministic: false",
            MayPass: false,
            "does not have a deterministic implementation",
            "this operation is not deterministic"
        )
        {
            CureOfProgram = "call torch.use_deterministic_algorithms(True, warn_only=True)",
        };

    public static DeviceFault WrongGradient { get; } =
        new(
            "computes another gradient than the host",
            $"take another device, and look for this one's errors in 'nvidia-smi -q'. {TrustVariable}=1 runs on it all the same",
            MayPass: true,
            "computes another gradient than the host"
        );

    /// <summary>The first row that fits counts.</summary>
    private static readonly DeviceFault[] s_table =
    [
        Full,
        OldDriver,
        NotReady,
        Unrepeatable,
        WrongGradient,
        new(
            "is too old or too new for this build of PyTorch",
            "install a build that has its kernels, and name its folder torch in GOSSIP_LIBTORCH: GTX 10 and P100 need the one for CUDA 12.6",
            MayPass: false,
            "no kernel image is available",
            "_ARCH_MISMATCH"
        )
        {
            CureOfProgram = "install a build that has its kernels: GTX 10 and P100 need the one for CUDA 12.6",
        },
        new(
            "is busy: another process holds it in exclusive mode",
            "wait for that process, which nvidia-smi lists, or take another device",
            MayPass: true,
            "busy or unavailable"
        ),
        new(
            "was given an index that is out of range",
            "check the rows against the model's tokens and classes; on the CPU, the error names the operator",
            MayPass: false,
            "device-side assert triggered"
        ),
        new(
            "has failed",
            "try again; if it fails again, look for the card's errors in 'nvidia-smi -q'",
            MayPass: true,
            "launch failure",
            "launch timed out",
            "ECC error",
            "CUDA error: unknown error",
            "CUDA unknown error",
            "_STATUS_NOT_INITIALIZED",
            "_STATUS_EXECUTION_FAILED"
        ),
    ];

    /// <summary>The cure where a program of the user computes, if it is another one.</summary>
    public string? CureOfProgram { get; private init; }

    /// <summary>The fault that a message tells of; null for none of the table.</summary>
    public static DeviceFault? In(string message)
    {
        DeviceFault? found = Array.Find(s_table, fault =>
            fault.Signs.Any(sign => message.Contains(sign, StringComparison.OrdinalIgnoreCase))
        );
        return found == NotReady && CudaDevices.AreHidden ? Hidden : found;
    }

    /// <summary>The error that ends a run.</summary>
    public Exception On(string device) => WithLine($"{device} {Problem}; {Cure}");

    public Exception WithLine(string line) =>
        MayPass ? new RunFailedException(line) { IsShortage = Problem == Full.Problem } : new InputException(line);
}
