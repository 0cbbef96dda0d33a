using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Torch;

/// <summary>The libraries of a PyTorch or a libtorch that another package manager installed, together with NVIDIA's.</summary>
/// <param name="Path">The folder that has the libraries.</param>
/// <param name="Version">Their version, such as 2.10.0; null where no file beside them tells it.</param>
internal sealed partial record LibtorchFolder(string Path, string? Version)
{
    /// <summary>The variable that names such a folder.</summary>
    public const string Variable = "GOSSIP_LIBTORCH";

    private static readonly TimeSpan s_pythonPatience = TimeSpan.FromSeconds(20);

    /// <summary>The files that tell the version: of PyTorch's packages, of libtorch's archives, and of conda's libtorch.</summary>
    private static readonly string[] s_versionFiles = ["version.py", "build-version", "include/torch/headeronly/version.h"];

    /// <summary>NVIDIA's libraries in PyTorch's wheels for Linux. Each needs only those before it.</summary>
    private static readonly string[] s_nvidia =
    [
        "cudart",
        "nvJitLink",
        "nvrtc-builtins",
        "nvrtc",
        "cublasLt",
        "cublas",
        "cudnn",
        "cupti",
        "cufft",
        "curand",
        "cusparse",
        "cusparseLt",
        "cusolver",
        "nccl",
        "nvshmem_host",
        "cufile",
    ];

    /// <summary>Where <c>gossip install torch --cuda</c> puts PyTorch.</summary>
    public static string Installation =>
        System.IO.Path.Combine(System.IO.Path.GetDirectoryName(LibtorchPackage.Folder)!, $"pytorch-{LibtorchPackage.Version}");

    /// <summary>The versions that TorchSharp works with, as a prefix: 2.10.</summary>
    public static string Series => LibtorchPackage.Version[..(LibtorchPackage.Version.LastIndexOf('.') + 1)];

    public bool Fits => Version?.StartsWith(Series, StringComparison.Ordinal) == true;

    public bool HasCuda => File.Exists(FileOf("torch_cuda"));

    /// <summary>The libraries to load. Each needs only those before it, and what the folder itself resolves.</summary>
    public IEnumerable<string> Files => ((string[])["c10", "torch_cpu", "torch_cuda", "torch"]).Select(FileOf).Where(File.Exists);

    /// <summary>
    /// The libraries to load first, as far as they load, as <c>import torch</c> does. cuDNN and others later ask for them by name alone,
    /// and would find none, or those of another CUDA. On Windows they lie in this folder; on Linux, in the wheels beside PyTorch's.
    /// </summary>
    public IEnumerable<string> Companions =>
        OperatingSystem.IsWindows()
            ? Directory.GetFiles(Path, "*.dll").Where(file => file != FileOf("torch_python"))
            : NvidiaWheels(System.IO.Path.Combine(Path, "..", "..", "nvidia"));

    /// <summary>The name of a library's file on this system.</summary>
    public static string FileName(string library) =>
        OperatingSystem.IsWindows() ? $"{library}.dll" : $"lib{library}.{(OperatingSystem.IsMacOS() ? "dylib" : "so")}";

    /// <summary>The libraries in a folder or in its lib; null where there are none.</summary>
    public static LibtorchFolder? At(string folder)
    {
        string[] candidates = [folder, System.IO.Path.Combine(folder, "lib")];
        if (Array.Find(candidates, each => File.Exists(System.IO.Path.Combine(each, FileName("torch_cpu")))) is not { } found)
            return null;
        found = System.IO.Path.GetFullPath(found);
        string? file = s_versionFiles.Select(name => System.IO.Path.Combine(found, "..", name)).FirstOrDefault(File.Exists);
        Match version = VersionNumber().Match(file is null ? "" : InputFile.Text(file, "a file with the version of libtorch", 1 << 16));
        return new(OfConda(found) ?? found, version.Success ? version.Value : null);
    }

    /// <summary>Conda's package torch has only links. Its libraries find theirs only from the environment's lib, which this returns.</summary>
    private static string? OfConda(string folder)
    {
        FileSystemInfo? target = File.ResolveLinkTarget(System.IO.Path.Combine(folder, FileName("torch_cpu")), returnFinalTarget: true);
        string? lib = System.IO.Path.GetDirectoryName(target?.FullName);
        return lib is not null && IsOfConda(lib) ? lib : null;
    }

    public static bool IsOfConda(string lib) => Directory.Exists(System.IO.Path.Combine(lib, "..", "conda-meta"));

    /// <summary>The folder that the variable names; null where it is not set.</summary>
    /// <exception cref="InputException">It has no libtorch, or another version.</exception>
    public static LibtorchFolder? Named()
    {
        if (Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } given)
            return null;
        LibtorchFolder folder = At(given)
            ?? throw InputException.At(Variable, $"'{given}' without {FileName("torch_cpu")}", "the folder torch of an installed PyTorch");
        string found = folder.Version is null ? "libraries without version.py or build-version above them" : $"libtorch {folder.Version}";
        return folder.Fits
            ? folder
            : throw InputException.At(
                Variable,
                $"{found} in {folder.Path}",
                $"version {Series}x; 'gossip install torch --cuda' installs it"
            );
    }

    /// <summary>The installation of <c>gossip install torch --cuda</c>, then the PyTorch of the user's Python, whatever their versions.</summary>
    public static IEnumerable<LibtorchFolder> Found()
    {
        if (At(System.IO.Path.Combine(Installation, "torch")) is { } installed)
            yield return installed;
        if (AskPython() is { Length: > 0 } package && At(package) is { } own)
            yield return own;
    }

    private IEnumerable<string> NvidiaWheels(string folder) =>
        HasCuda && Directory.Exists(folder)
            ? s_nvidia.SelectMany(name => Directory.GetFiles(folder, $"lib{name}.so.*", SearchOption.AllDirectories).Order().Take(1))
            : [];

    /// <summary>The folder of Python's package torch, which is located without being imported; empty where there is none.</summary>
    private static string AskPython()
    {
        // The first statement keeps modules of the working folder from being run.
        const string Question =
            "import sys; del sys.path[0]; import importlib.util as u; print(u.find_spec('torch').submodule_search_locations[0])";
        try
        {
            ProcessStartInfo start = new(ChildProcess.Python, ["-c", Question])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            using Process python = ChildProcess.StartDeaf(start);
            if (python.WaitForExit(s_pythonPatience))
                return python.StandardOutput.ReadToEnd().Trim();
            python.Kill();
            return "";
        }
        catch (Win32Exception)
        {
            return "";
        }
    }

    [GeneratedRegex(@"\d+\.\d+\.\d+")]
    private static partial Regex VersionNumber();

    private string FileOf(string library) => System.IO.Path.Combine(Path, FileName(library));
}
