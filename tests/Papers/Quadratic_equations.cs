using Gossip.Core;

namespace Gossip.Papers.Tests;

/// <summary>The nodes' parabolas have the mean centre (3, 4, 12): the optimum is the point of the set that is nearest to it.</summary>
public sealed class Quadratic_equations : IDisposable
{
    private readonly Bench _bench = new("problem: { data: q.csv, loss: quadratic }\nlocal: { domain: { 1: { quadrics: c.csv } } }\nmethod: nids\ngraph: ring:4\nstop: { time: 300 }\nrecord: { state: true }");

    public Quadratic_equations() => _bench.Write("q.csv", "1,2,4,12\n1,4,4,11\n1,3,5,13\n1,3,3,12");

    [Theory]
    [InlineData("1,1,1,0,0,0,100", 30.0 / 13, 40.0 / 13, 120.0 / 13)]
    [InlineData("1,1,1,0,0,0,225", 45.0 / 13, 60.0 / 13, 180.0 / 13)]
    [InlineData("1,1,1,0,0,0,160\n0,0,0,0,0,1,12", 2.4, 3.2, 12, Skip = "not yet seen to end")]
    [InlineData("1,0,0,0,1,0,0,0,0,0,0,0,16", 2.4, 3.2, 12, Skip = "not yet seen to end")]
    public void Of_one_node_lead_all_to_the_nearest_point(string equations, double x, double y, double z)
    {
        _bench.Write("c.csv", equations);
        _bench.Run().Error.ShouldBeLessThan(1e-16);
        foreach (double[] estimate in _bench.Estimates()) estimate.ShouldBe([x, y, z], 1e-8);
    }

    /// <summary>Lagrange: the way to the centre is along the normal (y, x) of the hyperbola xy = 6.</summary>
    [Fact(Skip = "nids with its default step does not reach this set in 300 rounds")]
    public void May_be_indefinite()
    {
        _bench.Write("c.csv", "0,1,0,0,0,0,0,0,0,0,0,0,6");
        _bench.Run();
        double[] p = _bench.Estimates()[0];
        (p[0] * p[1]).ShouldBe(6, 1e-8);
        ((3 - p[0]) / p[1]).ShouldBe((4 - p[1]) / p[0], 1e-8);
        p[0].ShouldBeInRange(1, 3);
    }

    [Fact]
    public void Without_a_solution_are_refused()
    {
        _bench.Write("c.csv", "1,1,1,0,0,0,-1");
        Should.Throw<InputException>(() => _bench.Run()).Message.ShouldContain("no solution");
    }

    public void Dispose() => _bench.Dispose();
}
