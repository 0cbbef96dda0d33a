using Gossip.Core;

namespace Gossip.Topology.Tests;

public class GraphFileTests
{
    [Fact]
    public void It_reads_edges_rates_and_costs_by_edge_number()
    {
        GraphFile file = Parse("# a triangle", "", "2 1 0.5 3  # last first", "0\t1 1e-3 4", "  2 0 2 5");
        file.Graph.Edges.ShouldBe([new Edge(0, 1), new Edge(0, 2), new Edge(1, 2)]);
        file.Rates!.Value.ShouldBe([1e-3, 2, 0.5]);
        file.Costs!.Value.ShouldBe([4.0, 5, 3]);
        (file.Graph.Name, file.Graph.Names.Length, file.Notes.Count).ShouldBe(("net.txt", 0, 1));
    }

    [Fact]
    public void Without_the_columns_there_are_no_rates_and_no_costs()
    {
        GraphFile bare = Parse("0 1"), rated = Parse("0 1 2");
        (bare.Rates, bare.Costs, rated.Costs).ShouldBe((null, null, null));
        rated.Rates!.Value.ShouldBe([2.0]);
    }

    [Theory]
    [InlineData("0 1 1|1 2 -3", "net.txt, line 2: found '-3', expected a rate, finite and not negative")]
    [InlineData("0 1 NaN", "net.txt, line 1: found 'NaN', expected a rate, finite and not negative")]
    [InlineData("0 1 1|1 2", "net.txt, line 2: found 2 columns, expected 3 as in the lines before")]
    [InlineData("0 1 1 1 1", "net.txt, line 1: found 5 columns, expected i j [rate] [cost]")]
    [InlineData("0", "net.txt, line 1: found 1 columns, expected i j [rate] [cost]")]
    [InlineData("New York Paris", "net.txt, line 1: found 'Paris', expected a number; names with blanks need quotes, or commas or tabs between them")]
    [InlineData("0 1|2 3", "net.txt: found 2 separate parts of 2 and 2 nodes (node 0 cannot reach node 2), expected a connected graph, or 'part: largest'")]
    [InlineData("# nothing", "net.txt: found no edges, expected lines of i j [rate] [cost], or a graph file of another program")]
    [InlineData("from,to,rate|a,b,1|b,c,", "net.txt: found no rate of the link b - c, expected one for each link, or 'weight: ignore'")]
    public void A_mistake_names_file_and_line(string lines, string message) =>
        Should.Throw<InputException>(() => Parse(lines.Split('|'))).Message.ShouldBe(message);

    [Fact]
    public void A_missing_file_is_named() =>
        Should.Throw<InputException>(() => GraphFile.Read("no/such.edges")).Message.ShouldStartWith("no/such.edges: found no such file, expected lines of i j");

    [Theory]
    [InlineData("0 1|1 0|1 2|2 1", "0-1 1-2")]
    [InlineData("0 1|1 2|1 2", "0-1 1-2", "parallel links count as one edge (1 fewer); 'parallel: sum' adds their rates")]
    [InlineData("0 1|1 1", "0-1", "links from a node to itself are ignored (1)")]
    [InlineData("3 7|7 12", "3-7 7-12", "the nodes are numbered 3 to 12; data are assigned to them in ascending order")]
    [InlineData("12 7|3 7", "3-7 7-12", "the nodes are numbered 3 to 12; data are assigned to them in ascending order")]
    [InlineData("Paris Rome 3|Rome Oslo 4", "Paris-Rome Rome-Oslo", "the numbers at the links are ignored; set 'weight' to time (round trips), latency (one way), bandwidth, length, rate or cost to use them")]
    [InlineData("0 1 3|1 2 4", "0-1 1-2", "the third column is read as rates; set 'weight' to confirm or change that")]
    [InlineData("# Directed graph|a b|b a|b c", "a-b b-c", "the directions of the links are ignored", "parallel links count as one edge (1 fewer); 'parallel: sum' adds their rates")]
    [InlineData("u v|v w", "u-v v-w")]
    public void A_network_becomes_a_graph_by_rules_that_are_told(string lines, string edges, params string[] notes)
    {
        GraphFile file = Parse(lines.Split('|'));
        string.Join(' ', file.Graph.Edges.Select(edge => $"{file.Graph.NameOf(edge.I)}-{file.Graph.NameOf(edge.J)}")).ShouldBe(edges);
        file.Notes.ShouldBe(notes.Select(note => $"net.txt: {note}"));
    }

