using System.Diagnostics;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary>The build for Windows, and a Wine of its own. Both are made when a test first asks for them.</summary>
public sealed class Wine : IDisposable
{
    /// <summary>Stands for Excel, for a parent that interrupts, and for Python and dotnet, by the name of its file.</summary>
    private const string Helper = """
        string name = System.IO.Path.GetFileNameWithoutExtension(System.Environment.ProcessPath);
        if (name == "parent")
        {
            using var interruption = new System.Threading.EventWaitHandle(false, System.Threading.EventResetMode.ManualReset, args[0]);
            System.Console.WriteLine("named");
            System.Console.In.ReadLine();
            interruption.Set();
            return;
        }
        if (name != "excel")
        {
            System.Console.OpenStandardError().Write(System.Text.Encoding.UTF8.GetBytes($"{name} in Łódź got {args[0]}\n"));
            return;
        }
        using var held = System.IO.File.Open(args[0], System.IO.FileMode.OpenOrCreate, System.IO.FileAccess.ReadWrite, System.IO.FileShare.Read);
        System.Console.WriteLine("held");
        System.Console.In.ReadLine();
        """;

    private static readonly string s_helperProject = $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFramework>{Repository.Framework}</TargetFramework>
            <InvariantGlobalization>true</InvariantGlobalization>
          </PropertyGroup>
        </Project>
        """;

    private static readonly string s_builds = Repository.PathOf("tests/EndToEnd/obj/windows");

    private readonly Shell _home = new();
    private readonly Lazy<string> _published;

    public Wine() => _published = new(Publish);

    /// <summary>The folder of gossip.exe.</summary>
    public string Program => _published.Value;

    public static void SkipIfMissing() =>
        Assert.SkipUnless(
            Environment.GetEnvironmentVariable("PATH")!.Split(':').Any(folder => File.Exists(Path.Combine(folder, "wine"))),
            "no wine here; Debian has the packages wine and wine64"
        );

    /// <summary>Starts a program of Windows in a folder. Gossip and the helpers are on its PATH.</summary>
    public Process Start(Shell shell, string[] command, params (string Name, string Value)[] variables)
    {
        ProcessStartInfo start = StartInfo("wine", command, shell.Folder);
        start.Environment["WINEPATH"] = $"Z:{Program};Z:{_home["helper"]}".Replace('/', '\\');
        foreach ((string name, string value) in variables)
            start.Environment[name] = value;
        return ChildProcess.Start(start);
    }

    public void Dispose()
    {
        if (_published.IsValueCreated)
            Do("wineserver", "--kill");
        _home.Dispose();
    }

    private string Publish()
    {
        string[] forWindows = ["-c", "Release", "-r", "win-x64", "--self-contained", "--nologo", "-v", "q", "--disable-build-servers"];
        string[] quickly = ["-p:PublishReadyToRun=false", "-p:RunAnalyzers=false", "-p:TorchBackend=none", "-p:LibtorchLater=true"];
        Do("dotnet", ["publish", Repository.PathOf("src/Cli"), .. forWindows, .. quickly, "--artifacts-path", s_builds, "-o", "program"]);

        _home.Write("excel/excel.csproj", s_helperProject);
        _home.Write("excel/Program.cs", Helper);
        Do("dotnet", ["publish", "excel", .. forWindows, "-o", "helper"]);
        foreach (string name in (string[])["parent", "python", "dotnet"])
            File.Copy(_home["helper/excel.exe"], _home[$"helper/{name}.exe"]);

        // Wine's services keep the pipes of whoever starts them, so they start here and outlast the pauses between tests.
        Directory.CreateDirectory(_home["prefix"]);
        Do("sh", "-c", "(wineserver --persistent=600 && wine wineboot --init) >/dev/null 2>&1");
        return _home["program"];
    }

    private void Do(string program, params string[] arguments)
    {
        using Process process = ChildProcess.Start(StartInfo(program, arguments, _home.Folder));
        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(0, finished.Out + finished.Error);
    }

    private ProcessStartInfo StartInfo(string program, string[] arguments, string folder) =>
        new(program, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["WINEPREFIX"] = _home["prefix"],
                ["WINEDEBUG"] = "-all",
                ["LC_ALL"] = "C.UTF-8",
            },
        };
}
