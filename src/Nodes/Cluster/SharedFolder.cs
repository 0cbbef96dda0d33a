using Gossip.Core;

namespace Gossip.Nodes.Cluster;

/// <summary>
/// A folder that several machines use at once, with no more than a mounted bucket can do. A file is written once, from its start to its
/// end, and nothing is renamed or locked. Any call may fail or block, and a file may be listed late. A simulation derives from it.
/// </summary>
internal class SharedFolder(string path)
{
    public string Path => path;

    /// <summary>How many files this process has written here.</summary>
    public int Written { get; private set; }

    /// <summary>Whether an exception is a fault of a folder, which may pass.</summary>
    public static bool IsFault(Exception cause) => cause is IOException or UnauthorizedAccessException;

    /// <summary>The names of its files. It makes the folder where that is missing.</summary>
    public virtual string[] List() => [.. Directory.CreateDirectory(path).EnumerateFiles().Select(file => file.Name)];

    /// <summary>Opens a file for reading; null where there is none.</summary>
    public virtual Stream? Open(string name)
    {
        try
        {
            return DiskFile.OpenRead(PathOf(name));
        }
        catch (Exception cause) when (cause is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Writes a file that is not there yet. One that cannot be finished is deleted.</summary>
    public virtual void Create(string name, Action<Stream> write)
    {
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(PathOf(name))!);
        FileStream file = DiskFile.Open(PathOf(name), FileMode.CreateNew, FileAccess.Write);
        try
        {
            DiskWrite.To(file, write);
            Written++;
        }
        catch (Exception cause) when (IsFault(cause))
        {
            Delete(name);
            throw;
        }
    }

    public virtual void Delete(string name)
    {
        if (File.Exists(PathOf(name)))
            DiskFile.Delete(PathOf(name));
    }

    private string PathOf(string name) => System.IO.Path.Combine(path, name);
}
