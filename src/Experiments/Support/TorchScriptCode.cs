using System.IO.Compression;
using Gossip.Core;

namespace Gossip.Experiments.Support;

/// <summary>Reads the source code in a TorchScript file, which is a zip archive. That needs no libtorch, and runs no code.</summary>
internal static class TorchScriptCode
{
    /// <summary>The code of large models has a few hundred kilobytes.</summary>
    private const int MostBytes = 1 << 24;

    /// <summary>
    /// Whether some layer asks if it is in training mode, as BatchNorm and dropout do. A traced or frozen module never asks.
    /// False for a file that is missing or broken, which is refused when the network is built.
    /// </summary>
    public static bool HasTrainingMode(string path)
    {
        try
        {
            using Stream file = InputFile.Open(path, "a TorchScript file");
            using ZipArchive archive = new(file);
            long room = MostBytes;
            foreach (ZipArchiveEntry entry in archive.Entries.Where(entry => entry.Name.EndsWith(".py", StringComparison.Ordinal)))
            {
                byte[] code = new byte[Math.Clamp(entry.Length, 0, room)];
                room -= code.Length;
                using Stream source = entry.Open();
                source.ReadExactly(code);
                if (code.AsSpan().IndexOf("self.training"u8) >= 0)
                    return true;
            }
            return false;
        }
        catch (Exception error) when (error is InputException or InvalidDataException or IOException)
        {
            return false;
        }
    }
}
