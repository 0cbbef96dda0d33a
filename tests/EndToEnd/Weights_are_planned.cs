using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class Weights_are_planned : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void With_a_proof_and_a_table()
    {
        JsonNode plan = JsonNode.Parse(_shell.Inside("optimize-rates", "path:5", "--objective", "fastest-mixing",
            "--out", "plan.json", "--weights", "w.csv", "--json").Out)!;
        ((double)plan["value"]!).ShouldBe(Math.Cos(Math.PI / 5), 1e-9);
        _shell.Read("w.csv").ShouldStartWith("round,i,j,w\n1,0,1,0.");
        _shell.Inside("verify-plan", "plan.json").Out.ShouldContain("holds: the bound is proven");
        _shell.Write("plan.json", _shell.Read("plan.json").Replace("\"value\":0.8", "\"value\":0.7", StringComparison.Ordinal));
        _shell.Inside("verify-plan", "plan.json").Code.ShouldBe(1);
    }

    [Theory]
    [InlineData("fastest-averaging", "--kappa", "0.4")]
    [InlineData("connectivity", "--weights", "w.csv")]
    public void And_options_without_effect_are_refused(string objective, string option, string value) =>
        _shell.Inside("optimize-rates", "path:5", "--objective", objective, option, value).Code.ShouldBe(2);
}
