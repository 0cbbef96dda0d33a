using System.Diagnostics;
using System.Runtime.InteropServices;
using Gossip.Core;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>The native libraries under TorchSharp: loaded at first use, or refused in one line.</summary>
internal static class Libtorch
{
    private static readonly Lazy<string?> Loading = new(Load);
    private static readonly Lazy<LibtorchFolder?> Choosing = new(Choose);
    private static readonly Lazy<nint> Optimize = new(FindOptimize);

    /// <summary>Whether only libtorch itself is missing, which can be fetched: the program was published without it.</summary>
    public static bool IsToBeFetched => HasBinding && SystemLibraries.Lacking is null && !HasOwn && Outside is null;

    /// <summary>Why they cannot be loaded; null where they are.</summary>
    public static string? Failure => Loading.Value;

    /// <summary>Whether a GPU has been asked for. It decides which libtorch is taken, until one is loaded.</summary>
    internal static bool WantsGpu { get; set; }

    /// <summary>Whether a program that has loaded libtorch itself keeps its number of threads. Only runs in real time allow that, whose bits vary anyway.</summary>
    internal static bool KeepsThreadsOfHost { get; set; }

    /// <summary>The installation of another package manager that is taken; null where the program's own libraries are.</summary>
    internal static LibtorchFolder? Outside => Choosing.Value;

    /// <summary>The programs that have what <see cref="HasBinding"/> asks for.</summary>
    internal const string WithNetworks = "a Gossip with networks: on Linux the wheel for manylinux_2_34, the archive, or a build without -p:TorchBackend=none";

    /// <summary>Whether the program has the small library between TorchSharp and libtorch.</summary>
    internal static bool HasBinding => LibtorchPackage.Here is { } package && IsOwn(package.Binding);

    /// <summary>Whether TorchSharp leaves the program's own libtorch alone where another is loaded. Libtorch.targets explains torch_cpu.so.</summary>
    internal static bool IsReplaceable => !IsOwn(LibtorchFolder.FileName("torch_cpu")) || IsOwn("torch_cpu.so");

    /// <summary>Whether the libraries were built for CUDA.</summary>
    internal static bool HasCuda => Outside?.HasCuda ?? IsOwn(LibtorchFolder.FileName("torch_cuda"));

    /// <summary>Loads them. Throws <see cref="InputException"/> where that is not possible, in the name of <paramref name="place"/>.</summary>
    public static void Require(string place) => Require(place, "torch");

    /// <summary>The same for another word that needs them.</summary>
    internal static void Require(string place, string word)
    {
        if (IsToBeFetched && word != "torch" && !OperatingSystem.IsMacOS())
            throw new InputException($"{place}: '{word}' needs libtorch for CUDA, which is not installed; run 'gossip install torch --cuda', and then 'gossip doctor'");
        if (IsToBeFetched)
            throw new InputException($"{place}: '{word}' needs libtorch, which is not installed; run 'gossip install torch' ({LibtorchPackage.Here!.Megabytes} MB)") { Installable = "torch" };
        if (Failure is not { } failure) return;
        (string fault, string cure) = SystemLibraries.Lacking
            ?? (Outside is { } folder && LibtorchFolder.IsOfConda(folder.Path) ? new(failure, $"the libraries of its conda environment: run 'export LD_LIBRARY_PATH={folder.Path}'") : SystemLibraries.OfCppLibrary(failure))
            ?? new(failure, Cure());
        throw InputException.At(place, $"'{word}', but libtorch does not load here: {fault}", $"{cure}; 'gossip doctor' checks it");
    }

    private static bool IsFetched => LibtorchPackage.Here is { } package && File.Exists(Path.Combine(LibtorchPackage.Folder, package.Files[^1]));

    private static bool HasOwn => IsOwn(LibtorchFolder.FileName("torch")) || IsFetched;

    private static bool IsOwn(string file) => OwnPath(file) is not null;

