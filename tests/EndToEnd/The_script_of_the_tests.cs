namespace Gossip.EndToEnd.Tests;

/// <summary>The real <c>./test.sh</c>, on five projects that each report one passed and one skipped test.</summary>
public sealed class The_script_of_the_tests
{
    private const string Project = """
        #!/bin/sh
        cat >"$4" <<END
        <UnitTestResult testName="Gossip.Core.Tests.Drawings.Open" outcome="NotExecuted" duration="00:00:00">
          <StdOut>no dot here</StdOut>
        </UnitTestResult>
        <Counters total="2" executed="1" passed="1" failed="0" />
        END
        case $0 in *Nodes*) exit $CODE ;; esac
        """;

    [Theory]
    [InlineData(0, "5 passed, 0 failed, 5 skipped\ncode 0")]
    [InlineData(1, "5 passed, 1 failed, 5 skipped\ncode 1")]
    public void Names_the_skips_and_counts_a_project_that_fails_outside_its_tests(int code, string ending)
    {
        using Shell shell = new();
        foreach (string file in (string[])["test.sh", "tests/skips.awk"])
            shell.Write(file, File.ReadAllText(Repository.PathOf(file)));
        foreach (string name in (string[])["EndToEnd", "Cluster", "Nodes", "Experiments", "Conformance"])
            shell.Write($"tests/{name}/bin/Release/net10.0/Gossip.{name}.Tests", Project);
        shell.Write("tools/dotnet", "#!/bin/sh\n");

        string script = $"chmod -R +x . && CODE={code} PATH=$PWD/tools:$PATH ./test.sh; echo code $?";
        string said = shell.Other("bash", "-c", script).ShouldNotBeNull();

        said.ShouldContain("skipped: no dot here\n  Core.Drawings (5)\n");
        said.ShouldEndWith(ending);
    }
}
