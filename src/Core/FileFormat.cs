namespace Gossip.Core;

/// <summary>
/// The number of a file's format, which grows when earlier programs would misread the file. Files without one have the first. Later programs read them all.
/// </summary>
internal static class FileFormat
{
    /// <summary>Refuses a file that a later version of the program has written in a format of its own.</summary>
    /// <param name="path">The file.</param>
    /// <param name="found">Its number.</param>
    /// <param name="newest">The newest that is known here.</param>
    public static void Require(string path, int? found, int newest)
    {
        if (found > newest) throw InputException.At(path, $"format {found}", $"format {newest} or earlier; the file is from a later version of gossip, which reads it");
    }
}
