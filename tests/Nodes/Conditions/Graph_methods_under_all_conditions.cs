using System.Collections.Concurrent;
using Gossip.Nodes.Engines.State;
using Gossip.Topology;

namespace Gossip.Nodes.Tests.Conditions;

/// <summary>
/// Each method on a graph, on sorted rows, against each condition and against pairs of them. Four simulated processes run the real nodes
/// and clocks. A cell passes if it ends as near the pooled answer as the undisturbed run does:
/// <list type="bullet">
/// <item>DADAO reaches 1e-4 within <see cref="MoreUnits"/> times the units (1.3 with cheap gradients alone), and never strays ten times as far on the way;</item>
/// <item>the other methods, which end beside the optimum, end at most <see cref="FurtherOff"/> of its length further from it.</item>
/// </list>
/// </summary>
public class Graph_methods_under_all_conditions
{
    private const double Goal = 1e-4;
    private const double MoreUnits = 1.6;
    private const double FurtherOff = 0.1;

    private static readonly string[] s_methods = ["dadao", "dadao tuned", "ad-psgd", "a2cid2", "sea-omd", "dadao certified"];

    private static readonly ConcurrentDictionary<(string, string, ulong), Result> s_calm = new();

    /// <summary>What each condition does when it begins, a fifth into the run.</summary>
    private static readonly Dictionary<string, Action<SimulatedCluster>> s_conditions = new()
    {
        ["slow node"] = run => run.GradientSeconds = node => node == run.Nodes - 1 ? 0.1 : 0.02,
        ["link slows"] = run => Spoil(run, new(Delay: 0.15)),
        ["link thins"] = run => Spoil(run, new(Busy: 0.02)),
        ["link loses"] = run => Spoil(run, new(Lost: 0.2)),
        ["link heals"] = run => Spoil(run, new(Delay: 0.15), seconds: 20),
        ["link is cut"] = run => Spoil(run, new(Lost: 1), seconds: 8),
        ["pause"] = run => run.Pause(0, 3),
        ["quick return"] = run => run.Kill(3, returnsAfter: 3),
        ["late return"] = run => run.Kill(3, returnsAfter: 10.2, mostUnits: 40),
    };

    public static TheoryData<string, string> Graphs =>
        [
            .. (
                from graph in (string[])["grid:4x4", "ring:16", "barbell:16", "star:16", "complete:16", "path:8", "torus:4x4"]
                from method in s_methods
                select (method, graph)
            ).Few(),
        ];

    public static TheoryData<string, string> Cells
    {
        get
        {
            string[] pairs =
            [
                "slow node + link heals",
                "slow node + late return",
                "slow node + pause",
                "link loses + pause",
                "link slows + quick return",
                "link thins + slow node",
            ];
            return [.. (from condition in s_conditions.Keys.Concat(pairs) from method in s_methods select (method, condition)).Few()];
        }
    }

    /// <summary>With dear gradients, every exchange is on time. Cheap ones make the unit as short as the machine allows.</summary>
    [Theory]
    [MemberData(nameof(Graphs))]
    public void Cheap_gradients_on_an_idle_machine_change_nothing(string method, string graph) =>
        Effort.Seeds(10, seed => Compare(method, graph, seed, _ => { }, moreUnits: 1.3));

    [Theory]
    [MemberData(nameof(Cells))]
    public void A_disturbed_run_ends_as_near_the_pooled_answer(string method, string conditions) => Effort.Seeds(16, seed =>
        {
            string graph = (seed + (ulong)conditions.Length) % 2 == 0 ? "ring:4" : "grid:2x4";
            Compare(method, graph, seed, run => Array.ForEach(conditions.Split(" + "), condition => s_conditions[condition](run)));
        });

    [Theory]
    [InlineData("ad-psgd")]
    [InlineData("a2cid2")]
    [InlineData("sea-omd")]
    public void Without_the_correction_a_slow_node_biases_the_model(string method) =>
        Play(method, "ring:4", 1, SortedRows.Length, s_conditions["slow node"], correctsSpeed: false).Distance.ShouldBeGreaterThan(0.25);

    /// <summary>Spoils the cable between the first two processes.</summary>
    private static void Spoil(SimulatedCluster run, Cable cable, double seconds = double.PositiveInfinity)
    {
        run.Cables = (one, other) => (one, other) == (0, 1) ? cable : new();
        run.After(seconds, () => run.Cables = (_, _) => new());
    }

    private static void Compare(string method, string graph, ulong seed, Action<SimulatedCluster> disturb, double moreUnits = MoreUnits)
    {
        Result calm = s_calm.GetOrAdd((method, graph, seed), _ => Play(method, graph, seed, SortedRows.Length, disturb: null));
        Result disturbed = Play(method, graph, seed, calm.Time, disturb);
        if (method.StartsWith("dadao", StringComparison.Ordinal))
        {
            disturbed.Distance.ShouldBeLessThan(Goal);
            disturbed.Time.ShouldBeLessThan(moreUnits * calm.Time);
            disturbed.Furthest.ShouldBeLessThan(10 * calm.Furthest);
        }
        else
        {
            calm.Distance.ShouldBeLessThan(0.1);
            disturbed.Distance.ShouldBeLessThan(calm.Distance + FurtherOff);
        }
    }

    /// <summary>A run to its end. Without a disturbance, gradients are so dear that no exchange is ever late.</summary>
    private static Result Play(
        string method,
        string graph,
        ulong seed,
        double length,
        Action<SimulatedCluster>? disturb,
        bool correctsSpeed = true
    )
    {
        RatedGraph rated = UniformRates.Smallest(GraphSpec.Parse(graph, seed));
        SortedRows rows = new(rated.Graph.Nodes, seed);
        Players players = rows.PlayersOf(method, correctsSpeed);
        using SimulatedCluster run = new(rated, players, processes: 4, seed);
        if (disturb is null)
            run.GradientSeconds = _ => 0.02;
        bool isExact = method.StartsWith("dadao", StringComparison.Ordinal);
        (double furthest, double worst, double lookedAt) = (0, 1, 0);
        List<double[]> means = [];
        while (!(IsOver() && run.IsWhole) && run.Time < 10 * SortedRows.Length && run.Now < 5000)
        {
            run.Run(Math.Min(run.Unit, 0.02));
            if (run.Time > length / 5 && disturb is not null)
            {
                disturb(run);
                disturb = null;
            }
            if (run.Time < lookedAt + 2 && !IsOver())
                continue;
            lookedAt = run.Time;
            furthest = Math.Max(furthest, worst = Worst());
            means.Add(MeanOf([.. run.Alive.Select(SimulatedCluster.EstimateOf)]));
        }
        // Plain steps jitter for ever, so their last quarter is averaged. A learner's last point is its result.
        double[] mean = method == "sea-omd" ? means[^1] : MeanOf(means[^(means.Count / 4)..]);
        return new(run.Time, isExact ? worst : rows.DistanceOf(mean), furthest);

        double Worst() => run.Alive.Max(node => rows.DistanceOf(SimulatedCluster.EstimateOf(node)));

        bool IsOver() =>
            isExact ? worst < Goal
            : method == "sea-omd" ? players.Nodes.All(node => ((ILiveState)node.Objective).RoundsLeft == 0)
            : run.Time >= SortedRows.Length;
    }

    private static double[] MeanOf(List<double[]> points) => [.. points[0].Select((_, c) => points.Average(x => x[c]))];

    private sealed record Result(double Time, double Distance, double Furthest);
}
