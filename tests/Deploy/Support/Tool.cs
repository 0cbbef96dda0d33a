using System.Diagnostics;

namespace Gossip.Deploy.Tests;

/// <summary>The real <c>helm</c> and <c>kubectl</c>: those that .ci/run has put under obj/, or else those on the path. Without them, tests skip and say so.</summary>
internal static class Tool
{
    private static readonly string[] Folders = [Repository.PathOf("tests/Deploy/obj/tools/bin"), .. (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)];

    /// <summary>Skips the test where the tools are missing.</summary>
    public static void Need()
    {
        foreach (string name in (string[])["helm", "kubectl"]) Assert.SkipWhen(Find(name) is null, $"no {name} here");
    }

    /// <summary>What <c>helm</c> says; its output alone where it succeeds.</summary>
    public static (int Code, string Said) Helm(params string[] arguments) => Run(Find("helm")!, arguments);

    public static (int Code, string Said) Kubectl(params string[] arguments) => Run(Find("kubectl")!, arguments);

    public static (int Code, string Said) Run(string program, string[] arguments)
    {
        ProcessStartInfo start = new(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true, WorkingDirectory = Repository.Root };
        using Process process = Process.Start(start)!;
        Task<string> error = process.StandardError.ReadToEndAsync();
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, process.ExitCode == 0 ? output : output + error.Result);
    }

    /// <summary>The path of a program; null where it is missing.</summary>
    public static string? Find(string name) => Folders.Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists);
}
