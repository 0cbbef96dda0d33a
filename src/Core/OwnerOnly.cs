using System.Runtime.Versioning;
using System.Security.AccessControl;
using System.Security.Principal;

namespace Gossip.Core;

/// <summary>Files and folders that only their owner can read: by their mode on Unix, and by their access control list on Windows.</summary>
internal static class OwnerOnly
{
    public const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Opens a new file for writing. It is private from its first moment.</summary>
    public static FileStream CreateFile(string path)
    {
        if (!OperatingSystem.IsWindows())
            return new(
                path,
                new FileStreamOptions
                {
                    Mode = FileMode.CreateNew,
                    Access = FileAccess.Write,
                    UnixCreateMode = ReadWrite,
                }
            );
        FileSecurity access = ForOwner(new FileSecurity(), InheritanceFlags.None);
        return new FileInfo(path).Create(FileMode.CreateNew, FileSystemRights.Write, FileShare.None, 4096, FileOptions.None, access);
    }

    /// <summary>Makes a folder where it is missing, and closes it to others.</summary>
    public static void CreateFolder(string path)
    {
        DirectoryInfo folder = Directory.CreateDirectory(path);
        if (OperatingSystem.IsWindows())
            folder.SetAccessControl(ForOwner(new DirectorySecurity(), InheritanceFlags.ContainerInherit | InheritanceFlags.ObjectInherit));
        else
            folder.UnixFileMode = ReadWrite | UnixFileMode.UserExecute;
    }

    [SupportedOSPlatform("windows")]
    private static T ForOwner<T>(T access, InheritanceFlags inside)
        where T : FileSystemSecurity
    {
        using WindowsIdentity owner = WindowsIdentity.GetCurrent();
        access.SetAccessRuleProtection(isProtected: true, preserveInheritance: false);
        access.AddAccessRule(new(owner.User!, FileSystemRights.FullControl, inside, PropagationFlags.None, AccessControlType.Allow));
        return access;
    }
}
