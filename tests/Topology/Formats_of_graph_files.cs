using Gossip.Core;
using Gossip.Topology.Files;
using Gossip.Topology.Spectra;

namespace Gossip.Topology.Tests;

/// <summary>One network as many programs write it (tests/data/graphs): six nodes, eight links, λ₂ = 1.1087801512897064 by NumPy.</summary>
public class Formats_of_graph_files
{
    private static readonly string Folder = Repository.Data("graphs");
    private static readonly string[] All = [.. Directory.GetFiles(Folder).Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    public static TheoryData<string> Files => [.. All];

    [Theory]
    [MemberData(nameof(Files))]
    public void All_give_the_same_graph(string file)
    {
        GraphFile read = GraphFile.Read(Path.Combine(Folder, file), new() { Encoding = file == "yed.gml" ? "latin1" : null });
        Graph graph = read.Graph;
        (graph.Nodes, graph.Edges.Length).ShouldBe((6, 8));
        Spectrum.Of(RatedGraph.Uniform(graph, 8)).Lambda2.ShouldBe(1.1087801512897064, 1e-12);
        read.Rates.ShouldBeNull();
        if (!graph.Names.Contains("Aachen")) return;
        int[] neighbours = [.. graph.NeighboursOf(graph.Find("Aachen")).ToArray().Select(next => next.Node)];
        neighbours.Select(graph.NameOf).Order(StringComparer.Ordinal).ShouldBe(["Bonn", "Essen"]);
        graph.Names.ShouldContain("Köln");
    }

    [Fact]
    public void Each_has_a_file_here() =>
        Catalogue.Of<GraphFormat>().Select(format => format.Type).Where(type => type != typeof(RoundTable) && type != typeof(PlaceTable)).Except(All.Select(file => GraphFormat.Of(new GraphText(file, File.ReadAllBytes(Path.Combine(Folder, file)))).GetType())).ShouldBeEmpty();

    /// <summary>Zachary's karate club, whose λ₂ is by NumPy, and a ring of 64 nodes, whose number takes more than one character.</summary>
    [Theory]
    [InlineData("a~aC^a_GCWO?c?{??????@_B?????E??????o?????????????????@_???@???KG???????Ca@???C???EO__qkF?K[zNw", 34, 78, 0.4685252267)]
    [InlineData(@":~?@?_OWSMHDbPxCeTJeRXs}`PhSydUlVkUZTmx\nV{EFDbqX[u^PhtY|ev\nw[]VNhtz\~Fftz}^WBz", 64, 64, 0.009630546656)]
    public void Lines_of_six_bits_may_have_any_character(string text, int nodes, int edges, double lambda2)
    {
        Graph graph = GraphFile.Parse(text, "net").Graph;
        (graph.Nodes, graph.Edges.Length).ShouldBe((nodes, edges));
        Spectrum.Of(RatedGraph.Uniform(graph, edges)).Lambda2.ShouldBe(lambda2, 1e-9);
    }

    [Fact]
    public void Places_on_earth_are_kept()
    {
        Graph graph = GraphFile.Read(Path.Combine(Folder, "zoo.gml")).Graph;
        (int bonn, int york) = (graph.Find("Bonn"), graph.Find("New York"));
        graph.Places[bonn].ShouldBe(new Place(7.1, 50.73, true));
        // by the formula of haversines in Python
        graph.Places[bonn].Kilometres(graph.Places[york]).ShouldBe(6072.8257, 1e-3);
    }

    [Theory]
    [InlineData("gexf"), InlineData("graphml")]
    public void Elements_in_elements_are_refused(string root) =>
        A_broken_file_is_told_in_a_line($"<{root}>{string.Concat(Enumerable.Repeat("<a>", 200_000))}", "net: found deeply nested elements, expected at most 64 levels");

    [Theory]
    [InlineData("%%MatrixMarket matrix coordinate pattern symmetric\n900000000 900000000 1\n1 2", "net, line 2: found 900000000 nodes, expected no more than the file has room for")]
    [InlineData("<graphml><graph><node id='a'/>", "net, line 1: found no valid XML (Unexpected end of file has occurred")]
    [InlineData("<!DOCTYPE graphml [<!ENTITY x SYSTEM 'file:///etc/passwd'>]><graphml><graph><edge source='&x;' target='b'/></graph></graphml>", "net, line 1: found no valid XML (")]
    [InlineData("graph [ node [ id 1 ]", "net, line 1: found the end of the file, expected ']', which ends 'graph'")]
    [InlineData("graph [ edge [ source 1 ] ]", "net, line 1: found edge without 'target', expected edge [ target ... ]")]
    [InlineData("graph { a -- b", "net: found the end of the file, expected '}', which ends the graph")]
    [InlineData("{ \"nodes\": [1, 2] }", "net: found JSON without lists of nodes and links")]
    [InlineData("p edge 3 2\ne 1 4", "net, line 2: found node 4, expected 1 to 3")]
    public void A_broken_file_is_told_in_a_line(string text, string message) =>
        Should.Throw<InputException>(() => GraphFile.Parse(text, "net")).Message.ShouldStartWith(message);
}
