using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;
using Gossip.Nodes.Engines.Online;
using Gossip.Objectives;
using Gossip.Objectives.Streams;

namespace Gossip.Online.Tests;

/// <summary>
/// The best fixed points of rows, whatever their units. A convex loss F proves its own minimum: F(x) − F(u) is at most ⟨∇F(x), x − v⟩, where v is the point of the
/// domain that is least along the gradient (Frank and Wolfe, 1956).
/// </summary>
public sealed class Best_points
{
    private const int Rows = 60, Features = 4;

    public static TheoryData<string, string> Cases => new((
        from loss in (string[])["least-squares", "logistic", "huber", "poisson", "squared-hinge", "softmax", "multi-output-least-squares"]
        from domain in (string[])["ball", "wide ball", "box", "simplex", "ellipsoid"]
        select (loss, domain)).ToArray());

    /// <summary>This bound falls with the square root of what is left to gain, and is met by all but one in 28,000 seeds.</summary>
    [Theory]
    [MemberData(nameof(Cases))]
    public void Leave_nothing_to_gain(string loss, string set)
    {
        for (ulong seed = 1; seed <= 5; seed++) Check(loss, set, seed);
    }

    private static void Check(string loss, string set, ulong seed)
    {
        using TableStream stream = Stream(loss, seed);
        int d = stream.Dimension;
        Domain domain = set switch
        {
            "ball" => new Ball(0.3),
            "wide ball" => new Ball(1000),
            "box" => new Box(-0.2, 0.7),
            "simplex" => new Simplex(),
            _ => new Ellipsoid([.. Enumerable.Range(1, d).Select(k => (double)k)], 0.5),
        };
        double[] x = BestPoint.Of(stream, domain, 1, Rows)!, gradient = new double[x.Length], one = new double[x.Length], v = new double[x.Length];
        double value = 0;
        while (stream.Next())
        {
            value += stream.Gradient(x, one);
            Vectors.Add(1, one, gradient);
        }
        domain.Violation(x, d).ShouldBeLessThan(1e-9);
        domain.Minimise(gradient, v, d);
        (Vectors.Dot(gradient, x) - Vectors.Dot(gradient, v)).ShouldBeLessThan(1e-5 * (1 + Math.Abs(value)), $"at a loss of {value}");
    }

    /// <summary>Rows of features whose units are far apart.</summary>
    private static TableStream Stream(string loss, ulong seed)
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Stream, 0).From();
        int outputs = loss == "multi-output-least-squares" ? 2 : 1;
        // exp(t) of features like these would have no values
        double[] units = [1, loss == "poisson" ? 10 : 300, 0.01, 1], features = new double[Rows * Features], targets = new double[Rows * outputs];
        for (int r = 0; r < Rows; r++)
        {
            for (int k = 0; k < Features; k++) features[r * Features + k] = units[k] * (k == 3 ? 1 : draws.Normal() + 1);
            for (int k = 0; k < outputs; k++)
                targets[r * outputs + k] = loss switch
                {
                    "logistic" or "squared-hinge" => draws.Uniform() < 0.6 ? 1 : -1,
                    "poisson" or "softmax" => draws.Below(3),
                    _ => 5 * draws.Normal() + features[r * Features] + 0.01 * features[r * Features + 1],
                };
        }
        Table table = new("rows", ["a", "b", "c", "one"], features, targets, outputs: outputs);
        return new(table, RowsLoss.Named(loss).OfRow(loss == "softmax" ? 3 : loss == "multi-output-least-squares" ? 2 : 0), new());
    }
}
