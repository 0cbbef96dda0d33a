using Gossip.Core;
using Gossip.Runs.Building;

namespace Gossip.Experiments.Tests;

public sealed class Rows_of_named_nodes : IDisposable
{
    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData("Rome,London\nLondon,Paris\n", "Rome London Paris")]
    [InlineData("c,a\na,b\n", "London Paris Rome")]
    public void Go_to_the_node_of_their_name(string links, string expected) => Owners(links).ShouldBe(expected.Split(' '));

    [Fact]
    public void Are_missed_at_a_node_without_any() =>
        Should.Throw<InputException>(() => Owners("Roma,London\nLondon,Paris\n")).Message.ShouldContain("found no rows of node Roma, expected clients with the names of the graph's nodes (did you mean 'Rome'?)");

    private string?[] Owners(string links)
    {
        File.WriteAllText(_temp["net.csv"], links);
        File.WriteAllText(_temp["rows.csv"], "city,a,y\nParis,1,2\nLondon,2,1\nRome,3,5\nRome,4,3\n");
        Experiment experiment = Experiment.Parse(
            Paper.Of("problem: { data: rows.csv, loss: least-squares, client-column: city }\ngraph: net.csv\nstop: { time: 1 }\n"),
            _temp["run.yaml"]);
        return [.. Problems.Options(experiment, 3).ReadTables().Nodes.Select(table => table.Owner)];
    }
}
