using Gossip.Core;
using Gossip.Tests;

namespace Gossip.Topology.Tests;

/// <summary>Tables of links are read like other tables, with the units in the names of their columns.</summary>
public sealed class Tables_of_links : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gossip-links-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("source,target,latency_ms\nA,B,1.5\nB,C,40\n")]
    [InlineData("From,To,Delay (s)\nA,B,0.0015\nB,C,0.04\n")]
    [InlineData("source,target,avgLatencyUs\nA,B,1500\nB,C,40000\n")]
    [InlineData("source;target;latency\nA;B;1,5\nB;C;40\n")]
    [InlineData("source,target,latency\nA,B,\"1,5\"\nB,C,40\n")]
    [InlineData("sep=|\nsource|target|latency\nA|B|1.5\nB|C|40\n")]
    [InlineData("Our backbone;;\n;;\nsource;target;latency\n;;ms\nA;B;1,5\nB;C;40\nTotal;;41,5\n;;\n")]
    [InlineData("Our backbone in 2025\nsource target latency\nA B 1.5\nB C 40\n")]
    [InlineData("# source,target,latency_ms\nA,B,1.5\nB,C,40\n")]
    public void Give_the_latencies_that_people_see(string text)
    {
        GraphFile file = GraphFile.Parse(text, "links.csv");
        file.Graph.Names.ShouldBe(["A", "B", "C"]);
        file.Milliseconds()!.Value.ToArray().ShouldBe([1.5, 40], tolerance: 1e-12);
    }

    [Fact]
    public void Have_round_trips_and_bandwidths_with_units()
    {
        GraphFile file = GraphFile.Parse("source,target,rtt (ms),bandwidth_mbps\nA,B,3,100\nB,C,5,25\n", "links.csv");
        file.Times!.Value.ShouldBe([3.0, 5]);
        file.Costs!.Value.ShouldBe([1.0, 4]);
    }

    [Fact]
    public void Name_the_columns_that_are_ignored() =>
        GraphFile
            .Parse("source,target,owner,latency_p99\nA,B,us,3\n", "links.csv")
            .Notes.ShouldHaveSingleItem()
            .ShouldContain("ignored: owner, latency_p99;");

    [Fact]
    public void May_be_a_sheet_of_a_workbook()
    {
        string path = Path.Combine(_folder.FullName, "links.xlsx");
        File.WriteAllBytes(
            path,
            Sheets.Workbook(("Notes", false, "Contents"), ("Links", false, "Backbone\nsource|target|latency (ms)\nNew York|Oslo|40"))
        );
        GraphFile.Read(path, new() { Sheet = "Links" }).Milliseconds()!.Value.ShouldBe([40.0]);
        Should.Throw<InputException>(() => GraphFile.Read(path)).Message.ShouldEndWith("'sheet' selects another: Links");
    }

    [Fact]
    public void In_a_code_page_are_refused_until_it_is_named()
    {
        string path = Path.Combine(_folder.FullName, "links.csv");
        File.WriteAllBytes(path, System.Text.CodePagesEncodingProvider.Instance.GetEncoding(1250)!.GetBytes("source,target\nŁódź,Brno\n"));
        Should.Throw<InputException>(() => GraphFile.Read(path)).Message.ShouldMatch("the byte 0xA3, .* as UTF-8 .* or set 'encoding'");
        GraphFile.Read(path, new() { Encoding = "windows-1250" }).Graph.Names.ShouldBe(["Łódź", "Brno"]);
    }

    [Fact]
    public void Have_one_node_for_names_that_look_the_same_and_two_for_others()
    {
        GraphFile.Parse("Z\u00FCrich,St. Gallen\nZu\u0308rich,Bern\nBern,St.\u00A0Gallen\n", "links.csv").Graph.Nodes.ShouldBe(3);
        GraphFile.Parse("1.1 1.10\n1.10 1.0\n1.0 1\n", "links.txt").Graph.Names.ShouldBe(["1.1", "1.10", "1.0", "1"]);
    }

    [Fact]
    public void Are_adjacency_lists_where_the_ending_says_so()
    {
        const string Prism = "0 1 2 3\n1 0 2 4\n2 0 1 5\n3 0 4 5\n4 1 3 5\n5 2 3 4\n";
        GraphFile.Parse(Prism, "prism.adjlist").Graph.Edges.Length.ShouldBe(9);
        GraphFile.Parse(Prism, "prism.edges").Graph.Edges.Length.ShouldBe(5);
    }

    [Fact]
    public void May_begin_with_the_number_of_nodes()
    {
        GraphFile.Parse("3\n0 1\n1 0\n1 2\n2 1\n", "net.edges").Graph.Edges.ShouldBe([new Edge(0, 1), new Edge(1, 2)]);
        Should
            .Throw<InputException>(() => GraphFile.Parse("4\n0 1\n1 2\n", "net.edges"))
            .Message.ShouldEndWith("4 nodes, as the first line says");
    }
}
