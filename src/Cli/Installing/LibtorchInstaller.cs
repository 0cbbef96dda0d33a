using System.IO.Compression;
using Gossip.Core;
using Gossip.Torch;

namespace Gossip.Cli.Installing;

/// <summary>Brings the libraries of libtorch to the folder of the user's data, as a whole or not at all.</summary>
internal static class LibtorchInstaller
{
    /// <summary>What it needs, in words.</summary>
    public static string Size => $"{Package.Megabytes} MB from your NuGet sources";

    private static LibtorchPackage Package => LibtorchPackage.Here ?? throw InputException.At("gossip install", "'torch'", "linux-x64, win-x64 or osx-arm64: libtorch has no build for this system");

    /// <summary>Installs them; false if they are there.</summary>
    public static bool Install(Action<string> told, CancellationToken stop)
    {
        LibtorchPackage package = Package;
        if (!Libtorch.HasBinding) throw InputException.At("gossip install", "'torch' for a program that cannot use it", SystemLibraries.Lacking?.Cure ?? Libtorch.WithNetworks);
        if (Directory.Exists(LibtorchPackage.Folder)) return false;
        string unfinished = $"{LibtorchPackage.Folder}.{Environment.ProcessId}.tmp", archive = Path.Combine(unfinished, "package");
        Create(unfinished);
        try
        {
            using (new Timer(_ => told($"{Length(archive) / 1_000_000} of {package.Megabytes} MB"), null, TimeSpan.Zero, TimeSpan.FromSeconds(0.5)))
                PackageSources.Fetch(package.Id, LibtorchPackage.Version, package.ContentHash, archive, stop);
            told("unpacking");
            using (ZipArchive zip = ZipFile.OpenRead(archive))
            {
                foreach (string file in package.Files) Unpack(zip, $"runtimes/{package.Platform}/native/{file}");
                Unpack(zip, "LICENSE-LIBTORCH.txt");
            }
            DiskFile.Delete(archive);
            stop.ThrowIfCancellationRequested();
            if (!Directory.Exists(LibtorchPackage.Folder)) DiskFile.MoveFolder(unfinished, LibtorchPackage.Folder);
            return true;
        }
        finally
        {
            if (Directory.Exists(unfinished)) Directory.Delete(unfinished, recursive: true);
        }

        void Unpack(ZipArchive zip, string entry)
        {
            using Stream from = zip.GetEntry(entry)!.Open();
            AtomicFile.WriteBytes(Path.Combine(unfinished, Path.GetFileName(entry)), from.CopyTo, stop);
        }
    }

    private static void Create(string folder)
    {
        try
        {
            Directory.CreateDirectory(folder);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw InputException.At("gossip install", $"'{Path.GetDirectoryName(folder)}', which cannot be written", "a writable data folder; on Linux, XDG_DATA_HOME names it");
        }
    }

    private static long Length(string path) => new FileInfo(path) is { Exists: true } file ? file.Length : 0;
}