    /// <summary>A library that came with the program, beside it or where the packages that it refers to have theirs; null where none did.</summary>
    private static string? OwnPath(string file) =>
        ((AppContext.GetData("NATIVE_DLL_SEARCH_DIRECTORIES") as string)?.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries) ?? []).Append(AppContext.BaseDirectory).Select(folder => Path.Combine(folder, file)).FirstOrDefault(File.Exists);

    /// <summary>The named folder; else one that has what the program's own libraries lack. Two copies of libtorch in one process would end it.</summary>
    private static LibtorchFolder? Choose()
    {
        if (IsLoaded()) return null;
        if (LibtorchFolder.Named() is { } named)
            return IsReplaceable ? named : throw InputException.At(LibtorchFolder.Variable, "a folder, while this program has its own libtorch", "one of the two: unset the variable, or use a program without libtorch's package");
        return !IsReplaceable || HasOwn && !WantsGpu ? null : LibtorchFolder.Found().FirstOrDefault(folder => folder.Fits && (folder.HasCuda || !HasOwn));
    }

    private static bool IsLoaded()
    {
        using Process self = Process.GetCurrentProcess();
        return self.Modules.Cast<ProcessModule>().Any(module => module.ModuleName == LibtorchFolder.FileName("torch_cpu"));
    }

    private static string? Load()
    {
        if (SystemLibraries.Lacking is { } lack) return lack.Fault;
        bool keepsThreads = KeepsThreadsOfHost && IsLoaded();
        try
        {
            foreach (string file in Outside?.Companions ?? []) NativeLibrary.TryLoad(file, out _);
            // those that are loaded are not searched for again
            foreach (string file in Outside?.Files ?? FilesByPath()) LoadFile(file);
            // first by itself: TorchSharp would search packages and copy half a gigabyte before it gave up
            if (OperatingSystem.IsLinux())
            {
                LoadFile(OwnPath("libLibTorchSharp.so") ?? "libLibTorchSharp.so");
                SilenceWarnings();
                EndWithoutIt();
                // Exit handlers run in reverse order, and libtorch registers more of them as it is used. So ours is registered again at the end.
                AppDomain.CurrentDomain.ProcessExit += (_, _) => EndWithoutIt();
            }
            torch.InitializeDeviceType(DeviceType.CPU);
            if (!keepsThreads) torch.set_num_threads(1);
            return null;
        }
        catch (Exception cause) when (cause is DllNotFoundException or BadImageFormatException or TypeInitializationException or NotSupportedException or EntryPointNotFoundException)
        {
            return LoadersWords(cause.GetBaseException());
        }
    }

    /// <summary>Only the overload that searches reports the loader's reason for a failure, so it repeats a failed attempt.</summary>
    private static void LoadFile(string path)
    {
        if (!NativeLibrary.TryLoad(path, out _)) NativeLibrary.Load(path, typeof(Libtorch).Assembly, searchPath: null);
    }

    /// <summary>The program's libraries that no search would find: fetched ones, and the Mac's OpenMP, which libtorch expects from Homebrew.</summary>
    private static IEnumerable<string> FilesByPath() =>
        IsFetched && !IsOwn(LibtorchFolder.FileName("torch")) ? LibtorchPackage.Here!.Files.Select(file => Path.Combine(LibtorchPackage.Folder, file))
        : OwnPath("libomp.dylib") is { } openMp ? [openMp] : [];

    /// <summary>Libtorch warns on standard error, at every convolution, of processor features that it looked for and did not find.</summary>
    private static void SilenceWarnings()
    {
        const int Errors = 2;
        if (NativeLibrary.TryLoad("libc10.so", out nint library) && NativeLibrary.TryGetExport(library, "FLAGS_caffe2_log_level", out nint level))
            Marshal.WriteInt32(level, Errors);
    }

    /// <summary>
    /// Ends the process before libtorch takes itself apart, which it does last of all: a thread that was left in the middle of its work, as
    /// after Ctrl-C, would fall over the pieces.
    /// </summary>
    private static unsafe void EndWithoutIt()
    {
        if (NativeLibrary.TryLoad("libc.so.6", out nint library) && NativeLibrary.TryGetExport(library, "on_exit", out nint register) && NativeLibrary.TryGetExport(library, "_exit", out nint end))
            _ = ((delegate* unmanaged<nint, nint, int>)register)(end, 0);
    }

    /// <summary>
    /// Makes products of matrices on this thread stay on it: a node computes on the one thread that it has, and its bits do not depend
    /// on the number of processors. The number is one for each thread, which takes it over only when it asks.
    /// </summary>
    internal static void StayOnThisThread() => _ = torch.get_num_threads();

    /// <summary>
    /// Makes this thread run TorchScript as it is written. Otherwise libtorch watches the first runs of a module and then rearranges
    /// its sums, so that bits would depend on how often a thread's module has run. Where this is not possible it does nothing.
    /// </summary>
    internal static unsafe void RunScriptsAsWritten()
    {
        if (Optimize.Value != 0) ((delegate* unmanaged<byte, void>)Optimize.Value)(0);
    }

    private static nint FindOptimize() =>
        NativeLibrary.TryLoad("libtorch_cpu.so", out nint library) && NativeLibrary.TryGetExport(library, "_ZN5torch3jit24setGraphExecutorOptimizeEb", out nint function) ? function : 0;

    private static string LoadersWords(Exception cause)
    {
        if (OperatingSystem.IsLinux() && !IsOwn("libLibTorchSharp.so"))
            return RuntimeInformation.OSArchitecture == Architecture.X64 ? "it is missing from the program's folder" : $"no build exists for {RuntimeInformation.RuntimeIdentifier}";
        string[] lines = [.. cause.Message.Split('\n').Select(line => line.Trim()).Where(line => line.Length > 0)];
        // the loader's own words come after a general sentence
        return (cause is DllNotFoundException ? lines[^1] : lines[0]).TrimEnd('.');
    }

    private static string Cure() =>
        Outside is { } folder ? $"a complete PyTorch in {folder.Path}, or the folder of the library that it lacks in LD_LIBRARY_PATH"
        : HasCuda ? "NVIDIA's libraries in LD_LIBRARY_PATH, or a build without -p:TorchBackend=cuda and 'gossip install torch --cuda'"
        : RuntimeInformation.OSArchitecture == Architecture.X64 ? WithNetworks
        : "linux-x64, win-x64 or osx-arm64";
}
