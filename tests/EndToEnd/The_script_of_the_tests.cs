namespace Gossip.EndToEnd.Tests;

/// <summary>The real <c>./test.sh</c>, on ten projects of three classes. Each process reports one passed and one skipped test.</summary>
public sealed class The_script_of_the_tests : IDisposable
{
    private const string Project = """
        #!/bin/sh
        if [ "$3" = -list ]; then printf 'Gossip.%s\n' A B C; exit; fi
        cat >"$4" <<END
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
        foreach (string file in (string[])["test.sh", "tests/skips.awk"])
            _shell.Write(file, File.ReadAllText(Repository.PathOf(file)));
        foreach (string name in s_projects)
        {
            _shell.Write($"tests/{name}/{name}.csproj", "");
            _shell.Write($"tests/{name}/bin/Release/net10.0/Gossip.{name}.Tests", Project);
        }
        _shell.Write("tools/dotnet", "#!/bin/sh\n");
    }

    private string[] Calls => File.ReadAllLines(_shell["calls"]);

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData(0, "12 passed, 0 failed, 12 skipped\ncode 0")]
    [InlineData(1, "12 passed, 1 failed, 12 skipped\ncode 1")]
    public void Names_the_skips_and_counts_a_project_that_fails_outside_its_tests(int code, string ending)
    {
        string said = Run("", code);
        said.ShouldContain("skipped: no dot here\n  Core.Drawings (12)\n");
        said.ShouldEndWith(ending);
    }

    [Fact]
    public void Gives_a_second_process_all_classes_that_the_first_leaves_out()
    {
        Run("--full");
        Calls.ShouldContain("Cluster -class Gossip.A -class Gossip.C");
        Calls.ShouldContain("Cluster -class- Gossip.A -class- Gossip.C");
    }

    [Fact]
    public void Hands_a_filter_to_each_project_once()
    {
        Run("-class B");
        Calls.ShouldBe(s_projects.Select(name => $"{name} -class B"), ignoreOrder: true);
    }

    [Fact]
    public void Has_each_project_in_one_part_of_the_long_run()
    {
        Run("--long cluster").ShouldEndWith("code 0");
        Calls.ShouldBe(["Nodes long", "Cluster long"]);
        foreach (string part in (string[])["commands", "experiments", "kubernetes", "methods", "networks"])
            Run($"--long {part}").ShouldEndWith("code 0");
        Calls.ShouldBe(s_projects.Select(name => $"{name} long"), ignoreOrder: true);
    }

    [Fact]
    public void Refuses_an_unknown_part() => Run("--long clusters").ShouldMatch("^.*found 'clusters', expected cluster, .*\ncode 2$");

    private string Run(string arguments, int code = 0)
    {
        string script = $"chmod -R +x . && GOSSIP_LONG= CODE={code} PATH=$PWD/tools:$PATH ./test.sh {arguments} 2>&1; echo code $?";
        return _shell.Other("bash", "-c", script).ShouldNotBeNull();
    }
}
