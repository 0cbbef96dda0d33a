using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>The real <c>./test.sh</c>, on ten projects of three classes. Each process reports one passed and one skipped test.</summary>
public sealed class The_script_of_the_tests : IDisposable
{
    private const string Project = """
        #!/bin/sh
        if [ "$3" = -list ]; then printf 'Gossip.%s\n' A B C; exit; fi
        tr -d '\n' >"$4" <<END
        <UnitTestResult testName="Gossip.Core.Tests.Drawings.Open" outcome="NotExecuted" duration="00:00:00">
          <StdOut>no dot here</StdOut>
        </UnitTestResult>
        <Counters total="2" executed="1" passed="1" failed="0" />
        END
        shift 4
        echo $(echo "$0" | cut -d/ -f2) ${GOSSIP_LONG:+long} "$@" >>calls
        case $0 in *Nodes*) exit $CODE ;; esac
        """;

    private static readonly string[] s_projects =
    [
        "Cluster",
        "Conformance",
        "Core",
        "Dashboard",
        "Deploy",
        "EndToEnd",
        "Experiments",
        "Nodes",
        "Papers",
        "Torch",
    ];

    private readonly Shell _shell = new();

    public The_script_of_the_tests()
    {
        foreach (string file in (string[])["test.sh", "tests/skips.awk", "tests/build.sh", "tests/output-of.sh", "Directory.Build.props"])
            _shell.Write(file, File.ReadAllText(Repository.PathOf(file)));
        foreach (string name in s_projects)
        {
            _shell.Write($"tests/{name}/{name}.csproj", "");
            _shell.Write($"{Repository.OutputOf($"tests/{name}")}/Gossip.{name}.Tests", Project);
        }
        _shell.Write("tests/long-parts", "# a comment\ncluster Cluster\ncluster Nodes\nsites Cluster A B\n");
        _shell.Write("tests/quick-tests", "# a comment\nCluster + A.\nCluster - A.Dear\n\nCore    - B.\n");
        _shell.Write("tests/long-tests", "# a comment\nCluster  B.Again\n\nTorch    A.\nTorch    C.\n");
        _shell.Write("tools/dotnet", "#!/bin/sh\necho \"$@\" >built\n");
    }

    private static IEnumerable<string> RealProjects =>
        new DirectoryInfo(Repository.PathOf("tests"))
            .EnumerateDirectories()
            .Where(folder => folder.GetFiles("*.csproj").Length > 0)
            .Select(folder => folder.Name);

