using System.Diagnostics;
using System.Runtime.InteropServices;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary>An empty folder in which real <c>gossip</c> processes run.</summary>
public sealed class Shell : IDisposable
{
    private static readonly string Program = Path.Combine(AppContext.BaseDirectory, "gossip.dll");

    /// <summary>Where plans are kept for later, beside the folder.</summary>
    public string Cache => Folder + ".cache";

    public string Folder { get; } = Directory.CreateTempSubdirectory("gossip-").FullName;

    public string this[string file] => Path.Combine(Folder, file);

    /// <summary>Writes a file and returns its name.</summary>
    public string Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[file])!);
        Paper.Write(this[file], text);
        return file;
    }

    /// <summary>Copies all that a folder holds into this one.</summary>
    public void CopyAll(string source)
    {
        foreach (string file in Directory.GetFiles(source, "*", SearchOption.AllDirectories))
        {
            string copy = this[Path.GetRelativePath(source, file)];
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    public string Read(string file) => File.ReadAllText(this[file]);

    public Process Start(params string[] arguments) => StartAs("dotnet", [Program, .. arguments]);

    /// <summary>The same from a line of a shell, in which <c>"$@"</c> is the command.</summary>
    public Process StartIn(string line, params string[] arguments) => StartAs("sh", ["-c", line, "sh", "dotnet", Program, .. arguments]);

    /// <summary>Starts another program in this folder.</summary>
    public Process StartAs(string program, IEnumerable<string> arguments)
    {
        ProcessStartInfo start = new(program, arguments)
        {
            WorkingDirectory = Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["GOSSIP_CACHE"] = Cache },
        };
        return ChildProcess.Start(start);
    }

    public Finished Gossip(params string[] arguments)
    {
        using Process process = Start(arguments);
        return Wait(process);
    }

    /// <summary>Starts a run without an end, and sends it a signal when it has come so far. An ignored signal is a timeout.</summary>
    public Finished Interrupt(int signal, Func<bool> holds, params string[] arguments)
    {
        using Process process = Start(arguments);
        try
        {
            Until(() => holds() || process.HasExited, "the run does not begin");
            Signal(process, signal);
            return Wait(process);
        }
        finally
        {
            process.Kill(entireProcessTree: true);
        }
    }

    /// <summary>Continues an interrupted run for some units, and holds its files against those of a run that was never stopped.</summary>
    public void ShouldGoOnToTheSameBits(string folder, double units, params string[] changes)
    {
        Midway.Resume(this[folder], units, changes);
        Finished replay = Inside("replay", folder);
        replay.Code.ShouldBe(0, replay.Out + replay.Error);
    }

    /// <summary>Whether a file that a run writes has so many lines.</summary>
    public bool HasLines(string file, int count)
    {
        if (!File.Exists(this[file])) return false;
        using StreamReader reader = new(new FileStream(this[file], FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return reader.ReadToEnd().Count(c => c == '\n') >= count;
    }

    /// <summary><c>gossip</c> without a process of its own.</summary>
    public Finished Inside(params string[] arguments) => InProcess.Gossip(Folder, new Dictionary<string, string> { ["GOSSIP_CACHE"] = Cache }, arguments);

    /// <summary>What another program prints, or null where it is missing or fails.</summary>
    public string? Other(string program, params string[] arguments)
    {
        try
        {
            using Process process = Process.Start(new ProcessStartInfo(program, arguments) { WorkingDirectory = Folder, RedirectStandardOutput = true, RedirectStandardError = true })!;
            Finished finished = Wait(process);
            return finished.Code == 0 ? finished.Out.Trim() : null;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return null;
        }
    }

    /// <summary>Does what is a mistake: one line that has <paramref name="expected"/> in it, where … stands for anything, exit code 2, and nothing written.</summary>
    public void ShouldRefuse(string expected, Func<string[], Finished> gossip, params string[] arguments)
    {
        string[] before = Everything();
        Finished finished = gossip(arguments);
        foreach (string part in expected.Split('…')) finished.Error.ShouldContain(part);
        finished.Messages.ShouldStartWith("error: ");
        finished.Messages.Count(c => c == '\n').ShouldBe(1);
        finished.Out.ShouldBeEmpty();
        finished.Code.ShouldBe(2);
        Everything().ShouldBe(before);
    }

    private string[] Everything() => [.. Directory.EnumerateFileSystemEntries(Folder, "*", SearchOption.AllDirectories).Order()];

    public static Finished Wait(Process process)
    {
        Task<string> output = process.StandardOutput.ReadToEndAsync(), error = process.StandardError.ReadToEndAsync();
        if (!process.WaitForExit(Effort.Patience(60)))
        {
            process.Kill(entireProcessTree: true);
            throw new TimeoutException("gossip did not end");
        }
        return new(process.ExitCode, output.GetAwaiter().GetResult(), error.GetAwaiter().GetResult()) { IsOfProcess = true };
    }

    /// <summary>Waits for something to become true.</summary>
    public static void Until(Func<bool> holds, string what)
    {
        long began = Stopwatch.GetTimestamp();
        while (!holds())
        {
            if (Stopwatch.GetElapsedTime(began) > Effort.Patience(60)) throw new TimeoutException(what);
            Thread.Sleep(5);
        }
    }

    /// <summary>Sends a process a signal.</summary>
    public static void Signal(Process process, int signal) => _ = Kill(process.Id, signal);

    public void Dispose()
    {
        Directory.Delete(Folder, recursive: true);
        if (Directory.Exists(Cache)) Directory.Delete(Cache, recursive: true);
    }

    [DllImport("libc", EntryPoint = "kill")]
    private static extern int Kill(int process, int signal);
}
