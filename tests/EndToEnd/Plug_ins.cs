using System.Diagnostics;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Gossip.Experiments;
using Gossip.Runs.Running;

namespace Gossip.EndToEnd.Tests;

/// <summary>Files of one's own that are used like those of the program. Their names begin with z, so that lists in other tests begin as ever.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed partial class Plug_ins : IClassFixture<Shell>
{
    private const string Lazy = "problem: { loss: quadratic, data: q.csv }\ngraph: ring:4\nmethod: { name: z-lazy, step-size: 0.1 }\nstop: { time: 50 }\n";
    private static readonly string[] s_run = ["a2cid2", "extra", "dither", "adam", "fedspeed", "yogi", "async-fedavg", "huber", "gradient-norm", "adagrad", "simplex"];
    /// <summary>A method with two rows whose other parts are made for one.</summary>
    private const string Misfit = """
        namespace Misfits
        {
            [Gossip.Core.Choice("z-misfit", "does not fit")]
            public sealed record Misfit : Gossip.Methods.Linear.EventOptions
            {
                public override Gossip.Methods.Traits Traits => Gossip.Methods.Traits.RunsLive;
                public override Gossip.Methods.Linear.LinearMethod Build(Gossip.Methods.IGossipFacts facts) => Gossip.Methods.Linear.GossipSgd.Create(1) with { Name = "z-misfit", Rows = ["x", "v"] };
            }
        }
        """;
    private readonly Shell _shell;

    public Plug_ins(Shell shell)
    {
        _shell = shell;
        _shell.Write("q.csv", "1,3,1\n2,3,5\n1.5,5,4\n1,0,0\n");
        _shell.Write("rows.csv", string.Join('\n', Enumerable.Range(0, 40).Select(k => FormattableString.Invariant($"{Math.Sin(k)},{Math.Cos(3 * k)},{k % 4}"))));
        _shell.Write("Lazy.cs", File.ReadAllText(Repository.PathOf("examples/plugins/LazySgd.cs")).Replace("\"lazy-sgd\"", "\"z-lazy\"", StringComparison.Ordinal));
        _shell.Write("lazy.yaml", $"plugins: [Lazy.cs]\n{Lazy}");
        if (File.Exists(_shell["Copies.cs"])) return;
        // compiled once, into the cache of these tests
        _shell.Inside("list", "--plugin", "Lazy.cs", "--plugin", _shell.Write("Copies.cs", Copies() + Misfit)).ShouldSatisfyAllConditions(done => done.Code.ShouldBe(0, done.Error), done => done.Error.ShouldBe("compiling Lazy.cs\ncompiling Copies.cs\n"));
    }

    /// <summary>The manual's list of exceptions has no file too many.</summary>
    [LongFact]
    public void Cannot_copy_the_files_that_the_manual_excepts()
    {
        foreach (string name in s_closedFiles)
        {
            string copy = Renamed(File.ReadAllText(Sources().Single(file => Path.GetFileName(file) == name)));
            _shell.Inside("list", "--plugin", _shell.Write(name, copy)).Error.ShouldMatch($"error: .*{name}:[0-9]+: .*accessible");
        }
    }

    /// <summary>The program's own files, compiled as one plug-in under other names, give the same bits: nothing that they use is closed to others.</summary>
    [Theory]
    [InlineData("a2cid2", "graph: ring:4\nmethod: NAME")]
    [InlineData("extra", "graph: ring:4\nmethod: NAME")]
    [InlineData("dither", "graph: ring:4\nmessages: NAME")]
    [InlineData("adam", "method: { name: fedavg, local: { steps: 3, optimizer: NAME } }")]
    [InlineData("fedspeed", "method: { name: fedavg, local: { steps: 3, correction: NAME } }")]
    [InlineData("yogi", "method: { name: fedavg, server: NAME }")]
    [InlineData("async-fedavg", "method: NAME")]
    [InlineData("huber", "graph: ring:4\nproblem: { loss: NAME, l2: 0.1, data: rows.csv }")]
    [InlineData("adagrad", "method: NAME\nproblem: { stream: { kind: iid } }\nstop: { rounds: 20 }")]
    [InlineData("simplex", "method: { name: ogd, domain: NAME }\nproblem: { stream: { kind: iid } }\nstop: { rounds: 20 }")]
    public void Can_be_whatever_a_file_of_the_program_is(string name, string experiment)
    {
        string whole = experiment.Contains("problem:", StringComparison.Ordinal) ? experiment : $"problem: {{ loss: quadratic, data: q.csv }}\n{experiment}";
        Digest($"plugins: [Copies.cs]\n{whole.Replace("NAME", $"z-{name}", StringComparison.Ordinal)}").ShouldBe(Digest(whole.Replace("NAME", name, StringComparison.Ordinal)));
    }

    [Fact]
    public void Are_listed_with_their_keys_and_completed_by_editors()
    {
        _shell.Inside("list", "--plugin", "Lazy.cs").Out.ShouldMatch(@"\n  z-lazy +stochastic gradients with exchanges that go half the way \(Lazy\.cs\)\n");
        _shell.Inside("list", "z-lazy", "--plugin", "Lazy.cs").Out.ShouldContain("step-size:");
        _shell.Inside("list", "--schema", "--plugin", "Lazy.cs").Out.ShouldContain("\"z-lazy\"");
    }

    [Fact]
    public void Stand_in_the_folder_of_a_run_which_can_be_repeated()
    {
        _shell.Inside("run", "lazy.yaml", "--out", "runs/lazy").Code.ShouldBe(0);
        _shell.Inside("replay", "runs/lazy").Out.ShouldStartWith("bit-equal");

        // as if the file had been another then
        JsonNode summary = JsonNode.Parse(_shell.Read("runs/lazy/summary.json"))!;
        summary["plugins"]!["Lazy.cs"] = new string('0', 64);
        summary["digest"] = "";
        _shell.Write("runs/lazy/summary.json", summary.ToJsonString());
        _shell.Inside("replay", "runs/lazy").Out.ShouldStartWith("not bit-equal: Lazy.cs has changed since; ");
    }

    [LongFact]
    public void Run_in_the_processes_of_a_cluster_to_the_same_bits()
    {
        Finished cluster = _shell.Gossip("cluster", "lazy.yaml", "--time", "virtual", "--processes", "2", "--out", "cluster", "--json"), here = _shell.Inside("run", "lazy.yaml", "--out", "here", "--json");
        cluster.Code.ShouldBe(0, cluster.Error);
        JsonNode.Parse(cluster.Out)!["digest"]!.GetValue<string>().ShouldBe(JsonNode.Parse(here.Out)!["digest"]!.GetValue<string>());
        _shell.Gossip("cluster", "lazy.yaml", "--set", "stop.time=5", "--out", "real").Code.ShouldBe(0);
    }

    [FullFact]
    public void Count_by_their_contents_where_runs_and_processes_are_compared()
    {
        string hash = Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(_shell["Lazy.cs"])));
        Directory.CreateDirectory(_shell["moved"]);
        File.Copy(_shell["Lazy.cs"], _shell["moved/Other.cs"], overwrite: true);
        Experiment here = Of("[Lazy.cs]"), moved = Of("[moved/Other.cs]"), more = Of("[Lazy.cs, Copies.cs]");
        here.Settings()["plugins"].ShouldBe(hash);
        moved.Settings().ShouldBe(here.Settings());
        DigestOf(moved).ShouldBe(DigestOf(here));
        DigestOf(more).ShouldNotBe(DigestOf(here));

        Experiment Of(string plugins) => Experiment.Parse(Paper.Of($"plugins: {plugins}\n{Lazy}"), _shell["digest.yaml"]);

        static byte[] DigestOf(Experiment experiment)
        {
            using Setup setup = Setup.Of(experiment);
            return setup.Digest.ToArray();
        }
    }

    /// <summary>The sweep names one plug-in, and its experiment another, whose measure is compared.</summary>
    [Fact]
    public void Are_varied_and_compared_by_sweeps()
    {
        _shell.Write("base.yaml", "plugins: Copies.cs\n" + Lazy.Replace("{ name: z-lazy, step-size: 0.1 }", "ad-psgd", StringComparison.Ordinal));
        _shell.Write("sweep.yaml", "plugins: [Lazy.cs]\nexperiment: base.yaml\nsweep: { method: [ad-psgd, z-lazy] }\nmeasure: z-gradient-norm\n");
        Finished finished = _shell.Inside("sweep", "sweep.yaml", "--out", "sweep");
        finished.Code.ShouldBe(0, finished.Error);
        _shell.Read("sweep/results.csv").Split('\n')[2].ShouldMatch("^z-lazy,1,done,time,z-gradient-norm,");
        _shell.Inside("sweep", "--resume", "sweep").Error.ShouldContain("2 of 2 cells were already done");
    }

    [LongFact]
    public void Are_begun_by_templates_with_tests_that_pass()
    {
        _shell.Write("nuget.config", "<configuration><packageSources><add key=\"feed\" value=\"feed\" /></packageSources></configuration>");
        _shell.Write("begin.sh", $"""
            set -e
            export DOTNET_CLI_HOME=$PWD/home NUGET_FALLBACK_PACKAGES=$(printenv NUGET_PACKAGES || echo ~/.nuget/packages) NUGET_PACKAGES=$PWD/packages
            for room in Core Topology Objectives Methods Sdp Nodes; do dotnet pack {Repository.Root}/src/$room -c Release --no-build -v q -o feed; done
            dotnet pack {Repository.Root}/templates -c Release -v q -o feed
            dotnet new install feed/Gossip.Templates.*.nupkg
            dotnet new gossip-method --name HeavyBall
            dotnet new gossip-objective --name LogCosh
            for each in HeavyBall LogCosh; do dotnet test $each/tests; done
            """);
        using Process process = _shell.StartIn("sh begin.sh 2>&1 #");
        Finished begun = Shell.Wait(process);
        begun.Code.ShouldBe(0, begun.Out);
        string[] plugins = [.. new[] { "HeavyBall", "LogCosh" }.SelectMany(name => (string[])["--plugin", Built(name)])];
        static string Built(string name) => $"{name}/bin/Debug/{Repository.Framework}/{name}.dll";
        Finished run = _shell.Gossip(["run", "lazy.yaml", .. plugins, "--set", "method=heavy-ball", "--set", "problem={ loss: log-cosh, l2: 0.1, data: rows.csv }", "--out", "begun"]);
        run.Code.ShouldBe(0, run.Error);
    }

    [Theory]
    [InlineData("Wrong.cs:3: The name 'y' does not exist in the current context", "Wrong.cs", "using Gossip.Core;\n\npublic static class Wrong { public static double X => y; }")]
    [InlineData("--plugin: found 'text.dll', which is no .NET library, expected a plug-in", "text.dll", "text")]
    [InlineData("--plugin: found 'lazy.py', expected a .NET library (.dll) or a C# file (.cs)", "lazy.py", "pass")]
    public void That_are_none_are_refused(string expected, string file, string text)
    {
        Finished finished = _shell.Inside("list", "--plugin", _shell.Write(file, text));
        finished.Code.ShouldBe(2);
        finished.Out.ShouldBeEmpty();
        finished.Error.Replace($"compiling {file}\n", "", StringComparison.Ordinal).ShouldStartWith($"error: {expected}");
        finished.Error.Count(c => c == '\n').ShouldBeLessThanOrEqualTo(2);
    }

    [Fact]
    public void Whose_parts_do_not_fit_are_refused() =>
        _shell.ShouldRefuse("z-misfit: GradientGain has 1 number, expected 2, one for each row", _shell.Inside, "run", "lazy.yaml", "--plugin", "Copies.cs", "--set", "method=z-misfit");

    [Fact]
    public void Without_a_choice_or_with_a_taken_name_are_refused()
    {
        File.Copy(Path.Combine(AppContext.BaseDirectory, "Gossip.Core.dll"), _shell["bare.dll"]);
        _shell.ShouldRefuse("--plugin: found 'bare.dll' without any [Choice], expected a plug-in", _shell.Inside, "list", "--plugin", "bare.dll");
        File.WriteAllBytes(_shell["again.dll"], Compiled());
        _shell.ShouldRefuse("[Choice(\"z-lazy\", ...)] stands on LazySgd of Lazy.cs and on LazySgd of again.dll: give each a name of its own", _shell.Inside, "list", "--plugin", "Lazy.cs", "--plugin", "again.dll");
    }

    [FullFact]
    public void Of_another_version_are_refused_before_they_run()
    {
        byte[] library = Compiled();
        using PEReader file = new(new MemoryStream(library));
        MetadataReader facts = file.GetMetadataReader();
        AssemblyReferenceHandle core = facts.AssemblyReferences.Single(used => facts.GetString(facts.GetAssemblyReference(used).Name) == "Gossip.Core");
        // a row of this table begins with the four numbers of the version, two bytes each
        library[file.PEHeaders.MetadataStartOffset + facts.GetTableMetadataOffset(TableIndex.AssemblyRef) + (MetadataTokens.GetRowNumber(core) - 1) * facts.GetTableRowSize(TableIndex.AssemblyRef)] = 7;
        File.WriteAllBytes(_shell["old.dll"], library);
        _shell.ShouldRefuse("--plugin: found 'old.dll' for gossip 7.…, expected a plug-in for …: build it with the packages of this version", _shell.Inside, "list", "--plugin", "old.dll");
    }

    [Fact]
    public void Need_the_SDK_where_they_are_C_sharp_files()
    {
        _shell.Write("New.cs", "// nobody has compiled this");
        ProcessStartInfo start = new(Path.Combine(AppContext.BaseDirectory, "gossip"), ["list", "--plugin", "New.cs"])
        {
            WorkingDirectory = _shell.Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["PATH"] = _shell.Folder, ["DOTNET_ROOT"] = Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory()) },
        };
        using Process process = Process.Start(start)!;
        Shell.Wait(process).ShouldBe(new(2, "",
            $"error: New.cs: found no .NET {Environment.Version.Major} SDK, which compiles C# files; "
            + "install it (https://dotnet.microsoft.com/download), or name a library (.dll) that was built elsewhere\n"));
    }

    /// <summary>The centre of a star gets far more messages than it sends, so plain averaging would miss the mean.</summary>
    [FullFact]
    public void May_send_in_one_direction_as_push_sum_does()
    {
        const string Run = "problem: { loss: quadratic, data: q.csv }\ngraph: star:4\nstart: { from: starts.csv }\nstop: { time: 200 }\n";
        _shell.Write("starts.csv", "1,0\n2,8\n4,0\n9,4\n");
        _shell.Write("push.yaml", Run + "method: { name: z-push, step-size: 0 }\nrecord: { state: true }\n");
        string source = File.ReadAllText(Repository.PathOf("examples/plugins/PushSum.cs"));
        _shell.Write("Push.cs", source.Replace("\"push-sum\"", "\"z-push\"", StringComparison.Ordinal));

        Finished finished = _shell.Inside("run", "push.yaml", "--plugin", "Push.cs", "--out", "pushed");

        finished.Code.ShouldBe(0, finished.Error);
        string[][] models = [.. File.ReadLines(_shell["pushed/state.csv"]).Select(line => line.Split(',')).Where(row => row[2] == "x")];
        models.Length.ShouldBe(4);
        foreach (string[] row in models)
            row[3..].Select(Reference.Number).ShouldBe([4, 3], 1e-9);
    }

    [Fact]
    public void Stand_on_the_page_about_them_as_they_are() =>
        File.ReadAllText(Repository.PathOf("docs/how-to/plug-ins.md")).ShouldContain($"```csharp\n{File.ReadAllText(Repository.PathOf("examples/plugins/LazySgd.cs"))}```");

    private string Digest(string experiment)
    {
        using Setup setup = Setup.Of(Experiment.Parse(Paper.Of(experiment), _shell["run.yaml"]));
        using Runnable run = setup.Begin();
        run.Advance(20);
        return run.Digest;
    }

    /// <summary>The library that the program makes of Lazy.cs.</summary>
    private byte[] Compiled() => Directory.GetFiles(Path.Combine(_shell.Cache, "plugins")).Select(File.ReadAllBytes).First(made => made.AsSpan().IndexOf("LazySgd"u8) >= 0);

    private static IEnumerable<string> Sources() => new[] { "Methods", "Objectives" }
        .SelectMany(room => Directory.EnumerateFiles(Repository.PathOf($"src/{room}"), "*.cs", SearchOption.AllDirectories)).Order(StringComparer.Ordinal);

    /// <summary>The files of which the manual says that a plug-in cannot copy them.</summary>
    private static readonly string[] s_closedFiles = [.. File.ReadLines(Repository.PathOf("docs/how-to/plug-ins.md"))
        .Single(line => line.Contains("a plug-in cannot copy", StringComparison.Ordinal)).Split('`').Where(word => word.EndsWith(".cs", StringComparison.Ordinal))];

    /// <summary>The files of the program that have one choice each, as one file: those that are run, or all.</summary>
    private static string Copies() => string.Concat(Sources().Where(file => !s_closedFiles.Contains(Path.GetFileName(file)))
        .Select(File.ReadAllText)
        .Where(text => ChoiceName().Count(text) == 1 && (Effort.IsLong || s_run.Contains(ChoiceName().Match(text).Groups[1].Value)))
        .Select(Renamed));

    private static string Renamed(string text) =>
        FileNamespace().Replace(ChoiceName().Replace(text, "[Choice(\"z-$1\""), "").Insert(0, $"namespace {FileNamespace().Match(text).Groups[1]}\n{{\n") + "}\n";

    [GeneratedRegex("^\\[Choice\\(\"([^\"]+)\"(?=.*\\n(public|internal) sealed)", RegexOptions.Multiline)]
    private static partial Regex ChoiceName();

    [GeneratedRegex(@"^namespace ([\w.]+);\n", RegexOptions.Multiline)]
    private static partial Regex FileNamespace();
}
