using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using Gossip.Runs.Config.Yaml;

namespace Gossip.EndToEnd.Tests;

/// <summary>A type is public only if the manual's programs need it. Tests see internal types, so these compile as a plug-in does.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed partial class The_public_types
{
    private const string Usings = """
        global using Gossip.Core; global using Gossip.Experiments; global using Gossip.Experiments.Running;
        global using Gossip.Methods.Linear; global using Gossip.Nodes; global using Gossip.Nodes.Virtual; global using Gossip.Objectives;
        global using Gossip.Objectives.Streams; global using Gossip.Sdp; global using Gossip.Topology; global using Gossip.Torch;
        global using Microsoft.Extensions.Configuration; global using Microsoft.Extensions.DependencyInjection;
        global using Microsoft.Extensions.Hosting; global using TorchSharp; global using Padding = Gossip.Core.Padding;

        """;

    /// <summary>What the samples use without making it.</summary>
    private const string Given = """
        static string[] args; static Experiment experiment; static GossipNodeOptions options; static CancellationToken stop;
        static torch.nn.Module model; static torch.optim.Optimizer adam;
        """;

    [Fact]
    public void Are_at_most_330()
    {
        IEnumerable<string> libraries = Directory.GetDirectories(Repository.PathOf("src")).Select(Path.GetFileName).OfType<string>();
        libraries.Sum(name => Assembly.Load(name == "Cli" ? "gossip" : $"Gossip.{name}").GetExportedTypes().Length).ShouldBeInRange(1, 330);
    }

    [FullFact]
    public void Suffice_for_the_samples_the_examples_and_the_templates()
    {
        string[] samples =
        [
            .. from page in Files("docs", "*.md").Concat(Files("src", "README.md"))
            from Match sample in Sample().Matches(File.ReadAllText(page))
            select sample.Groups[1].Value,
        ];
        samples.ShouldNotBeEmpty();
        // The sample of a worker service leaves out the example's class.
        string bowl = "using Bowl = Worker.Bowl;\n";
        Compile(
            Usings
                + string.Concat(samples.Select((sample, k) => Program($"Sample{k}", bowl + sample)))
                + Program("Worker", Read("examples/worker/Program.cs"))
                + Program("NetworkWorker", Read("examples/network-worker/Program.cs"))
                + Copies(Files("examples/plugins", "*.cs").Select(file => new[] { file }))
        );
        Compile(
            "global using Xunit;\n"
                + string.Concat(Files("templates", "*.cs").Select(file => InNamespace(File.ReadAllText(file), "Templates", within: "")))
        );
    }

    [FullFact]
    public void Suffice_for_each_file_that_the_manual_says_to_copy()
    {
        string[] page = Read("docs/how-to/plug-ins.md").Split('\n');
        string[] excepted = Spans(page.Single(line => line.Contains("a plug-in cannot copy", StringComparison.Ordinal)));
        string[][] rows =
        [
            .. page.Where(line => line.StartsWith("   | ", StringComparison.Ordinal)).Select(line => Spans(line.Split('|')[2])),
        ];
        string[][] copies = [.. rows.SelectMany(CopiesOf).Where(copy => !excepted.Contains(Path.GetFileName(copy[0])))];

        copies.Length.ShouldBeGreaterThan(rows.Length);
        Compile(Copies(copies));
    }

    [FullFact]
    public void Are_all_that_a_plug_in_sees() =>
        Should
            .Throw<Core.InputException>(() => Compile("class Outsider { Gossip.Runs.Running.Setup? Setup { get; } }"))
            .Message.ShouldContain("inaccessible");

    /// <summary>The files of a paper are copied together. Other choices are copied alone.</summary>
    private static IEnumerable<string[]> CopiesOf(string[] row)
    {
        string[] sources = [.. Files("src", "*.cs")];
        string[] files = [.. row.SelectMany(Named)];
        return row is [var first, ..] && first.StartsWith("Papers/", StringComparison.Ordinal)
            ? [files]
            : files.Where(file => Choice().IsMatch(File.ReadAllText(file))).Select(file => new[] { file });

        IEnumerable<string> Named(string name) =>
            name.EndsWith(".cs", StringComparison.Ordinal)
                ? [sources.Single(file => file.Replace('\\', '/').EndsWith($"/{name}", StringComparison.Ordinal))]
                : Files($"src/{name}", "*.cs");
    }

    /// <summary>Each group of files gets a namespace of its own, so that it finds other choices only in the libraries.</summary>
    private static string Copies(IEnumerable<string[]> groups) =>
        string.Concat(
            from copy in groups.Index()
            from file in copy.Item
            select InNamespace(File.ReadAllText(file), $"Copy{copy.Index}", within: copy.Item is [_] ? null : "Gossip.Papers.")
        );

    private static string InNamespace(string text, string name, string? within = null)
    {
        within ??= FileNamespace().Match(text) is { Success: true } own ? $"{own.Groups[1]}." : "";
        return $"namespace {within}{name}\n{{\n{FileNamespace().Replace(text, "")}}}\n";
    }

    /// <summary>Puts the statements between a program's usings and its types into a method, since a library cannot have them.</summary>
    private static string Program(string name, string text)
    {
        string usings = string.Concat(UsingDirective().Matches(text).Select(found => found.Value));
        string[] parts = UsingDirective().Replace(text, "").Split("\n/// <summary>", 2);
        string types = parts is [_, var rest] ? $"/// <summary>{rest}" : "";
        return $"namespace {name}\n{{\n{usings}class Program {{ {Given} async Task Run() {{\n{parts[0]}\n}} }}\n{types}}}\n";
    }

    private static void Compile(string source) => SourceCompiler.Compile("Outsider.cs", Encoding.UTF8.GetBytes(source), _ => { });

    private static string[] Spans(string text) => [.. text.Split('`').Where((_, k) => k % 2 == 1)];

    private static string Read(string file) => File.ReadAllText(Repository.PathOf(file));

    private static IEnumerable<string> Files(string folder, string pattern) =>
        Directory
            .EnumerateFiles(Repository.PathOf(folder), pattern, SearchOption.AllDirectories)
            .Where(file => !Path.GetRelativePath(Repository.Root, file).Split('/', '\\').Any(part => part is "bin" or "obj"))
            .Order(StringComparer.Ordinal);

    [GeneratedRegex(@"^\[Choice\(.*\n(?:\s.*\n|\)\]\n)*\w+ sealed", RegexOptions.Multiline)]
    private static partial Regex Choice();

    [GeneratedRegex("^```(?:csharp|cs)\n(.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Sample();

    [GeneratedRegex(@"^using (static |\w+ = )?[\w.]+;\n", RegexOptions.Multiline)]
    private static partial Regex UsingDirective();

    [GeneratedRegex(@"^namespace ([\w.]+);\n", RegexOptions.Multiline)]
    private static partial Regex FileNamespace();
}
