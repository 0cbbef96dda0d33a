using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class Pictures_of_graph_families : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [FullFact]
    public void The_gallery_of_the_docs_is_current()
    {
        Finished listed = _shell.Inside("list", "graphs", "--svg", "graphs.svg");
        listed.Out.ShouldMatch(@"ring:16 +16 +2 +0\.152 +28\.1 +4\.96\n");
        Texts(_shell["graphs.svg"]).ShouldBe(Texts(Path.Combine(Repository.Root, "docs/pictures/graphs.svg")), "run: gossip list graphs --svg docs/pictures/graphs.svg");
        string page = File.ReadAllText(Path.Combine(Repository.Root, "docs/reference/graphs.md"));
        Topology.GraphSpec.Generators.ShouldAllBe(name => page.Contains($"`{name}"));
    }

    [Fact]
    public void Written_weights_are_read_as_the_same_rounds()
    {
        JsonNode rounds = JsonNode.Parse(_shell.Inside("graph", "one-peer-exponential:24", "--weights", "w.csv", "--json").Out)!["rounds"]!;
        (rounds["count"]!.GetValue<int>(), rounds["directed"]!.GetValue<bool>()).ShouldBe((5, true));
        rounds["left"]!.GetValue<double>().ShouldBe(0.20734, 1e-5);
        JsonNode.Parse(_shell.Inside("graph", "w.csv", "--json").Out)!["rounds"]!.ToJsonString().ShouldBe(rounds.ToJsonString());
    }

    private static string[] Texts(string svg) => [.. XElement.Load(svg).Descendants().Where(each => each.Name.LocalName == "text").Select(text => text.Value)];
}
