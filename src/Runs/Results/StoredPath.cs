namespace Gossip.Runs.Results;

/// <summary>Output files are passed on to others, so they name no absolute path.</summary>
internal static class StoredPath
{
    /// <summary>An output folder as its own files name it: relative to the current folder where it lies below that, and else ".".</summary>
    public static string OfOutput(string folder)
    {
        string relative = Path.GetRelativePath(Environment.CurrentDirectory, folder).Replace('\\', '/');
        return Path.IsPathRooted(relative) || relative.Split('/')[0] == ".." ? "." : relative;
    }
}
