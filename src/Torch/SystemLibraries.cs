using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

namespace Gossip.Torch;

/// <summary>The libraries that libtorch and TorchSharp expect from the system, and the cure where one is missing or too old.</summary>
internal static partial class SystemLibraries
{
    private static readonly string[] s_visualCpp = ["vcruntime140.dll", "vcruntime140_1.dll", "msvcp140.dll"];
    private static readonly Version s_oldestGlibc = new(2, 34);

    /// <summary>What is known to be lacking before libtorch is fetched or loaded; null for nothing.</summary>
    public static Lack? Lacking { get; } = OperatingSystem.IsWindows() ? OfVisualCpp() : OfGlibc(GlibcVersion());

    /// <summary>The lack of a system with this glibc; null if it is new enough, or unknown.</summary>
    public static Lack? OfGlibc(Version? version) =>
        version is not null && version < s_oldestGlibc
            ? new(
                $"this system's glibc {version} is too old",
                $"glibc {s_oldestGlibc} or later, as in Red Hat 9 or a container; or train in Python, with 'loss: process' or gossip.join"
            )
            : null;

    /// <summary>The lack that the loader's words show; null if they are not about the C++ library.</summary>
    public static Lack? OfCppLibrary(string failure) =>
        CppVersion().Match(failure) is { Success: true } lacking
            ? new(
                $"this system's C++ library is too old, and lacks {lacking.Groups[1].Value}",
                "a newer libstdc++: run 'conda create -p ~/cxx -c conda-forge libstdcxx' and 'export LD_LIBRARY_PATH=~/cxx/lib'"
            )
            : null;

    /// <summary>Windows' loader would not say which library it misses.</summary>
    private static Lack? OfVisualCpp() =>
        Array.Find(s_visualCpp, name => !NativeLibrary.TryLoad(name, out _)) is { } missing
            ? new($"{missing} is missing", "Microsoft's Visual C++ runtime: install https://aka.ms/vs/17/release/vc_redist.x64.exe")
            : null;

    private static unsafe Version? GlibcVersion() =>
        NativeLibrary.TryLoad("libc.so.6", out nint library)
        && NativeLibrary.TryGetExport(library, "gnu_get_libc_version", out nint function)
        && Version.TryParse(Marshal.PtrToStringUTF8(((delegate* unmanaged<nint>)function)()), out Version? version)
            ? version
            : null;

    [GeneratedRegex(@"version `((?:GLIBCXX|CXXABI)_[\d.]+)' not found")]
    private static partial Regex CppVersion();

    internal sealed record Lack(string Fault, string Cure);
}
