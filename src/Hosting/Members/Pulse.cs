using System.Text.Json;
using Gossip.Experiments.Measures;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>The time, counters and stop requests of all members, collected by one small sum. It has no number that comes from rows.</summary>
/// <param name="Counts">What the members have done since their last pulse.</param>
/// <param name="Maxima">The greatest of what each member says.</param>
internal sealed record Pulse(RunCounts Counts, NamedSums Maxima)
{
    /// <summary>About the bytes that a pulse sends along one edge of the tree.</summary>
    public const int Bytes = 2 * (SumLane.Overhead + 212);

    public ClockReading Reading => new(Maxima["clock"], Maxima["with all"]);

    /// <summary>The seconds of the training.</summary>
    public double Seconds => Maxima["seconds"];

    /// <summary>The longest unit of time, in seconds.</summary>
    public double Unit => Maxima["unit"];

    /// <summary>The longest that the last measurement took at a member, in seconds.</summary>
    public double MeasuringSeconds => Maxima["measuring"];

    /// <summary>The latest term of a server; 0 while nobody holds one.</summary>
    public double Term => Maxima["term"];

    /// <summary>The rounds of the server, or of the learner that has played fewest.</summary>
    public double Rounds => Math.Abs(Maxima["rounds"]);

    public double Updates => Maxima["updates"];

    /// <summary>The most privacy that a node has spent; NaN without privacy.</summary>
    public double Epsilon => Maxima["epsilon"];

    public bool IsBudgetSpent => Maxima["spent"] > 0;

    public bool IsStopping => Maxima["stopping"] > 0;

    /// <summary>Whether some node may still have an old model, so that the mean of the models is not the run's.</summary>
    public bool IsStarting => Maxima["starting"] > 0;

    /// <summary>Whether the <see cref="MemberRoll"/> suits the nodes of all members, and is the same at all.</summary>
    public bool IsSettled => Maxima["unsettled"] == 0 && HasOneRoll;

    /// <summary>Whether all members know of the same nodes that are given up or excluded.</summary>
    public bool HasOneRoll => Maxima["roll"] == -Maxima["minus roll"];

    public bool HasStalled => Maxima["stalled"] > 0;

    /// <summary>Whether a local round in a pool takes far longer than usual.</summary>
    public bool HasLateRound => Maxima["late"] > 0;

    /// <summary>The estimate of the nodes' stage, where the constants are adaptive.</summary>
    public double ExcessLoss => Maxima["excess"] >= 0 ? Maxima["excess"] : double.NaN;

    /// <summary>Takes the pulse with the other members.</summary>
    public static async Task<Pulse> Take(
        SumRound round,
        MemberModel model,
        ProcessReport report,
        MemberRoll roll,
        RunCounts counts,
        double seconds,
        double measuringSeconds,
        bool hasStalled
    )
    {
        NamedSums own = new();
        ClockReading reading = ClockReading.Of([report]);
        own.Add("clock", reading.Clock);
        own.Add("with all", reading.WithAll);
        own.Add("seconds", seconds);
        own.Add("unit", report.Unit);
        own.Add("measuring", measuringSeconds);
        own.Add("term", report.Server?.Term ?? 0);
        own.Add(
            "rounds",
            model.Learner is { } learner
                ? -report.Nodes.Select(node => learner(node).Rounds).DefaultIfEmpty(int.MaxValue).Min()
                : report.Server?.Rounds ?? report.Nodes.Select(node => node.Rounds).DefaultIfEmpty().Min()
        );
        own.Add("updates", report.Server?.Updates ?? 0);
        own.Add("epsilon", report.Epsilon ?? double.NaN);
        own.Add("spent", report.Paused == Ledger.Spent ? 1 : 0);
        own.Add("stopping", report.IsStopping ? 1 : 0);
        own.Add("starting", report.IsStarting ? 1 : 0);
        own.Add("unsettled", roll.Suits(report) ? 0 : 1);
        own.Add("roll", roll.HashOf(report));
        own.Add("minus roll", -roll.HashOf(report));
        own.Add("stalled", hasStalled ? 1 : 0);
        if (report.Pool is { } pool)
            own.Add("late", pool.HasLateRound ? 1 : 0);
        if (model.Experiment.IsAdaptive)
            own.Add("excess", report.Nodes.Select(node => node.ExcessLoss ?? 1).DefaultIfEmpty(-1).Max());
        Tally total = await round.Sum(new() { Sums = counts.ToArray(), Maxima = own.ToArray() });
        return new(RunCounts.Of(total.Sums), own.With(total.Maxima));
    }
}

/// <summary>What one member or all have done.</summary>
/// <param name="Gradients">Gradients taken.</param>
/// <param name="Exchanges">Exchanges, of which each end counts a half; or the updates of servers on a graph.</param>
/// <param name="Bytes">Bytes sent between processes.</param>
/// <param name="SumBytes">The part of these bytes that went into sums.</param>
internal readonly record struct RunCounts(double Gradients, double Exchanges, double Bytes, double SumBytes)
{
    /// <summary>The part of the gradients and exchanges that happened while some node was away.</summary>
    public AbsentWork InAbsences { get; init; }

    public static RunCounts Of(double[] numbers) =>
        new(numbers[0], numbers[1], numbers[2], numbers[3]) { InAbsences = new(numbers[4], numbers[5]) };

    /// <summary>The counts of a measurement.</summary>
    public static RunCounts Of(Row row) =>
        new(row.Count("gradients"), row.Count("exchanges", "updates"), row.Count("bytes"), 0) { InAbsences = AbsentWork.Of(row) };

    /// <summary>What a node has done in its present life.</summary>
    public static RunCounts Of(NodeReport node) =>
        new(node.Gradients - node.EarlierGradients, node.Exchanges / 2.0 + node.Updates, 0, 0)
        {
            InAbsences = new(node.GradientsInAbsences, node.ExchangesInAbsences / 2.0),
        };

    public double[] ToArray() => [Gradients, Exchanges, Bytes, SumBytes, InAbsences.Gradients, InAbsences.Exchanges];

    public RunCounts Plus(RunCounts other) => Of([.. ToArray().Zip(other.ToArray(), (a, b) => a + b)]);

    /// <summary>What was added since earlier counts. Counts that have fallen, as after a restart, add nothing.</summary>
    public RunCounts Since(RunCounts earlier) => Of([.. ToArray().Zip(earlier.ToArray(), (now, then) => Math.Max(0, now - then))]);
}

/// <summary>
/// Where the run of a pool stood at its last pulse. A member goes on from there with its next nodes, and so does a new one.
/// </summary>
/// <param name="Time">The time of the run.</param>
/// <param name="Seconds">Its seconds.</param>
/// <param name="Counts">Its <see cref="RunCounts"/>.</param>
/// <param name="Away">The seconds for which each node has been away.</param>
internal sealed record KeptPulse(double Time, double Seconds, double[] Counts, double[] Away)
{
    public static KeptPulse? Parse(byte[]? bytes) => bytes is null ? null : JsonSerializer.Deserialize<KeptPulse>(bytes, Folds.Json);

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, Folds.Json);
}
