using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

namespace Gossip.Torch;

/// <summary>The libraries that libtorch and TorchSharp expect from the system, and the cure where one is missing or too old.</summary>
internal static partial class SystemLibraries
{
    private static readonly string[] s_visualCpp = ["vcruntime140.dll", "vcruntime140_1.dll", "msvcp140.dll"];

    /// <summary>The part of the Visual C++ runtime that is missing; null where none is. Windows' loader would not name it.</summary>
    public static string? MissingOnWindows() =>
        OperatingSystem.IsWindows() && Array.Find(s_visualCpp, name => !NativeLibrary.TryLoad(name, out _)) is { } missing
            ? $"{missing} is missing"
            : null;

    /// <summary>The fault and the cure behind a failure to load; null where the system's libraries are not its cause.</summary>
    public static (string Fault, string Cure)? Explain(string failure)
    {
        if (Array.Exists(s_visualCpp, name => failure.StartsWith(name, StringComparison.Ordinal)))
            return (failure, "Microsoft's Visual C++ runtime: install https://aka.ms/vs/17/release/vc_redist.x64.exe");
        Match lacking = SymbolVersion().Match(failure);
        if (!lacking.Success)
            return null;
        string version = lacking.Groups[1].Value;
        return version.StartsWith("GLIBC_", StringComparison.Ordinal)
            ? (
                $"this system's glibc is too old, and lacks {version}",
                "glibc 2.34 or later, as in Red Hat 9 or a container; or train in Python, with 'loss: process' or gossip.join"
            )
            : (
                $"this system's C++ library is too old, and lacks {version}",
                "a newer libstdc++: run 'conda create -p ~/cxx -c conda-forge libstdcxx' and 'export LD_LIBRARY_PATH=~/cxx/lib'"
            );
    }

    [GeneratedRegex(@"version `((?:GLIBC|GLIBCXX|CXXABI)_[\d.]+)' not found")]
    private static partial Regex SymbolVersion();
}
