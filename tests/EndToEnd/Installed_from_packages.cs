using System.Diagnostics;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary>What <c>dotnet pack</c> makes, in an empty folder with a package cache of its own: all that people without a clone have.</summary>
public sealed class Installed_from_packages : IDisposable
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFramework>net10.0</TargetFramework>
            <ImplicitUsings>enable</ImplicitUsings>
            <UseCurrentRuntimeIdentifier>true</UseCurrentRuntimeIdentifier>
            <RestoreAdditionalProjectSources>feed</RestoreAdditionalProjectSources>
          </PropertyGroup>
          <ItemGroup>
            <PackageReference Include="Gossip.Experiments" Version="*-*" />
          </ItemGroup>
        </Project>
        """;

    private readonly Shell _shell = new();
    private string? _libtorch;

    public void Dispose() => _shell.Dispose();

    [LongFact]
    public void The_lines_of_the_readme_and_the_tool_compute_what_the_clone_does()
    {
        Do("dotnet", "pack", Repository.PathOf("Gossip.sln"), "-c", "Release", "--no-build", $"-p:PackageOutputPath={_shell["feed"]}");
        Do("dotnet", "pack", Repository.PathOf("src/Cli"), "-c", "Release", "-p:ToolPlatforms=linux-x64", "-p:BuildProjectReferences=false", $"-p:PackageOutputPath={_shell["feed"]}");

        Do("dotnet", "tool", "install", "gossip", "--tool-path", "tools", "--source", "feed");
        Do("tools/gossip", "examples").ShouldContain("begin with: gossip run examples/quickstart.yaml");
        string installed = Do("tools/gossip", "run", "examples/quickstart.yaml", "--json"), own = _shell.Gossip("run", "examples/quickstart.yaml", "--json", "--out", "own").Out;
        Digest(installed).ShouldBe(Digest(own));

        _shell.Write("program.csproj", Project);
        string lines = File.ReadAllText(Repository.PathOf("README.md")).Split("```csharp\n")[1].Split("```")[0];
        _shell.Write("Program.cs", $"using Gossip.Experiments;\n{lines}");
        Do("dotnet", "run").ShouldContain("reached error ");

        // networks, which need what is in no package
        string[] network = ["run", "examples/neural-network.yaml", "--set", "problem.model=mlp", "--set", "stop.time=2"];
        Finished refused = Try("tools/gossip", network);
        refused.Error.ShouldContain("problem.loss: 'torch' needs libtorch, which is not installed; run 'gossip install torch'");
        refused.Code.ShouldBe(2);
        string[] onGpus = ["run", "examples/quickstart.yaml", "--set", "problem.device=auto", "--set", "stop.time=20", "--out", "gpus"];
        Try("tools/gossip", onGpus).Error.ShouldContain("auto computes on the CPU");
        Do("tools/gossip", "install", "torch");
        Do("tools/gossip", network);

        // GPUs
        _libtorch = Repository.PathOf("tests/Torch/obj/standin/torch");
        Assert.SkipUnless(Directory.Exists(_libtorch), "no stand-in for CUDA: tests/Torch/standin/build.sh builds it");
        Try("tools/gossip", onGpus).Error.ShouldContain("auto computes on cuda:0, cuda:1");
        Do("tools/gossip", "doctor", "--device", "cuda:1").ShouldContain("4 nodes on cuda:1 reach");
    }

    private static string Digest(string summary) => summary.Split("\"digest\": ")[1].Split('\n')[0];

    private string Do(string program, params string[] arguments)
    {
        Finished finished = Try(program, arguments);
        finished.Code.ShouldBe(0, $"{program} {string.Join(' ', arguments)}\n{finished.Out}{finished.Error}");
        return finished.Out;
    }

    private Finished Try(string program, params string[] arguments)
    {
        string packages = Environment.GetEnvironmentVariable("NUGET_PACKAGES") ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        // what others have made is taken from where it is, and not unpacked again
        bool isStranger = program == "dotnet" && arguments[0] != "pack";
        using Process process = ChildProcess.Start(new(program.Contains('/', StringComparison.Ordinal) ? _shell[program] : program, arguments)
        {
            WorkingDirectory = _shell.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["GOSSIP_LIBTORCH"] = _libtorch,
                ["NUGET_PACKAGES"] = isStranger ? _shell["packages"] : packages, ["NUGET_FALLBACK_PACKAGES"] = isStranger ? packages : "",
                ["XDG_DATA_HOME"] = _shell["data"], ["MSBUILDDISABLENODEREUSE"] = "1", ["DOTNET_CLI_TELEMETRY_OPTOUT"] = "1",
            },
        });
        return Shell.Wait(process);
    }
}
