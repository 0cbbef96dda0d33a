using System.ComponentModel;
using System.Diagnostics;
using Gossip.Core;
using Gossip.Torch;

namespace Gossip.Cli.Installing;

/// <summary>Brings libtorch for CUDA as PyTorch's own package, so that pip resolves NVIDIA's libraries. It is installed as a whole or not at all.</summary>
internal static class PyTorchInstaller
{
    private const string Place = "gossip install";

    /// <summary>PyPI has the build for CUDA only for Linux.</summary>
    private const string IndexForWindows = "https://download.pytorch.org/whl/cu128";

    /// <summary>Installs it unless a fitting one is there; returns the line to tell.</summary>
    public static string Install()
    {
        if (OperatingSystem.IsMacOS() || LibtorchPackage.Here is null)
            throw InputException.At(Place, "--cuda", "linux-x64 or win-x64; on a Mac, 'gossip install torch' brings the device mps");
        if (LibtorchFolder.Found().FirstOrDefault(folder => folder is { Fits: true, HasCuda: true }) is { } there)
            return $"libtorch {there.Version} for CUDA was installed already, in {there.Path}";

        string unfinished = $"{LibtorchFolder.Installation}.{Environment.ProcessId}.tmp";
        // pip hears Ctrl-C itself, and this process outlives it to clean up.
        using Signals signals = new();
        try
        {
            int code = Pip(unfinished);
            signals.Token.ThrowIfCancellationRequested();
            if (code != 0)
                throw new RunFailedException(
                    $"pip ended with code {code}; mend what it says above, or install PyTorch {LibtorchFolder.Series}x otherwise and set {LibtorchFolder.Variable}"
                );
            if (LibtorchFolder.At(Path.Combine(unfinished, "torch")) is not { Fits: true, HasCuda: true })
                throw new RunFailedException(
                    "pip brought a PyTorch without CUDA; set PIP_INDEX_URL to an index that has the build for CUDA"
                );
            Remove(LibtorchFolder.Installation);
            DiskFile.MoveFolder(unfinished, LibtorchFolder.Installation);
            return $"libtorch {LibtorchPackage.Version} for CUDA is installed in {LibtorchFolder.Installation}; check it with 'gossip doctor'";
        }
        finally
        {
            Remove(unfinished);
        }
    }

    private static int Pip(string folder)
    {
        string[] index =
            OperatingSystem.IsWindows() && Environment.GetEnvironmentVariable("PIP_INDEX_URL") is null
                ? ["--index-url", IndexForWindows]
                : [];
        string[] arguments =
        [
            "-m",
            "pip",
            "install",
            "--only-binary=:all:",
            // Nothing is imported, so any Python can fetch the libraries, also one for which PyTorch has no wheel.
            "--python-version=3.12",
            "--ignore-requires-python",
            "--target",
            folder,
            .. index,
            $"torch=={LibtorchPackage.Version}",
        ];
        // Python would prefer a pip.py of the working folder.
        string parent = Directory.CreateDirectory(Path.GetDirectoryName(folder)!).FullName;
        try
        {
            using Process pip = ChildProcess.Start(new ProcessStartInfo(ChildProcess.Python, arguments) { WorkingDirectory = parent });
            pip.WaitForExit();
            return pip.ExitCode;
        }
        catch (Win32Exception)
        {
            throw InputException.At(Place, $"--cuda without {ChildProcess.Python}", "Python 3 with pip, which fetches PyTorch");
        }
    }

    private static void Remove(string folder)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
    }
}
