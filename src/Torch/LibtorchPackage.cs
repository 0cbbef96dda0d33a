using System.Runtime.InteropServices;

namespace Gossip.Torch;

/// <summary>
/// The package with libtorch for one platform. A program that was published without these large libraries fetches it once, to the folder of the
/// user's data.
/// </summary>
/// <param name="Platform">Such as linux-x64.</param>
/// <param name="ContentHash">SHA-512 of what is in the package, as NuGet's lock files have it.</param>
/// <param name="Megabytes">Its size.</param>
/// <param name="Files">The libraries that are needed; each needs those before it only.</param>
internal sealed record LibtorchPackage(string Platform, string ContentHash, int Megabytes, IReadOnlyList<string> Files)
{
    /// <summary>The version that TorchSharp was made for.</summary>
    public const string Version = "2.10.0";

    private static readonly LibtorchPackage[] All =
    [
        new("linux-x64", "YGd/F5T77Urmui3LeXOgXP8xqY+RpSZFcMBwV+tBDYMMtxppKyi8O4ajnWSNSmlSctr6KGvSmfGRhmxRGYfbuA==", 128, ["libc10.so", "libgomp-98b21ff3.so.1", "libtorch_cpu.so", "libtorch.so"]),
        new("win-x64", "Gr1gCbueixwQIEnWiMXyAs4/uAFBar03K+AxZm9BY3t17MFaX9rEIe9Vxz+Cguo9G6dXXOeGAO3W1OEhax74Mw==", 80, ["c10.dll", "libiomp5md.dll", "uv.dll", "torch_cpu.dll", "torch.dll"]),
        new("osx-arm64", "i8aTC3F+7JI65Jdr4MfgdVdZpFU/FCn2G1b/yc4Z8FauDgpc2cji3mwDfQy+3KdD+rpDBgCiAdqs8o0v7mDNXw==", 57, ["libc10.dylib", "libomp.dylib", "libtorch_cpu.dylib", "libtorch.dylib"]),
    ];

    /// <summary>That of this machine; null where there is none.</summary>
    public static LibtorchPackage? Here { get; } = All.FirstOrDefault(package => package.Platform == Name());

    /// <summary>Its name in NuGet.</summary>
    public string Id => $"libtorch-cpu-{Platform}";

    /// <summary>The small library between TorchSharp and these, which comes with every program.</summary>
    internal string Binding => Files[^1].Replace("torch", "LibTorchSharp", StringComparison.Ordinal);

    /// <summary>Where its libraries are once they have been fetched.</summary>
    public static string Folder =>
        Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify), "gossip", $"libtorch-{Version}");

    private static string Name() =>
        $"{(OperatingSystem.IsWindows() ? "win" : OperatingSystem.IsMacOS() ? "osx" : "linux")}-{(RuntimeInformation.ProcessArchitecture == Architecture.X64 ? "x64" : "arm64")}";
}