    [Theory]
    [InlineData("a b c|b c|c", "a-b a-c b-c")]
    [InlineData("\"(0, 0)\",\"(0, 1)\"|\"(0, 1)\",\"Smith, \"\"J\"\"\"", "(0, 0)-(0, 1) (0, 1)-Smith, \"J\"")]
    [InlineData("(0, 0)\t(0, 1)", "(0, 0)-(0, 1)")]
    [InlineData("0.000000e+00 1.000000e+00|1.000000e+00 2.000000e+00", "0-1 1-2")]
    [InlineData(",a,b|a,0,1|b,1,0", "a-b")]
    [InlineData("0,1,2|0,1,0|1,0,1|0,1,0", "0-1 1-2")]
    [InlineData("0 1 0 0|0 0 1 0|0 0 0 1|1 0 0 0", "0-1 0-3 1-2 2-3")]
    [InlineData("0.75 0.25 0|0.25 0.5 0.25|0 0.25 0.75", "0-1 1-2")]
    public void Lists_and_small_matrices_are_told_apart(string lines, string edges)
    {
        Graph graph = Parse(lines.Split('|')).Graph;
        string.Join(' ', graph.Edges.Select(edge => $"{graph.NameOf(edge.I)}-{graph.NameOf(edge.J)}")).ShouldBe(edges);
    }

    [Fact]
    public void Names_that_several_nodes_have_are_numbered()
    {
        const string Network = "graph [ node [ id 4 label \"None\" ] node [ id 2 label \"Rome\" ] node [ id 9 label \"None\" ] edge [ source 4 target 2 ] edge [ source 2 target 9 ] ]";
        GraphFile file = GraphFile.Parse(Network, "net.gml");
        file.Graph.Names.ShouldBe(["Rome", "None", "None (2)"]);
        new[] { "Rome", "None (2)", "1", "3", "Paris" }.Select(file.Graph.Find).ShouldBe([0, 2, 1, -1, -1]);
        file.Notes.ShouldBe(["net.gml: repeated names of nodes are numbered, such as 'None (2)'"]);
    }

    [Fact]
    public void Parallel_links_are_one_or_add_up()
    {
        string[] lines = ["0 1 2", "0 1 3", "1 2 4"];
        Parse(lines).Rates!.Value.ShouldBe([3.0, 4]);
        GraphFile.Parse(string.Join('\n', lines), "net.txt", new(Parallel: ParallelLinks.Sum)).Rates!.Value.ShouldBe([5.0, 4]);
        GraphFile.Parse("0 1\n0 1\n1 2", "net.txt", new(Parallel: ParallelLinks.Sum)).Rates!.Value.ShouldBe([2.0, 1]);
    }

    [Fact]
    public void The_largest_part_keeps_its_names_and_rates()
    {
        GraphFile file = GraphFile.Parse("a b 1\nc d 2\nd e 3", "net.txt", new(Part: GraphPart.Largest, Weight: LinkWeight.Rate));
        (string.Join(' ', file.Graph.Names), string.Join(' ', file.Rates!.Value)).ShouldBe(("c d e", "2 3"));
        file.Notes.ShouldBe(["net.txt: the largest of 2 parts is used, with 3 of 5 nodes"]);
    }

    [Fact]
    public void Slow_links_cost_more_and_long_ones_take_longer()
    {
        GraphFile.Parse("a,b,10\nb,c,40", "net.csv", new(Weight: LinkWeight.Bandwidth)).Costs!.Value.ShouldBe([4.0, 1]);
        GraphFile.Parse("from,to,capacity\na,b,10\nb,c,40", "net.csv").Costs!.Value.ShouldBe([4.0, 1]);
        GraphFile.Parse("a b {'capacity': np.float64(10.0)}\nb c {'capacity': np.float64(40.0)}", "net.csv").Costs!.Value.ShouldBe([4.0, 1]);
        GraphFile.Parse("from,to,capacity\na,b,10\na,b,30\nb,c,80", "net.csv", new(Parallel: ParallelLinks.Sum)).Costs!.Value.ShouldBe([2.0, 1]);
        GraphFile.Parse("from,to,capacity\na,b,10\nb,c,", "net.csv").Costs.ShouldBeNull();
        // light needs 5.0035 ms for 1000 km of fibre
        GraphFile.Parse("from,to,length\na,b,1000\nb,c,500", "net.csv").Milliseconds()!.Value.ShouldBe([5.00346, 2.50173], 1e-5);
    }

    private static GraphFile Parse(params string[] lines) => GraphFile.Parse(string.Join('\n', lines), "net.txt");
}
