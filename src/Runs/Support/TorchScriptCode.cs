using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Runs.Support;

/// <summary>Reads the source code in a TorchScript file, which is a zip archive. That needs no libtorch, and runs no code.</summary>
internal static partial class TorchScriptCode
{
    /// <summary>The code of large models has a few hundred kilobytes.</summary>
    private const int MostBytes = 1 << 24;

    /// <summary>
    /// Whether it has BatchNorm or dropout, and asks if it is in training mode. A traced or frozen module never asks.
    /// False for a file that is missing or broken, which is refused when the network is built.
    /// </summary>
    public static bool HasTrainingMode(string path)
    {
        try
        {
            using Stream file = InputFile.Open(path, "a TorchScript file");
            using ZipArchive archive = new(file);
            StringBuilder all = new();
            foreach (ZipArchiveEntry entry in archive.Entries.Where(entry => entry.Name.EndsWith(".py", StringComparison.Ordinal)))
            {
                byte[] code = new byte[Math.Clamp(entry.Length, 0, MostBytes - all.Length)];
                using Stream source = entry.Open();
                source.ReadExactly(code);
                all.Append(Encoding.Latin1.GetString(code));
            }
            string text = all.ToString();
            return text.Contains("self.training", StringComparison.Ordinal) && LayerWithModes().IsMatch(text);
        }
        catch (Exception error) when (error is InputException or InvalidDataException or IOException)
        {
            return false;
        }
    }

    /// <summary>A recurrent layer has its dropout as a constant.</summary>
    [GeneratedRegex(@"batch_norm|(torch|functional)\.\w{0,20}dropout|dropout : Final\[float\] = 0\.\d")]
    private static partial Regex LayerWithModes();
}
