using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;

namespace Gossip.Core;

/// <summary>
/// Starts programs that hear the keys of a terminal, Ctrl-C and Ctrl-\. A shell makes what it starts in the background ignore both, and
/// children would inherit that.
/// </summary>
internal static unsafe class ChildProcess
{
    private const nint Default = 0, Ignored = 1;

    /// <summary>struct sigaction begins with the handler and is shorter than this on every platform.</summary>
    private const int ActionSize = 64;

    private static readonly int[] Keys = [2, 3]; // SIGINT and SIGQUIT, everywhere
    private static readonly Lock Gate = new();

    /// <summary>The name of the user's Python. Virtual environments and most installations on Windows have no python3.</summary>
    internal static string Python => OperatingSystem.IsWindows() ? "python" : "python3";

    /// <summary>Starts a program.</summary>
    public static Process Start(ProcessStartInfo start)
    {
        MakePortable(start);
        if (OperatingSystem.IsWindows()) return Process.Start(start)!;
        lock (Gate)
        {
            int[] deaf = [.. Keys.Where(IsIgnored)];
            foreach (int key in deaf) _ = Handle(key, Default);
            try
            {
                return Process.Start(start)!;
            }
            finally
            {
                foreach (int key in deaf) _ = Handle(key, Ignored);
            }
        }
    }

    /// <summary>Starts a program that hears neither, since it serves this one, which may need it to save what there is.</summary>
    public static Process StartDeaf(ProcessStartInfo start)
    {
        MakePortable(start);
        if (OperatingSystem.IsWindows())
        {
            start.CreateNewProcessGroup = true; // Windows keeps Ctrl-C from a new group
            return Process.Start(start)!;
        }
        lock (Gate)
        {
            nint* before = stackalloc nint[Keys.Length * ActionSize];
            for (int k = 0; k < Keys.Length; k++)
            {
                _ = Action(Keys[k], null, before + k * ActionSize);
                _ = Handle(Keys[k], Ignored);
            }
            try
            {
                return Process.Start(start)!;
            }
            finally
            {
                for (int k = 0; k < Keys.Length; k++) _ = Action(Keys[k], before + k * ActionSize, null);
            }
        }
    }

    /// <summary>Lets python3 mean the user's Python, and has text cross the pipes as UTF-8, whatever the system's code page is.</summary>
    internal static void MakePortable(ProcessStartInfo start)
    {
        if (start.FileName == "python3") start.FileName = Python;
        UTF8Encoding utf8 = new(encoderShouldEmitUTF8Identifier: false);
        if (start.RedirectStandardInput) start.StandardInputEncoding ??= utf8;
        if (start.RedirectStandardError) start.StandardErrorEncoding ??= utf8;
        if (!start.RedirectStandardOutput) return;
        start.StandardOutputEncoding ??= utf8;
        start.Environment.TryAdd("PYTHONIOENCODING", "utf-8");
    }

    private static bool IsIgnored(int signal)
    {
        nint* action = stackalloc nint[ActionSize];
        return Action(signal, null, action) == 0 && *action == Ignored;
    }

    [DllImport("libc", EntryPoint = "sigaction"), DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Action(int signal, void* action, void* before);

    [DllImport("libc", EntryPoint = "signal"), DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern nint Handle(int signal, nint handler);
}
