namespace Gossip.Deploy.Tests;

/// <summary>Files that only other programs can judge.</summary>
public sealed class Alerts_and_workflows
{
    [Fact]
    public void Alerts_fire_when_pods_are_missing_or_the_run_diverges() =>
        ShouldPass("promtool", "test", "rules", "tests/Deploy/alerts.yaml");

    [Fact]
    public void Workflows_pass_actionlint() =>
        ShouldPass("actionlint", ".github/workflows/ci.yml", ".github/workflows/long.yml", ".github/workflows/release.yml");

    private static void ShouldPass(string name, params string[] arguments)
    {
        string? program = Tool.Find(name);
        Assert.SkipWhen(program is null, $"no {name} here; .ci/run installs it");
        (int code, string said) = Tool.Run(program, arguments);
        code.ShouldBe(0, said);
    }
}
