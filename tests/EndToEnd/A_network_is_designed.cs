using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class A_network_is_designed : IDisposable
{
    private const string Offers = "from,to,time,price\nA,B,1,10\nB,C,1,10\nC,D,1,10\nA,D,1,25\nA,C,9,1\nB,D,1,90\n";

    private static readonly string[] Backbone = [Path.Combine(Repository.Root, "examples", "data", "geant2010.gml"), "--gradient", "20ms", "--exchange", "5ms"];
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void For_a_backbone_with_less_load_and_with_files_that_other_commands_take()
    {
        JsonNode design = Design([.. Backbone, "--links", "56", "--steps", "3000", "--out", "net.edges", "--plan", "plan.json", "--svg", "net.svg"]);
        // a search in NumPy finds 3.428, and 8.74 for the own links with rates that are nearly the best
        Number(design, "value").ShouldBeLessThan(3.428);
        Number(design["beside"]![0]!, "value").ShouldBeInRange(8.65, 8.74);
        Number(design, "bound").ShouldBeInRange(1.497, Number(design, "all_links"));
        _shell.Inside("verify-plan", "plan.json").Out.ShouldContain("no choice of the candidate links");
        Number(JsonNode.Parse(_shell.Inside("graph", "net.edges", "--rates", "plan.json", "--json").Out)!, "busiest_node").ShouldBe(Number(design, "value"), 1e-8);
        Number(JsonNode.Parse(_shell.Inside("graph", "net.edges", "--gradient", "40ms", "--json").Out)!, "busiest_node").ShouldBe(Number(design, "value") / 2, 1e-8);
        _shell.Read("net.svg").ShouldContain("own links (56): busiest node 8.71");
    }

    [Fact]
    public void And_runs_take_the_units_that_it_predicts()
    {
        JsonNode design = DesignWithSweep();
        Dictionary<string, double> seconds = Sweep("simulated_seconds", "stop={ time: 500 }");
        (seconds["designed"] / 500 / Number(design, "unit_seconds")).ShouldBe(1, 0.1);
        ShouldBeProportional(seconds, design, network => Number(network, "unit_seconds"));
    }

    /// <summary>With the paper's constants, all these networks need about the same number of units.</summary>
    [Fact]
    public void And_runs_reach_their_goal_as_much_sooner_as_it_predicts()
    {
        JsonNode design = DesignWithSweep();
        ShouldBeProportional(Sweep("simulated_seconds_to_target", "method=dadao"), design, network => Number(network, "unit_seconds"));
    }

    /// <summary>Here a node computes or exchanges, and the engine that times this has no part in the design's prediction.</summary>
    [Fact]
    public void And_real_runs_are_as_much_faster_as_its_load_says()
    {
        JsonNode design = DesignWithSweep();
        Dictionary<string, double> times = Sweep("simulated_time_to_target", "method=dadao", "links=null", "nodes={ overlap: false }");
        ShouldBeProportional(times, design, network => 1 + Number(network, "value"));
    }

    [Fact]
    public void Within_a_price_and_with_a_curve_of_what_less_would_buy()
    {
        _shell.Write("offers.csv", Offers);
        JsonNode design = Design("offers.csv", "--price", "60", "--curve", "curve.svg");
        // the ring of four: each node has two links of rate √(3/8)
        (Links(design), Number(design, "price")).ShouldBe(("A-B A-D B-C C-D", 55));
        Number(design, "value").ShouldBe(2 * Math.Sqrt(3.0 / 8), 1e-8);
        design["curve"]!.AsArray().Select(point => Number(point!, "price")).ShouldBe([21, 30, 55], ignoreOrder: false);
        _shell.Read("curve.svg").ShouldContain("price of the new links");
    }

    [Fact]
    public void Around_links_that_stay_and_cost_nothing()
    {
        _shell.Write("offers.csv", Offers);
        _shell.Write("built.edges", "B D\n");
        JsonNode design = Design("offers.csv", "--keep", "built.edges", "--price", "30");
        Links(design).ShouldContain("B-D");
        Number(design, "price").ShouldBeLessThanOrEqualTo(30);
    }

    [Theory]
    [InlineData("from,to,time,price\nA,B,16,3\nA,B,1,9\n", "only the cheapest counts", "takes 16 gradients")]
    [InlineData("name,x,y\n\"#1\",0,0\n#2,5,5\nc,3,4\n", "line 3 is skipped as a comment", "takes 6 gradients")]
    public void With_a_note_on_what_of_a_file_does_not_count(string text, string note, string said)
    {
        Finished finished = _shell.Inside("design", _shell.Write("input.csv", text));
        finished.Error.ShouldContain(note);
        finished.Out.ShouldContain(said);
    }

    [Theory]
    [InlineData("path:6", "--add", "added          0 - 5\nremoved        none")]
    [InlineData("chord.edges", "--remove", "added          none\nremoved        0 - 2")]
    public void By_adding_or_removing_links_until_it_is_a_ring(string graph, string option, string said)
    {
        _shell.Write("chord.edges", "0 1\n1 2\n2 3\n3 4\n4 5\n5 0\n0 2\n");
        _shell.Inside("design", graph, option, "1").Out.ShouldSatisfyAllConditions(text => text.ShouldContain(said), text => text.ShouldContain("exact: the best of all"));
    }

    [Theory]
    [InlineData("at least 15 to connect 16 nodes", "16", "--links", "10")]
    [InlineData("at least 2 to connect", "16", "--degree", "1")]
    [InlineData("links without prices", "16", "--price", "5")]
    [InlineData("at least 21…cheapest tree", "offers.csv", "--price", "5")]
    [InlineData("--exchange…the times of the links are used", "offers.csv", "--exchange", "5ms")]
    [InlineData("--distance…no places", "16", "--distance", "1ms")]
    [InlineData("--gradient: found 'fast'", "16", "--gradient", "fast")]
    [InlineData("--add…--links as well", "ring:8", "--links", "9", "--add", "1")]
    [InlineData("at most 1: 8 nodes need 7 of the 8 links", "ring:8", "--remove", "2")]
    [InlineData("node A…a node of ring:8", "ring:8", "--keep", "offers.csv")]
    [InlineData("line 3…latitude from -90 to 90", "turned.csv")]
    [InlineData("a header x,y above places", "bare.txt")]
    [InlineData("the same file twice", "offers.csv", "--out", "./offers.csv")]
    [InlineData("--keep FILE, or '--candidates pairs'", "offers.csv", "--add", "1")]
    [InlineData("within a factor of 100000", "far.csv")]
    [InlineData("a larger degree", "star:8", "--candidates", "links", "--degree", "3")]
    public void Or_refused_in_one_line(string expected, params string[] arguments)
    {
        _shell.Write("offers.csv", Offers);
        _shell.Write("turned.csv", "city,lat,lon\nParis,48.9,2.4\nTokyo,139.7,35.7\n");
        _shell.Write("far.csv", "x,y\n0,0\n1e10,0\n0,1\n");
        _shell.Write("bare.txt", "0.1 0.2\n0.3 0.4\n");
        _shell.ShouldRefuse(expected, _shell.Inside, ["design", .. arguments]);
    }

    private JsonNode Design(params string[] arguments)
    {
        Finished finished = _shell.Inside(["design", .. arguments, "--json"]);
        finished.Code.ShouldBe(0, finished.Error);
        return JsonNode.Parse(finished.Out)!;
    }

    private JsonNode DesignWithSweep()
    {
        _shell.Write("places.csv", "x,y\n0,0\n0,1\n1,0\n1,1\n2,0\n2,1\n3,0\n3,1\n4,0\n4,1\n");
        return Design("places.csv", "--links", "15", "--steps", "2000", "--experiment", "compare.yaml");
    }

    /// <summary>Runs the design's sweep with some changes, and returns one column of its results by network.</summary>
    private Dictionary<string, double> Sweep(string column, params string[] changes)
    {
        _shell.Inside(["sweep", "compare.yaml", "--set", "seeds=1", .. changes.Select(change => $"--set={change}")]).Code.ShouldBe(0);
        string[][] rows = [.. File.ReadLines(_shell["runs/compare/results.csv"]).Select(line => line.Split(','))];
        return rows[1..].ToDictionary(row => row[0], row => double.Parse(row[Array.IndexOf(rows[0], column)]));
    }

    private static void ShouldBeProportional(Dictionary<string, double> times, JsonNode design, Func<JsonNode, double> predicted)
    {
        design["beside"]!.AsArray().Count.ShouldBe(3);
        foreach (JsonNode? other in design["beside"]!.AsArray())
            (times[(string)other!["name"]!] / times["designed"] * predicted(design) / predicted(other)).ShouldBe(1, 0.1);
    }

    private static string Links(JsonNode design) => string.Join(' ', design["edges"]!.AsArray().Select(link => $"{design["names"]![(int)link!["i"]!]}-{design["names"]![(int)link["j"]!]}"));

    private static double Number(JsonNode node, string key) => node[key]!.GetValue<double>();
}
