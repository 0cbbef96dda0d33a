using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary>What <c>dotnet pack</c> makes, in an empty folder with a package cache of its own: all that people without a clone have.</summary>
public sealed class Installed_from_packages : IDisposable
{
    private static readonly string s_project = $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFramework>{Repository.Framework}</TargetFramework>
            <ImplicitUsings>enable</ImplicitUsings>
            <UseCurrentRuntimeIdentifier>true</UseCurrentRuntimeIdentifier>
            <DefaultItemExcludes>$(DefaultItemExcludes);examples/**</DefaultItemExcludes>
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

        Do("dotnet", "tool", "install", "gossip-optimizer", "--tool-path", "tools", "--source", "feed");
        Do("tools/gossip", "examples").ShouldContain("begin with: gossip run examples/quickstart.yaml");
        string installed = Do("tools/gossip", "run", "examples/quickstart.yaml", "--json"), own = _shell.Gossip("run", "examples/quickstart.yaml", "--json", "--out", "own").Out;
        Digest(installed).ShouldBe(Digest(own));

        _shell.Write("program.csproj", s_project);
        string lines = File.ReadAllText(Repository.PathOf("src/Experiments/README.md")).Split("```csharp\n")[1].Split("```")[0];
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

        // worker services
        double[] mean = [.. Workers("worker").Select(folder => _shell.Read($"{folder}/state.csv")).Distinct().Single().Split('\n')[1].Split(',')[3..].Select(cell => double.Parse(cell, CultureInfo.InvariantCulture))];
        mean.ShouldBe([8.0 / 6, 16.0 / 6], 1e-9);
        string[] networks = Workers("network-worker");
        networks.Select(folder => Convert.ToHexString(File.ReadAllBytes(_shell[$"{folder}/model.safetensors"]))).Distinct().Count().ShouldBe(1);
        // the best line has a loss of 0.17
        JsonNode.Parse(_shell.Read($"{networks[0]}/summary.json"))!["loss"]!.GetValue<double>().ShouldBeLessThan(0.02);

        // GPUs
        _libtorch = Repository.PathOf("tests/Torch/obj/standin/torch");
        Assert.SkipUnless(Directory.Exists(_libtorch), "no stand-in for CUDA: tests/Torch/standin/build.sh builds it");
        Try("tools/gossip", onGpus).Error.ShouldMatch("auto computes on .*: a gradient takes .* on cuda:0");
        Do("tools/gossip", "doctor", "--device", "cuda:1").ShouldContain("4 nodes on cuda:1 reach");
    }

    /// <summary>Builds an example, runs three copies to their end, and stops and starts one on the way. Returns their folders.</summary>
    private string[] Workers(string example)
    {
        Do("dotnet", "build", $"examples/{example}", "-o", $"examples/{example}/out", $"-p:RestoreAdditionalProjectSources={_shell["feed"]}");
        // below the ports that the system hands out
        string port = $"{20_000 + 3 * (Environment.ProcessId % 4000)}";
        ConcurrentQueue<string> log = [];
        Process[] workers = [.. Enumerable.Range(0, 3).Select(Begin)];
        try
        {
            Await(() => _shell.HasLines($"runs/{example}-2/metrics.csv", 3));
            End(workers[2]);
            workers[2] = Begin(2);
            Await(() => log.Count(line => line.Contains(": finished: ", StringComparison.Ordinal)) == 3);
            log.ShouldContain(line => line.Contains("n2: node 2 resumes from its checkpoint", StringComparison.Ordinal));
            Array.ForEach(workers, End);
        }
        finally
        {
            Array.ForEach(workers, worker => worker.Kill());
        }
        return [.. Enumerable.Range(0, 3).Select(node => $"runs/{example}-{node}")];

        Process Begin(int node)
        {
            Process worker = Start($"examples/{example}/out/{example}", "--node", $"{node}", "--port", port);
            worker.OutputDataReceived += (_, line) => log.Enqueue(line.Data ?? "");
            worker.BeginOutputReadLine();
            return worker;
        }

        void Await(Func<bool> holds)
        {
            for (Stopwatch watch = Stopwatch.StartNew(); !holds() && watch.Elapsed < Effort.Patience(60); Thread.Sleep(20))
                log.ShouldNotContain(line => line.StartsWith("fail:", StringComparison.Ordinal), string.Join('\n', log));
            holds().ShouldBeTrue(string.Join('\n', log));
        }

        static void End(Process worker)
        {
            Shell.Signal(worker, 15);
            worker.WaitForExit(Effort.Patience(30)).ShouldBeTrue();
            worker.ExitCode.ShouldBe(0);
        }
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
        using Process process = Start(program, arguments);
        return Shell.Wait(process);
    }

    private Process Start(string program, params string[] arguments)
    {
        string packages = Environment.GetEnvironmentVariable("NUGET_PACKAGES") ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        // what others have made is taken from where it is, and not unpacked again
        bool isStranger = program == "dotnet" && arguments[0] != "pack";
        return ChildProcess.Start(new(program.Contains('/', StringComparison.Ordinal) ? _shell[program] : program, arguments)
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
    }
}
