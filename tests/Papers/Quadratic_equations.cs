using Gossip.Core;
using Gossip.Methods.Proximal;
using Gossip.Papers.Equalities;

namespace Gossip.Papers.Tests;

/// <summary>The nodes' parabolas have the mean centre (3, 4, 12): the optimum is the point of the set that is nearest to it.</summary>
public sealed class Quadratic_equations : IDisposable
{
    private readonly Bench _bench = new("problem: { data: q.csv, loss: quadratic }\nlocal: { domain: { 1: { quadrics: c.csv } } }\nmethod: nids\ngraph: ring:4\nstop: { time: 300 }\nrecord: { state: true }");

    public Quadratic_equations() => _bench.Write("q.csv", "1,2,4,12\n1,4,4,11\n1,3,5,13\n1,3,3,12");

    [Theory]
    [InlineData("1,1,1,0,0,0,100", 30.0 / 13, 40.0 / 13, 120.0 / 13)]
    [InlineData("1,1,1,0,0,0,225", 45.0 / 13, 60.0 / 13, 180.0 / 13)]
    [InlineData("1,1,1,0,0,0,676", 6, 8, 24)]
    [InlineData("1,1,1,0,0,0,160\n0,0,0,0,0,1,12", 2.4, 3.2, 12)]
    [InlineData("1,1,1,0,0,0,160\n1,1,0,0,0,0,16", 2.4, 3.2, 12)]
    [InlineData("1,0,0,0,1,0,0,0,0,0,0,0,16", 2.4, 3.2, 12)]
    public void Of_one_node_lead_all_to_the_nearest_point(string equations, double x, double y, double z)
    {
        _bench.Write("c.csv", equations);
        _bench.Run().Error.ShouldBeLessThan(1e-16);
        foreach (double[] estimate in _bench.Estimates()) estimate.ShouldBe([x, y, z], 1e-8);
    }

    /// <summary>Lagrange: the way to the centre is along the normal (y, x) of the hyperbola xy = 6.</summary>
    [Fact]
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

    [Fact]
    public void Beside_the_set_of_another_node_are_refused() =>
        Should.Throw<InputException>(() => _bench.Run("local.domain={ 1: { quadrics: c.csv }, 2: nonnegative }")).Message.ShouldContain("one node");

    /// <summary>Without an optimum to find, a node is the first to project.</summary>
    [Theory]
    [InlineData("runtime=sequential")]
    [InlineData("runtime=actors")]
    [InlineData("method=dadao")]
    public void Without_a_solution_end_the_run(string change)
    {
        _bench.Write("c.csv", "1,1,1,0,0,0,-1");
        Should.Throw<InputException>(() => _bench.Run("record.optimum=never", change)).Message.ShouldContain("no solution");
    }

    /// <summary>The equations hold at a drawn point, so the projection is no farther than that.</summary>
    [Theory]
    [InlineData(10, 1)]
    [InlineData(6, 3)]
    public void Are_met_when_drawn_at_random(int d, int count)
    {
        Draws draws = new CounterStream(1).From();
        string[] names = [.. Enumerable.Range(0, d).Select(k => $"x{k}")];
        for (int trial = 0; trial < 100; trial++)
        {
            double[] known = Drawn(d), v = [.. Drawn(d).Select(each => each * (1 + trial))], p = [.. v];
            double[][] rows = [.. Enumerable.Range(0, count).Select(_ => Drawn(d * d + d))];
            new Quadrics("c").On(new Coefficients(names, names, 1, $"trial {trial}", _ => [.. rows.Select(row => new NumberRow("c", null, [.. row, Left(row, known)]))])).Prox(p, 0);
            foreach (double[] row in rows) Left(row, p).ShouldBe(Left(row, known), 1e-8);
            p.Zip(v, (a, b) => (a - b) * (a - b)).Sum().ShouldBeLessThan(known.Zip(v, (a, b) => (a - b) * (a - b)).Sum());
        }

        double[] Drawn(int length) => [.. Enumerable.Range(0, length).Select(_ => draws.Normal())];
        double Left(double[] row, double[] x) => row.Select((each, k) => each * x[k % d] * (k < d * d ? x[k / d] : 1)).Sum();
    }

    /// <summary>The points of a grid lie on the axes, at the centre and beyond the centres of curvature. No point of a fine scan of the curve may be nearer.</summary>
    [Theory]
    [InlineData("ellipse", 1)]
    [InlineData("hyperbola", 1)]
    [InlineData("parabola", 1)]
    [InlineData("ellipse", 1e4)]
    [InlineData("hyperbola", 1e-4)]
    public void Project_onto_the_nearest_of_all_points(string curve, double scale)
    {
        (double[] row, Func<double, (double X, double Y)> at) = curve switch
        {
            "ellipse" => (new double[] { 1, 0, 0, 25, 0, 0, 25 }, (Func<double, (double, double)>)(t => (5 * Math.Cos(t), Math.Sin(t)))),
            "hyperbola" => ([0, 1, 0, 0, 0, 0, 6], t => (t, 6 / t)),
            _ => ([1, 0, 0, 0, 0, -1, 0], t => (t, t * t)),
        };
        (double X, double Y)[] scan = [.. Enumerable.Range(-5000, 10000).Select(k => at((k + 0.5) / 100))];
        IProximal set = new Quadrics("c").On(new Coefficients(["x", "y"], ["x", "y"], 1, "here", _ => [new("c", null, [.. row[..4], scale * row[4], scale * row[5], scale * scale * row[6]])]));
        double[] grid = [-30, -6.4, -2, -0.01, 0, 0.5, 1, 4.8, 6.3, 6.4, 30];
        foreach ((double x, double y) in grid.SelectMany(x => grid.Select(y => (x, y))))
        {
            double[] p = [scale * x, scale * y];
            set.Prox(p, 0);
            (double u, double w) = (p[0] / scale, p[1] / scale);
            (row[0] * u * u + row[1] * u * w + row[3] * w * w + row[5] * w).ShouldBe(row[6], 1e-9);
            double.Hypot(u - x, w - y).ShouldBeLessThan(Math.Sqrt(scan.Min(q => (q.X - x) * (q.X - x) + (q.Y - y) * (q.Y - y))) + 1e-9);
        }
    }

    /// <summary>F is |x − c|²/2 and a constant, and the nearest point of the sphere is 2c.</summary>
    [Fact]
    public void Have_the_true_suboptimality_where_the_centre_is_inside()
    {
        _bench.Write("c.csv", "1,1,1,0,0,0,676");
        _bench.Write("x0.csv", Enumerable.Repeat<double[]>([26, 0, 0], 4));
        _bench.Run("start={ from: x0.csv }", "stop.time=1");
        _bench.Column("metrics.csv", "suboptimality")[0].ShouldBe((23 * 23 + 4 * 4 + 12 * 12 - 169) / 2.0, 1e-6);
    }

    public void Dispose() => _bench.Dispose();
}
