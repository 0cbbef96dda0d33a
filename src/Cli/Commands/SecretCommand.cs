using System.CommandLine;
using System.Text;
using Gossip.Core;
using Gossip.Wire;
using Microsoft.Win32.SafeHandles;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip secret</c>.</summary>
internal static class SecretCommand
{
    private static readonly Option<string?> s_out = new("--out")
    {
        Description = "Write it to a new file that only you can read. Default: standard output.",
        HelpName = "FILE",
    };

    public static Command Create()
    {
        Command command = new("secret", "Generate a secret that the processes of a cluster share.") { s_out };
        command.SetAction(parsed => Write(SecretKey.Make(), parsed.GetValue(s_out)));
        return command;
    }

    private static void Write(string secret, string? path)
    {
        if (path is null)
        {
            CloseRedirectedFileToOthers();
            Console.Out.WriteLine(secret);
            return;
        }
        if (path == "" || Path.Exists(path))
            throw InputException.At(s_out.Name, path == "" ? "nothing" : $"'{path}', which exists", "the name of a new file");
        PrivateFile.Write(path, Encoding.UTF8.GetBytes($"{secret}\n"));
    }

    /// <summary>A shell makes the file of <c>gossip secret &gt; FILE</c> readable by all.</summary>
    private static void CloseRedirectedFileToOthers()
    {
        using SafeFileHandle output = Console.OpenStandardOutputHandle();
        if (OperatingSystem.IsWindows() || output.Type != FileHandleType.RegularFile)
            return;
        try
        {
            File.SetUnixFileMode(output, OwnerOnly.ReadWrite);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The file is another user's, or on a mount without modes.
        }
    }
}
