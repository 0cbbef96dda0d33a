using Gossip.Hosting.Launch;

namespace Gossip.Experiments.Tests;

public class A_crew
{
    /// <summary>Says that it listens; p0 leaves at once, and p1 is killed.</summary>
    private const string Short = """echo '{"address":"127.0.0.1:1","endpoint":"127.0.0.1:2"}'; [ "$3" = p0 ] || kill -9 $$""";

    [Fact]
    public async Task Does_not_count_who_left_among_the_dead()
    {
        if (OperatingSystem.IsWindows()) Assert.Skip("there is no sh");
        await using ProcessSupervisor supervisor = new(new() { Command = ["sh", "-c", Short] }, "run.yaml", null, null, new Dictionary<string, string>(), [[0], [1]]);
        await supervisor.Start(TestContext.Current.CancellationToken);
        while (supervisor.Expected.Any()) await Task.Delay(10, TestContext.Current.CancellationToken);
        supervisor.Look();
        (supervisor.Left, supervisor.Deaths).ShouldBe((1, 1));
    }
}
