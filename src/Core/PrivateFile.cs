namespace Gossip.Core;

/// <summary>Writes invitations, keys and secrets: whole or not at all, never over another file, and for their owner alone.</summary>
internal static class PrivateFile
{
    /// <exception cref="InputException">The place cannot be written to.</exception>
    public static void Write(string path, byte[] content)
    {
        string unfinished = $"{path}.{Environment.ProcessId}.tmp";
        try
        {
            DiskWrite.To(OwnerOnly.CreateFile(unfinished), file => file.Write(content));
            DiskFile.Move(unfinished, path, overwrite: false);
        }
        catch (Exception error)
            when (error is DirectoryNotFoundException or PathTooLongException or UnauthorizedAccessException || Directory.Exists(path))
        {
            throw InputException.At(path, "a place that cannot be written to", "a file in a writable folder");
        }
        finally
        {
            if (File.Exists(unfinished))
                DiskFile.Delete(unfinished);
        }
    }
}
