namespace Gossip.Deploy.Tests;

public sealed class The_command_of_the_readme
{
    [Fact]
    public void Shows_a_job_of_four_pods()
    {
        Tool.Need();
        string command = File.ReadAllText(Repository.PathOf("README.md")).Split("`helm ")[1].Split('`')[0];

        (int code, string said) = Tool.Helm([.. command.Split(' ').Select(word => word.Contains('/') ? Repository.PathOf(word) : word)]);

        code.ShouldBe(0, said);
        said.ShouldContain("kind: Job");
        said.ShouldContain("completions: 4");
        // All four share one machine, which may have only two processors.
        said.ShouldContain("cpu: 100m");
    }
}
