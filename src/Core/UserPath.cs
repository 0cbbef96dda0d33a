namespace Gossip.Core;

/// <summary>Paths as people write them in experiment files: with ~ for the home folder, or with the backslashes of Windows.</summary>
internal static class UserPath
{
    /// <summary>Joins a folder and a path. A path that exists as it is written keeps its meaning.</summary>
    public static string Combine(string folder, string path)
    {
        string literal = Path.Combine(folder, path);
        if (!path.StartsWith('~') && !path.Contains('\\') || Path.Exists(literal))
            return literal;
        string slashed = path.Replace('\\', '/');
        if (slashed != "~" && !slashed.StartsWith("~/", StringComparison.Ordinal))
            return Path.Combine(folder, slashed);
        return Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify) + slashed[1..];
    }

    /// <summary>The end of a message about a missing file whose path has a drive of Windows or another user's ~; else empty.</summary>
    public static string Hint(string path)
    {
        string[] parts = path.Split('/', '\\');
        if (!OperatingSystem.IsWindows() && parts.FirstOrDefault(part => part is [_, ':']) is { } drive)
            return $"; the drive {drive} and its backslashes belong to Windows: give the path on this machine";
        return parts.SkipLast(1).Any(part => part.StartsWith('~'))
            ? "; ~ stands for your home folder only at the start of a path, as in ~/data"
            : "";
    }
}
