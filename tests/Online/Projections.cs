using CsCheck;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;

namespace Gossip.Online.Tests;

/// <summary>Against closed forms and against every other point that was tried.</summary>
public sealed class Projections
{
    private static readonly Gen<double[]> s_points = Gen.Double[-3, 3].Array[4];

    public static TheoryData<string> Names => ["ball", "box", "simplex", "ellipsoid"];

    private static Domain Of(string name) => name switch
    {
        "ball" => new Ball(0.7),
        "box" => new Box(-0.3, 0.8),
        "simplex" => new Simplex(),
        _ => new Ellipsoid([0.5, 1, 4, 9], 1.2),
    };

    [Theory]
    [MemberData(nameof(Names))]
    public void Lie_inside_and_no_other_point_is_nearer(string name)
    {
        Domain domain = Of(name);
        Gen.Select(s_points, s_points.Array[20]).Sample((y, others) =>
        {
            double[] x = Projected(domain, y);
            domain.Violation(x, 4).ShouldBeLessThan(1e-12);
            // ⟨y − x, z − x⟩ ≤ 0 for all z inside says that x is the nearest (the obtuse angle)
            foreach (double[] other in others)
            {
                double[] z = Projected(domain, other);
                Enumerable.Range(0, 4).Sum(k => (y[k] - x[k]) * (z[k] - x[k])).ShouldBeLessThan(1e-10);
            }
        });
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Leave_points_inside_where_they_are(string name)
    {
        Domain domain = Of(name);
        s_points.Sample(y =>
        {
            double[] x = Projected(domain, y), again = Projected(domain, x[..4]);
            for (int k = 0; k < 4; k++) again[k].ShouldBe(x[k], 1e-12);
        });
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void And_minimisers_of_linear_functions_are_below_all_others(string name)
    {
        Domain domain = Of(name);
        Gen.Select(s_points, s_points.Array[20]).Sample((g, others) =>
        {
            double[] x = new double[8], padded = [.. g, 0, 0, 0, 0];
            domain.Minimise(padded, x, 4);
            domain.Violation(x, 4).ShouldBeLessThan(1e-12);
            foreach (double[] other in others)
                g.Zip(x, (a, b) => a * b).Sum().ShouldBeLessThan(g.Zip(Projected(domain, other), (a, b) => a * b).Sum() + 1e-12);
        });
    }

    [Fact]
    public void Of_a_point_by_hand_onto_the_simplex()
    {
        double[] x = Projected(new Simplex(), [0.5, 1.2, -0.3]);
        x[0].ShouldBe(0.15, 1e-15);
        x[1].ShouldBe(0.85, 1e-15);
        x[2].ShouldBe(0);
    }

    [Fact]
    public void Onto_the_simplex_end_where_a_coordinate_is_the_threshold_itself()
    {
        double[] tenths = [.. Enumerable.Range(-20, 51).Select(k => k / 10.0)];
        foreach (double a in tenths)
        foreach (double b in tenths)
        foreach (double c in tenths)
            new Simplex().Violation(Projected(new Simplex(), [a, b, c, 1 - a]), 4).ShouldBeLessThan(1e-14);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void In_a_diagonal_norm_satisfy_the_obtuse_angle_of_that_norm(bool isBall)
    {
        Domain domain = isBall ? new Ball(0.7) : new Box(-0.3, 0.8);
        Gen.Select(s_points, Gen.Double[0.01, 20].Array[4], s_points.Array[20]).Sample((y, a, others) =>
        {
            double[] x = [.. y, 0, 0, 0, 0];
            domain.TryProject(x, (double[])[.. a, 0, 0, 0, 0], 4).ShouldBeTrue();
            domain.Violation(x, 4).ShouldBeLessThan(1e-12);
            foreach (double[] other in others)
            {
                double[] z = Projected(domain, other);
                Enumerable.Range(0, 4).Sum(k => a[k] * (y[k] - x[k]) * (z[k] - x[k])).ShouldBeLessThan(1e-9);
            }
        });
    }

    private static double[] Projected(Domain domain, double[] y)
    {
        double[] x = new double[8];
        y.CopyTo(x, 0);
        domain.Project(x, y.Length);
        return x;
    }
}
