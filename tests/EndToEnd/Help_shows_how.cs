namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class Help_shows_how : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("run")]
    [InlineData("sweep")]
    [InlineData("optimize-rates")]
    [InlineData("verify-plan")]
    [InlineData("design")]
    [InlineData("graph")]
    [InlineData("data")]
    [InlineData("replay")]
    [InlineData("dashboard")]
    [InlineData("status")]
    [InlineData("export")]
    [InlineData("stop")]
    [InlineData("forecast")]
    [InlineData("score")]
    [InlineData("plot")]
    [InlineData("secret")]
    [InlineData("key")]
    [InlineData("install")]
    public void With_an_example_of_every_command(string command)
    {
        Finished help = _shell.Inside(command, "--help");
        help.Code.ShouldBe(0);
        help.Out.ShouldContain($"  gossip {command} ");
        help.Out.ShouldContain("Example");
        help.Error.ShouldBeEmpty();
        _shell.Inside("--help").Out.ShouldContain($"  gossip {command} ");
    }

    [Theory]
    [InlineData("plan ring:4", "gossip plan", "gossip optimize-rates")]
    [InlineData("help sdp", "gossip sdp", "gossip optimize-rates")]
    [InlineData("--verbose certify plan.json", "gossip certify", "gossip verify-plan")]
    [InlineData("predict --help", "gossip predict", "gossip forecast")]
    [InlineData("node run.yaml --data-port 4054", "--data-port", "--port")]
    [InlineData("join --lane-port=4054 study.yaml", "--lane-port", "--port")]
    [InlineData("dashboard --endpoints 127.0.0.1:4054", "--endpoints", "--seeds")]
    [InlineData("dashboard --lanes 127.0.0.1:4054", "--lanes", "--seeds")]
    public void And_an_earlier_name_gets_the_name_of_today(string line, string was, string now) =>
        _shell.ShouldRefuse($"{was}: found an earlier name, expected '{now}'", _shell.Inside, line.Split(' '));

    [Fact]
    public void And_is_what_gossip_alone_says() => _shell.Inside().ShouldBe(_shell.Inside("--help"));
}
