using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Data.Formats;

/// <summary>Recognises the federated data sets of LEAF: JSON with the samples of each user. <see cref="JsonTables"/> reads them.</summary>
internal static partial class LeafFile
{
    /// <summary>The column that gets the users' names.</summary>
    public const string ClientColumn = "user";

    /// <summary>Whether a path is such a file, or a folder of them.</summary>
    public static bool IsAt(string path)
    {
        if (Directory.Exists(path))
            return SiteFiles.In(path) is [var first, ..] && IsAt(first);
        if (!File.Exists(path) || !Unpacking.NameOf(path).EndsWith(".json", StringComparison.OrdinalIgnoreCase))
            return false;
        using StreamReader reader = InputFile.Skim(path, "data");
        char[] start = new char[256];
        return Beginning().IsMatch(start.AsSpan(0, reader.ReadBlock(start)));
    }

    [GeneratedRegex("""^\s*\{\s*"(users|num_samples|hierarchies|user_data)"\s*:\s*[\[{]""")]
    private static partial Regex Beginning();
}
