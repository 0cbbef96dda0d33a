using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>Graphs as people have them. λ₂ of the six cities is 1.108780151 with one link between two cities and 1.313272979 where parallel links add up, by NumPy.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Graph_files : IDisposable
{
    private const string Links = "0 1\n1 2\n2 3\n3 4\n4 0\n1 3\n2 5\n5 3\n", Rows = "a,b,y\n1,2,1\n2,1,0\n3,5,2\n4,3,1\n5,5,3\n6,1,2\n7,4,1\n8,2,0\n1,7,2\n2,6,1\n3,1,0\n5,2,2\n6,6,1\n7,1,3\n8,8,1\n9,2,2\n";
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void What_gossip_writes_it_reads_with_its_rates()
    {
        string written = _shell.Inside(["graph", "barbell:8", "--rates", "uniform", "--graphml", "b.graphml", "--dot", "b.dot", "--json"]).Out;
        foreach (string file in (string[])["b.graphml", "b.dot"])
            Lambda2(_shell.Inside(["graph", file, "--json"])).ShouldBe(JsonNode.Parse(written)!["lambda2"]!.GetValue<double>());
    }

    [Fact]
    public void Names_and_places_go_from_one_file_to_the_next()
    {
        string path = Path.Combine(Repository.Root, "examples/data/abilene.gml");
        Finished first = _shell.Inside(["graph", path, "--graphml", "a.graphml", "--map", "a.svg", "--json"]), second = _shell.Inside(["graph", "a.graphml", "--map", "b.svg", "--json"]);
        first.Error.ShouldBeEmpty();
        JsonNode.Parse(first.Out)!["names"]!.AsArray().Select(name => name!.GetValue<string>()).ShouldContain("Kansas City");
        Lambda2(second).ShouldBe(Lambda2(first), 1e-12);
        _shell.Read("a.svg").ShouldContain("node Chicago");
    }

    [Theory]
    [InlineData("merge", 1.108780151)]
    [InlineData("sum", 1.313272979)]
    public void Parallel_links_count_once_or_add_up(string parallel, double lambda2)
    {
        _shell.Write("net.edges", Links + "0 1\n2 5\n");
        Lambda2(_shell.Inside(["graph", "net.edges", "--parallel", parallel, "--json"])).ShouldBe(lambda2, 1e-8);
    }

    [Fact]
    public void Link_speeds_are_no_rates()
    {
        _shell.Write("net.edges", Links.Replace("\n", " 10000000000\n", StringComparison.Ordinal));
        _shell.Write("rows.csv", Rows);
        _shell.Write("run.yaml", "problem: { loss: least-squares, data: rows.csv, l2: 0.1 }\ngraph: net.edges\nstop: { error: 1.0e-6 }\n");
        Finished refused = _shell.Inside(["run", "run.yaml"]);
        refused.Code.ShouldBe(2);
        refused.Error.ShouldContain("times what the method needs");
        _shell.Inside(["run", "run.yaml", "--set", "graph.weight=bandwidth", "--set", "stop.error=0.1"]).Code.ShouldBe(0);
    }

    [FullFact]
    public void Graphs_that_are_connected_only_together_run_as_their_union()
    {
        _shell.Write("rows.csv", Rows);
        for (int turn = 0; turn < 3; turn++)
            _shell.Write($"turn{turn}.edges", string.Concat(Enumerable.Range(0, 8).Where(i => (i >> turn & 1) == 0).Select(i => $"{i} {i ^ (1 << turn)}\n")));
        _shell.Write("run.yaml", "problem: { loss: least-squares, data: rows.csv, l2: 0.5 }\ngraph: { schedule: [turn0.edges, turn1.edges, turn2.edges], every: 0.5 }\nstop: { error: 1.0e-3, time: 3000 }\n");
        JsonNode.Parse(_shell.Inside(["run", "run.yaml", "--json"]).Out)!["stop_reason"]!.GetValue<string>().ShouldBe("error");
        foreach (string change in (string[])["graph.every=20", "edge-rates=optimal", "method=adom-plus"])
        {
            Finished union = _shell.Inside(["run", "run.yaml", "--set", change, "--json"]);
            union.Error.ShouldContain("connected only together");
            JsonNode.Parse(union.Out)!["stop_reason"]!.GetValue<string>().ShouldBe("error");
        }
    }

    [Fact]
    public void Nodes_are_known_by_their_names()
    {
        _shell.Write("net.csv", "from,to\nLondon,Paris\nParis,Rome\nRome,London\n");
        _shell.Write("rows.csv", Rows);
        _shell.Write("run.yaml", "problem: { loss: least-squares, data: rows.csv, l2: 0.5 }\ngraph: net.csv\nnodes: { speed: { Paris: 0.5 } }\nstop: { time: 5 }\nrecord: { state: true }\n");
        _shell.Inside(["run", "run.yaml", "--out", "out"]).Code.ShouldBe(0);
        _shell.Read("out/report.html").ShouldContain("node Paris");
        _shell.Read("out/state.csv").ShouldContain("\nParis,");
        _shell.Write("rates.csv", "Rome,Paris,9\nRome,London,9\nLondon,Paris,9\n");
        _shell.Inside(["run", "run.yaml", "--set", "edge-rates=rates.csv"]).Code.ShouldBe(0);
        _shell.Inside(["run", "run.yaml", "--set", "nodes.speed={ Pariss: 0.5 }"]).Error.ShouldContain("did you mean 'Paris'?");
    }

    private static double Lambda2(Finished finished)
    {
        finished.Code.ShouldBe(0, finished.Error);
        return JsonNode.Parse(finished.Out)!["lambda2"]!.GetValue<double>();
    }
}
