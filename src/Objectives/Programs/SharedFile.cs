using System.IO.MemoryMappedFiles;
using Gossip.Core;

namespace Gossip.Objectives.Programs;

/// <summary>Memory that another process of this user can map by its path. It is in /dev/shm where that has room, and else in the temporary folder.</summary>
internal sealed unsafe class SharedFile : IDisposable
{
    private const string Memory = "/dev/shm";

    private readonly MemoryMappedFile _file;
    private readonly MemoryMappedViewAccessor _view;

    /// <param name="bytes">Its size.</param>
    /// <param name="contents">What it is for, for the message where there is no room.</param>
    public SharedFile(long bytes, string contents)
    {
        string temporary = System.IO.Path.GetTempPath();
        FileStream file = (Directory.Exists(Memory) ? Create(Memory, bytes) : null)
            ?? Create(temporary, bytes)
            ?? throw InputException.At(temporary, $"no room for {contents}", $"{bytes} bytes");
        Path = file.Name;
        _file = MemoryMappedFile.CreateFromFile(
            file,
            null,
            bytes,
            MemoryMappedFileAccess.ReadWrite,
            HandleInheritability.None,
            leaveOpen: false
        );
        _view = _file.CreateViewAccessor();
        byte* pointer = null;
        _view.SafeMemoryMappedViewHandle.AcquirePointer(ref pointer);
        Bytes = pointer;
    }

    public string Path { get; }

    public byte* Bytes { get; }

    /// <summary>Removes the name, once the other process has mapped the file. A crash then leaves nothing behind.</summary>
    public void Hide()
    {
        if (!OperatingSystem.IsWindows())
            File.Delete(Path);
    }

    public void Dispose()
    {
        _view.SafeMemoryMappedViewHandle.ReleasePointer();
        _view.Dispose();
        _file.Dispose();
        try
        {
            File.Delete(Path);
        }
        catch (Exception error) when (OperatingSystem.IsWindows() && error is IOException or UnauthorizedAccessException)
        {
            // The other process still maps it. Our Python modules open it so that it goes when they let go.
        }
    }

    private static FileStream? Create(string folder, long bytes)
    {
        FileStreamOptions options = new()
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.ReadWrite,
            Share = FileShare.ReadWrite | FileShare.Delete,
            PreallocationSize = bytes,
        };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        try
        {
            return new(System.IO.Path.Combine(folder, $"gossip-{Guid.NewGuid():N}"), options);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
