using Gossip.Core;
using Gossip.Experiments.Constraints;
using Gossip.Objectives;
using Gossip.Objectives.Dispatch;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

public sealed class A_shared_demand : IDisposable
{
    private readonly Bench _bench = new(File.ReadAllText(Repository.PathOf("examples/power-grid.yaml")));

    /// <summary>The first generator is within its limits, so its marginal cost is the price.</summary>
    [Theory]
    [InlineData]
    [InlineData("method=extra")]
    public void Has_the_price_and_the_outputs_that_SciPy_finds(params string[] changes)
    {
        IReadOnlyList<NodePrice> nodes = _bench.Run([$"folder={Repository.PathOf("examples")}", .. changes]).Dispatch!.Nodes;
        Dictionary<string, string>[] units = [.. Reference.Rows("composite", "dispatch.csv")];
        _bench.Column("dispatch.csv", "price").ShouldBe(Enumerable.Repeat(Reference.Number(units[0]["marginal_cost"]), 30), 1e-7);
        foreach (Dictionary<string, string> unit in units) nodes.Single(node => node.Node == unit["node"]).Output.ShouldBe(Reference.Number(unit["output"]), 1e-5);
    }

    [Fact]
    public void Is_met_at_the_optimum_whatever_the_costs()
    {
        Random draw = new(1);
        for (int trial = 0; trial < 500; trial++)
        {
            Generator[] units = [.. Enumerable.Range(0, 5).Select(_ => new Generator(Math.Pow(10, -5 * draw.NextDouble()), 200 * draw.NextDouble() - 20, 0, Math.Pow(10, 3 * draw.NextDouble())))];
            Bus[] buses = [.. units.Select(unit => new Bus(draw.NextDouble() * unit.Max, [unit]))];
            double price = new Problem(buses).Optimum.Point[0];
            buses.Sum(bus => bus.Output(price) - bus.Demand).ShouldBe(0, 1e-6, $"trial {trial}");
        }
    }

    [Fact]
    public void That_is_missed_at_a_nearly_right_price_is_told()
    {
        _bench.Write("grid.csv", "node,demand,min,max,quadratic,linear\n0,50,0,100,0.01,50\n");
        _bench.Run("problem.data=grid.csv", "graph=path:2", "method=extra", "stop.error=1e-3", "record.every=1").SlowdownCauses!.Single().ShouldContain("supply misses the demand");
    }

    [Fact]
    public void Does_not_replace_its_own_input()
    {
        _bench.Write("out/dispatch.csv", "node,demand,min,max,quadratic,linear\n0,1,0,5,1,1\n");
        Should.Throw<InputException>(() => _bench.Run("problem.data=out/dispatch.csv", "graph=path:2")).Message.ShouldContain("would replace");
        _bench.Column("dispatch.csv", "max").ShouldBe([5]);
    }

    [Theory]
    [InlineData("0,9,0,5,1,1", "a demand of 9, expected more than 0 and less than 5")]
    [InlineData("7,1,0,5,1,1", "line 2: found node '7'")]
    [InlineData("0,1,0,5,0,1", "with linear costs")]
    [InlineData("0,1,0,,1,1", "nothing in column max")]
    public void With_a_mistake_is_refused(string row, string expected)
    {
        _bench.Write("grid.csv", $"node,demand,min,max,quadratic,linear\n{row}\n");
        Should.Throw<InputException>(() => Setup.Of(_bench.Read("problem.data=grid.csv", "graph=path:2"))).Message.ShouldContain(expected);
    }

    public void Dispose() => _bench.Dispose();
}
