using System.Runtime.InteropServices;
using TorchSharp;

namespace Gossip.Torch.Devices;

/// <summary>Settings of libtorch. TorchSharp lacks most of them, so they are called by their exported names, which Windows spells otherwise.</summary>
internal static unsafe class Switches
{
    private static readonly nint s_autocast = Find("_ZN2at8autocast20set_autocast_enabledEN3c1010DeviceTypeEb");
    private static readonly nint s_autocastType = Find("_ZN2at8autocast18set_autocast_dtypeEN3c1010DeviceTypeENS1_10ScalarTypeE");
    private static readonly nint s_autocastCache = Find("_ZN2at8autocast26set_autocast_cache_enabledEb");

    public static bool CanMixPrecision => s_autocast != 0 && s_autocastType != 0 && s_autocastCache != 0;

    /// <summary>Sets how CUDA computes in this process. By itself, libtorch convolves with TF32 and lets bits vary.</summary>
    public static void SetArithmetic(bool allowsTf32, bool isDeterministic)
    {
        torch.backends.cudnn.allow_tf32 = allowsTf32;
        torch.backends.cuda.matmul.allow_tf32 = allowsTf32;
        Set("_ZN2at7Context21setDeterministicCuDNNEb", isDeterministic);
        Set("_ZN2at7Context39setDeterministicFillUninitializedMemoryEb", false);
        SetAlgorithms(isDeterministic, onlyWarns: false);
    }

    /// <summary>Lets operators run that have no repeatable kernel. Attention then takes its faster kernel too, whose bits vary.</summary>
    public static void AllowUnrepeatableKernels() => SetAlgorithms(isDeterministic: true, onlyWarns: true);

    /// <summary>Makes this process use libtorch's own kernels instead of cuDNN's.</summary>
    public static void AvoidCudnn() => Set("_ZN2at7Context19setUserEnabledCuDNNEb", false);

    /// <summary>Makes this thread's products and convolutions on a kind of device compute in bfloat16, or ends that.</summary>
    public static void MixPrecision(DeviceType device, bool isOn)
    {
        // Cached casts of the parameters would be stale after a step.
        ((delegate* unmanaged<byte, void>)s_autocastCache)(0);
        ((delegate* unmanaged<sbyte, sbyte, void>)s_autocastType)((sbyte)device, (sbyte)torch.ScalarType.BFloat16);
        ((delegate* unmanaged<sbyte, byte, void>)s_autocast)((sbyte)device, Byte(isOn));
    }

    private static void SetAlgorithms(bool isDeterministic, bool onlyWarns)
    {
        if (Find("_ZN2at7Context26setDeterministicAlgorithmsEbb") is not 0 and var setter)
            ((delegate* unmanaged<nint, byte, byte, void>)setter)(Context(), Byte(isDeterministic), Byte(onlyWarns));
    }

    private static void Set(string name, bool value)
    {
        if (Find(name) is not 0 and var setter)
            ((delegate* unmanaged<nint, byte, void>)setter)(Context(), Byte(value));
    }

    private static nint Context() => ((delegate* unmanaged<nint>)Find("_ZN2at13globalContextEv"))();

    private static byte Byte(bool value) => value ? (byte)1 : (byte)0;

    private static nint Find(string name) =>
        NativeLibrary.TryLoad(LibtorchFolder.FileName("torch_cpu"), out nint library)
        && NativeLibrary.TryGetExport(library, name, out nint function)
            ? function
            : 0;
}