    private string[] Calls => File.ReadAllLines(_shell["calls"]);

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData(0, "10 passed, 0 failed, 10 skipped\ncode 0")]
    [InlineData(1, "10 passed, 1 failed, 10 skipped\ncode 1")]
    public void Names_the_skips_and_counts_a_project_that_fails_outside_its_tests(int code, string ending)
    {
        string said = Run("", code);
        said.ShouldContain("skipped: no dot here\n  Core.Drawings (10)\n");
        said.ShouldEndWith(ending);
    }

    [Fact]
    public void Names_what_has_failed_in_its_last_lines_and_keeps_the_results_only_then()
    {
        Run("");
        Directory.Exists(_shell["TestResults"]).ShouldBeFalse();
        string failing = Project.Replace("NotExecuted", "Failed").Replace("failed=\"0\"", "failed=\"1\"");
        _shell.Write($"{Repository.OutputOf("tests/Core")}/Gossip.Core.Tests", failing);

        string[] last = Run("", code: 1).Split('\n')[^5..];

        string kept = Path.GetRelativePath(_shell.Folder, Directory.GetDirectories(_shell["TestResults"]).ShouldHaveSingleItem());
        last[..3].ShouldBe([$"failed, with the results in {kept}:", "  Gossip.Core.Tests.Drawings.Open", "  Nodes ended with code 1"]);
        last[3..].ShouldBe(["10 passed, 2 failed, 9 skipped", "code 1"]);
        _shell.Read($"{kept}/Core.trx").ShouldContain("outcome=\"Failed\"");
    }

    [Fact]
    public void Runs_the_listed_tests_and_tells_their_cost_and_what_is_left()
    {
        string said = Run("");
        Calls.ShouldContain("Cluster -method Gossip.Cluster.Tests.A.* -method- Gossip.Cluster.Tests.A.Dear* -method Gossip.Tests.*");
        Calls.ShouldContain("Core -method- Gossip.Core.Tests.B.*");
        Calls.ShouldContain("Nodes");
        said.ShouldMatch(@"\nCore: \d+ s, \d+ CPU seconds\n");
        said.ShouldContain("./test.sh --full adds");
    }

    [Theory]
    [InlineData("", "tests/Tests.slnf -p:RunAnalyzers=false -p:CompileAhead=false")]
    [InlineData("-class B", "tests/Tests.slnf -p:RunAnalyzers=false -p:CompileAhead=false")]
    [InlineData("--full", "Gossip.sln")]
    [InlineData("--long sites", "Gossip.sln")]
    public void Leaves_out_analyzers_and_machine_code_only_in_a_quick_run(string arguments, string build)
    {
        Run(arguments);
        _shell.Read("built").ShouldStartWith($"build {build} -c Release");
    }

    [Fact]
    public void Keeps_the_machine_code_of_an_earlier_build()
    {
        _shell.Write("src/Cli/obj/ahead/gossip.dll", "");
        Run("");
        _shell.Read("built").ShouldNotContain("CompileAhead");
    }

    [Fact]
    public void Gives_a_second_process_all_classes_that_the_first_leaves_out()
    {
        Run("--full").ShouldEndWith("12 passed, 0 failed, 12 skipped\ncode 0");
        Calls.ShouldContain("Core");
        Calls.ShouldContain("EndToEnd -class Gossip.A -class Gossip.C");
        Calls.ShouldContain("EndToEnd -class- Gossip.A -class- Gossip.C");
    }

    [Fact]
    public void Leaves_the_listed_repetitions_to_the_long_run()
    {
        Run("--full").ShouldContain("./test.sh --long adds");
        Calls.ShouldContain("Torch -method- Gossip.Torch.Tests.A.* -method- Gossip.Torch.Tests.C.*");
        Calls.ShouldContain("Cluster -class Gossip.A -class Gossip.C -method- Gossip.Cluster.Tests.B.Again*");
        Calls.ShouldContain("Cluster -class- Gossip.A -class- Gossip.C -method- Gossip.Cluster.Tests.B.Again*");
    }

    [Fact]
    public void Hands_a_filter_to_each_project_once()
    {
        Run("-class B");
        Calls.ShouldBe(s_projects.Select(name => $"{name} -class B"), ignoreOrder: true);
    }

    [Fact]
    public void Gives_a_line_of_a_part_its_own_tests_or_all_that_are_left()
    {
        Run("--long sites").ShouldEndWith("code 0");
        Calls.ShouldBe(["Cluster long -method Gossip.Cluster.Tests.A* -method Gossip.Cluster.Tests.B*"]);
        Run("--long cluster").ShouldEndWith("code 0");
        Calls[1..].Order().ShouldBe(["Cluster long -method- Gossip.Cluster.Tests.A* -method- Gossip.Cluster.Tests.B*", "Nodes long"]);
    }

    [Fact]
    public void Has_a_line_for_the_rest_of_each_project_in_the_long_run()
    {
        IEnumerable<string> rests = File.ReadLines(Repository.PathOf("tests/long-parts"))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(words => words.Length == 2)
            .Select(words => words[1]);
        rests.ShouldBe(RealProjects, ignoreOrder: true);
    }

    [Fact]
    public void Builds_each_project_in_a_quick_run()
    {
        JsonNode filter = JsonNode.Parse(File.ReadAllText(Repository.PathOf("tests/Tests.slnf")))!;
        IEnumerable<string> built = filter["solution"]!["projects"]!.AsArray().GetValues<string>();
        built.Select(path => path.Split('\\')[1]).ShouldBe(RealProjects, ignoreOrder: true);
    }

    [Fact]
    public void Refuses_an_unknown_part() =>
        Run("--long clusters").ShouldEndWith("found 'clusters', expected one of cluster, sites\ncode 2");

    private string Run(string arguments, int code = 0)
    {
        string script = $"chmod -R +x . && GOSSIP_LONG= CODE={code} PATH=$PWD/tools:$PATH ./test.sh {arguments} 2>&1; echo code $?";
        return _shell.Other("bash", "-c", script).ShouldNotBeNull();
    }
}
