using Gossip.Objectives;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Rounds.Tests;

public sealed class The_reference_counts
{
    private static readonly Dictionary<string, Problem> Problems = new() { ["linear"] = Counting.Problem("linear", Repository.Root), ["logistic"] = Counting.Problem("logistic", Repository.Root) };

    public static TheoryData<string, string, int, int> Linear =>
        [.. Reference.Rows("baselines", "counts.csv").Where(row => row["problem"] == "linear" && (row["method"], row["graph"]) != ("continuized", "barbell:16")).Some()
            .Select(row => (row["graph"], row["method"], int.Parse(row["gradients"]), int.Parse(row["communications"])))];

    public static TheoryData<string, int, int> Logistic =>
        [.. Reference.Rows("baselines", "counts.csv").Where(row => row["problem"] == "logistic").Select(row => (row["graph"], int.Parse(row["gradients"]), int.Parse(row["communications"])))];

    [Theory]
    [MemberData(nameof(Linear))]
    public void Are_met_within_a_tenth(string graph, string method, int gradients, int communications)
    {
        (long g, long c) = method == "continuized"
            ? Counting.Continuized(Problems["linear"], Counting.Constant(graph), 5)
            : Counting.InRounds(method, Problems["linear"], Counting.Constant(graph));
        ((double)g).ShouldBeInRange(0.9 * gradients, 1.1 * gradients);
        ((double)c).ShouldBeInRange(0.9 * communications, 1.1 * communications);
    }

    /// <summary>The method's own pace is slower by up to √2 than the published code's, which diverges where L/μ is large.</summary>
    [Theory]
    [InlineData("star:16", 308)]
    [InlineData("complete:16", 253)]
    [InlineData("ring:16", 648)]
    [InlineData("path:16", 1267)]
    [InlineData("grid:4x4", 429)]
    public void Of_the_continuized_method_rise_by_less_than_the_slower_pace(string graph, int communications) =>
        ((double)Counting.Continuized(Problems["linear"], Counting.Constant(graph), 5, pace: 1).Communications).ShouldBeInRange(communications, Math.Sqrt(2) * communications);

    /// <summary>
    /// The reference's code begins with y and m at random. On these logistic data nodes hardly differ, so that what it counts is mostly
    /// how long the start takes to fade; from zero ADOM+ needs half as many, and those of the literal method to the round.
    /// </summary>
    [Theory]
    [MemberData(nameof(Logistic))]
    public void On_logistic_data_are_met_from_the_start_at_random_and_halved_from_zero(string graph, int gradients, int communications)
    {
        Problem problem = Problems["logistic"];
        (long g, long c) = Counting.InRounds("adom-plus-mc-published", problem, Counting.Constant(graph));
        ((double)g).ShouldBeInRange(0.9 * gradients, 1.1 * gradients);
        ((double)c).ShouldBeInRange(0.9 * communications, 1.1 * communications);

        (g, c) = Counting.InRounds("adom-plus-mc", problem, Counting.Constant(graph));
        ((double)g).ShouldBeLessThan(0.6 * gradients);
        ((double)c / g).ShouldBe((double)communications / gradients, 1e-9);
        double goal = Counting.Accuracy * Counting.Origin(problem);
        int rounds = 1 + Literal.Of("adom-plus-mc", problem, GraphSpec.Parse(graph, 0)).TakeWhile(x => Distance(x, problem) > goal).Count();
        g.ShouldBe(16 * rounds);
    }

    /// <summary>
    /// The reference scales the step of y on an edge by its resistance over the largest, which on a barbell makes most of its steps
    /// small. With that the count is the reference's; with the step of every edge alike, as here, it takes fewer.
    /// </summary>
    [Fact]
    public void Of_the_continuized_method_on_a_barbell_come_from_smaller_steps_there()
    {
        Problem problem = Problems["linear"];
        TimeVaryingGraph schedule = Counting.Constant("barbell:16");
        (_, long ours) = Counting.Continuized(problem, schedule, 5);
        int[] scaled = [.. Enumerable.Range(1, 5).Select(seed => LiteralContinuized.Exchanges(problem, schedule.Graphs[0], (ulong)seed, scales: true)).Order()];
        int[] alike = [.. Enumerable.Range(1, 5).Select(seed => LiteralContinuized.Exchanges(problem, schedule.Graphs[0], (ulong)seed, scales: false)).Order()];
        ((double)scaled[2]).ShouldBeInRange(0.9 * 1806, 1.1 * 1806);
        ((double)ours).ShouldBeInRange(0.9 * alike[2], 1.1 * alike[2]);
        ours.ShouldBeLessThan(1806);
    }

    private static double Distance(Matrix<double> x, Problem problem) =>
        Enumerable.Range(0, problem.Nodes).Average(i => x.Row(i).Select((value, c) => Math.Pow(value - problem.Optimum.Point[c], 2)).Sum());
}
