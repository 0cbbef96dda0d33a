using Gossip.Core;
using Gossip.Objectives;
using Gossip.Runs.Results;
using Gossip.Topology;
using Gossip.Topology.Files;

namespace Gossip.Experiments.Tests;

/// <summary>Any name survives the files that Gossip writes, and none becomes a formula or a command.</summary>
public sealed class Names_stay_text
{
    private static readonly string[] s_pieces =
    [
        "=",
        "+",
        "-",
        "@",
        "'",
        "\"",
        "%",
        "#",
        " #",
        "{",
        "{'",
        ",",
        ";",
        "|",
        "\t",
        "\n",
        "\u0001",
        "\u001b",
        "&amp;",
        "_x0041_",
        "<",
        "a b",
        "ü",
        "1",
    ];

    [Theory]
    [InlineData("=1+1", "\"'=1+1\"")]
    [InlineData("@SUM(A1)", "\"'@SUM(A1)\"")]
    [InlineData("-ve", "\"'-ve\"")]
    [InlineData("-1.5", "-1.5")]
    public void A_formula_gets_an_apostrophe_and_a_number_does_not(string text, string cell) => LineCells.Quoted(text).ShouldBe(cell);

    [Fact]
    public void Labels_are_read_back_unchanged()
    {
        string[] labels = ["'=2", "+x", "=1+1", "@SUM(A1)"];
        string path = Path.GetTempFileName();
        File.WriteAllLines(path, labels.Select((label, k) => $"{k},{LineCells.Quoted(label)}").Prepend("a,y"));
        IReadOnlyList<string>? texts = DataFile.Read(path).Texts;
        File.Delete(path);
        texts.ShouldBe(labels);
    }

    [Fact]
    public void Drawn_names_survive_edge_lists_and_GraphML()
    {
        Random random = new(1);
        for (int k = 0; k < 300; k++)
        {
            string[] names = [.. "pqrs".Select(letter => $"{string.Concat(random.GetItems(s_pieces, random.Next(4)))}{letter}".Trim())];
            Graph graph = new(4, [new(0, 1), new(1, 2), new(2, 3)], "path") { Names = [.. names] };
            string links = string.Concat(
                graph.Edges.Select(edge => $"{LineCells.Quoted(names[edge.I])},{LineCells.Quoted(names[edge.J])},1,2\n")
            );
            GraphFile.Parse($"source,target,rate,time\n{links}", "links.edges").Graph.Names.ShouldBe(names);
            GraphFile.Parse(GraphExport.GraphMl(new(graph, [1, 1, 1]), null), "links.graphml").Graph.Names.ShouldBe(names);
        }
    }

    [Fact]
    public void A_message_shows_control_characters() =>
        InputException.At("t.csv", "'\u001b[2J'", "a number").Message.ShouldBe(@"t.csv: found '\x1b[2J', expected a number");
}
