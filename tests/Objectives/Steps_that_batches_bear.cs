using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Tests;

/// <summary>Against an independent implementation on the bundled data (tests/data/README.md), and closed forms.</summary>
public sealed class Steps_that_batches_bear
{
    public static TheoryData<string, string, string> Thresholds => Rows("stability.csv", 0);

    public static TheoryData<string, string, string> Contracting => Rows("rates.csv", 1);

    [Theory]
    [MemberData(nameof(Thresholds))]
    public void The_largest_stable_step_is_exact(string loss, string settings, string expected)
    {
        (double rate, bool isExact) = Cancer(loss, settings).StableRate!.Value;
        isExact.ShouldBeTrue();
        rate.ShouldBe(Reference.Number(expected), 1e-8 * Reference.Number(expected));
    }

    [Theory]
    [MemberData(nameof(Contracting))]
    public void Up_to_2_over_the_batches_smoothness_every_step_brings_nearer(string loss, string settings, string expected)
    {
        Curvature curvature = Cancer(loss, settings).Curvature;
        // what changes no step is not refined
        if (2 / Reference.Number(expected) > 2 * curvature.L) (2 / curvature.Batch).ShouldBe(Reference.Number(expected), 1e-8);
        else curvature.Step().ShouldBe(1 / (2 * curvature.L));
    }

    /// <summary>Every direction is a problem of its own: η* = 2/(d max h), of softmax with equal classes h = |a|²/C.</summary>
    [Theory]
    [InlineData("least-squares", 2.0)]
    [InlineData("logistic", 0.25)]
    [InlineData("softmax", 1.0 / 3)]
    public void Rows_at_right_angles(string loss, double curvature)
    {
        double[] features = [1, 0, 0, 0, 2, 0, 0, 0, 3], targets = loss == "softmax" ? [0, 1, 2] : [1, -1, 1];
        Table table = new("made up", ["a", "b", "c"], features, targets);
        IFiniteSum sum = loss switch
        {
            "least-squares" => new LeastSquares(table),
            "logistic" => new Logistic(table),
            _ => LinearClassifier.OfSoftmax(table, 3),
        };
        new Minibatch(sum, 1, new(1, Core.RandomStreamId.Minibatch, 0)).StableRate(() => new double[Core.Padding.Of(sum.Dimension)])!.Value.Rate.ShouldBe(2 / (9 * curvature), 1e-10);
    }

    private static TheoryData<string, string, string> Rows(string file, int place) =>
        [.. Reference.Rows("batches", file).Select(r => (r["problem"], r["settings"], r["values"].Split(' ')[place]))];

    private static Problem Cancer(string loss, string settings)
    {
        string[] parts = settings.Split(' ', '=');
        return new ProblemOptions
        {
            Data = Repository.PathOf("examples/data/breast_cancer.csv"),
            Loss = loss,
            L2 = Reference.Number(parts[1]),
            Batch = int.Parse(parts[3]),
            Nodes = 1,
            Standardise = true,
        }.Build();
    }
}
