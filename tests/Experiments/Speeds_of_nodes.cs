using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

public sealed class Speeds_of_nodes : IDisposable
{
    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData("{ 2: 0.5 }", new[] { 1, 0.5, 1 })]
    [InlineData("[0.5, 0.25]", new[] { 0.5, 0.25, 1 })]
    public void Belong_to_names_or_come_in_order(string speed, double[] expected)
    {
        File.WriteAllText(_temp["net.edges"], "1 2\n2 3\n");
        File.WriteAllText(_temp["q.csv"], "1,0,1\n2,1,0\n1.5,3,1\n");
        Experiment experiment = Experiment.Parse("problem: { data: q.csv, loss: quadratic }\ngraph: net.edges\nstop: { time: 1 }\n", _temp["run.yaml"], [$"nodes.speed={speed}"]);
        using Setup setup = Setup.Of(experiment);
        ((GossipSetup)setup).Machines.Speeds.ShouldBe(expected);
    }
}
