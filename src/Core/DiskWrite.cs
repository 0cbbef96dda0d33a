using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Gossip.Core;

/// <summary>
/// Finishes the files that Gossip writes. Network mounts report a failed write only at <c>fsync</c> or <c>close</c>, and on Unix .NET drops
/// the errors of both, so they are called here.
/// </summary>
internal static class DiskWrite
{
    /// <summary>EINTR, EINVAL and ENOSPC.</summary>
    private const int Interrupted = 4,
        Invalid = 22,
        NoSpace = 28;

    /// <summary>ENOTSUP.</summary>
    private static int NotSupported => OperatingSystem.IsLinux() ? 95 : 45;

    /// <summary>EDQUOT.</summary>
    private static int OverQuota => OperatingSystem.IsLinux() ? 122 : 69;

    /// <summary>Writes to an open file, and finishes it.</summary>
    public static void To(FileStream file, Action<FileStream> write)
    {
        using (file)
        {
            write(file);
            Finish(file);
        }
    }

    /// <summary>Has the system write a file to its disk, and closes it.</summary>
    /// <exception cref="IOException">The file has not arrived.</exception>
    public static void Finish(FileStream file)
    {
        using (file)
        {
            file.Flush(flushToDisk: OperatingSystem.IsWindows());
            if (OperatingSystem.IsWindows())
                return;
            SafeFileHandle handle = file.SafeFileHandle;
            int descriptor = (int)handle.DangerousGetHandle();
            int error = ErrorOf(Synchronize(descriptor));
            while (error == Interrupted)
                error = ErrorOf(Synchronize(descriptor));
            Require(error, file.Name);
            // The descriptor is free after close, whatever that answers.
            handle.SetHandleAsInvalid();
            Require(ErrorOf(Close(descriptor)), file.Name);
        }
    }

    /// <summary>The same for a file that another stream or another program has written, and may still have open.</summary>
    public static void Finish(string path)
    {
        try
        {
            // Windows flushes only files that are open for writing.
            Finish(DiskFile.Open(path, FileMode.Open, OperatingSystem.IsWindows() ? FileAccess.Write : FileAccess.Read));
        }
        catch (Exception cause) when (OperatingSystem.IsWindows() && (DiskFile.IsHeld(cause) || cause is UnauthorizedAccessException))
        {
            // Another program holds it.
        }
    }

    /// <summary>Says what is full, where that is the cause of an error; otherwise null.</summary>
    public static string? WhatIsFull(IOException error) =>
        error.HResult == NoSpace ? "the disk is full"
        : error.HResult == OverQuota ? "your quota on the disk is used up"
        : null;

    private static int ErrorOf(int result) => result == 0 ? 0 : Marshal.GetLastPInvokeError();

    /// <summary>Pipes and some mounts have nothing to synchronize. The exception looks like those of .NET.</summary>
    private static void Require(int error, string path)
    {
        if (error is not (0 or Interrupted or Invalid) && error != NotSupported)
            throw new IOException($"{Marshal.GetPInvokeErrorMessage(error)} : '{path}'", error);
    }

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true), DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Synchronize(int descriptor);

    [DllImport("libc", EntryPoint = "close", SetLastError = true), DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Close(int descriptor);
}
