using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Hosting.Members;

/// <summary>What a member tells the person who watches it.</summary>
internal static class MemberWords
{
    public const string Starting = "paused: the members are setting up";

    public const string KnowsNoError =
        "note: these members cannot bound the error, so stop.error will not end the run; stop.gradient-norm can";

    public const string NeedsAllAtOnce =
        "note: some node has been away for most of this run, and adaptive constants need all at once to end a stage; "
        + "method.constants: tuned with stop.gradient-norm, or method: lbfgs, does not";

    /// <summary>The column of the mean loss of the batches.</summary>
    public const string TrainingLoss = "training_loss";

    /// <summary>Who is there, who is missing, and whether they are awaited.</summary>
    public static string Waiting(Quorum quorum, string missing, bool areGivenUp)
    {
        if (quorum.IsComplete)
            return $"all {quorum.All} {quorum.Unit} are here";
        string present = quorum.Present is [_, ..] here ? $": {Core.WordList.Of(here, 8)}" : "";
        return $"{(areGivenUp ? "no longer " : "")}waiting for {missing}; {quorum.Count} of {quorum.All} {quorum.Unit} are here{present}";
    }

    /// <summary>Who is missing. Replicas whose names end in their numbers, as those of pods do, are named beside their nodes.</summary>
    public static string Absent(Quorum quorum, string ownName, NodeAssignment? layout)
    {
        string nodes = quorum.Missing is [_, ..] names ? Core.WordList.Of(names, 8) : $"{quorum.All - quorum.Count} more";
        if (layout is null || !ownName.EndsWith($"-{layout.Replica}", StringComparison.Ordinal))
            return nodes;
        string stem = ownName[..ownName.LastIndexOf('-')];
        string[] replicas = [.. Enumerable.Range(0, layout.Replicas).Select(replica => $"{stem}-{replica}").Except(quorum.Names)];
        return replicas.Length == 0 ? nodes : $"{Core.WordList.Of(replicas, 8)}, with {nodes}";
    }

    /// <summary>When the present members would go on alone, to follow <see cref="Waiting"/>; empty where they would not.</summary>
    public static string Patience(Quorum quorum, double seconds) =>
        quorum.IsComplete || !quorum.IsMajority || seconds is <= 0 or double.PositiveInfinity
            ? ""
            : $"; these go on alone in {Duration(seconds)}";

    public static string Duration(double seconds) => seconds < 100 ? $"{seconds:0} s" : $"{seconds / 60:0} min";

    /// <summary>How far the training is, and the last measurement with its own time.</summary>
    public static string Progress(Row now, Row? measured, double? end)
    {
        string time = $"time {NumberFormat.Number(now.Time)}{(end is { } last ? $" of {NumberFormat.Number(last)}" : "")}";
        string present = string.Join(", ", Named(now, "epsilon").Prepend(time));
        if (measured is null || OfNodes(measured, "loss", "accuracy", "test_accuracy", "gradient_norm") is not [_, ..] measures)
            return present;
        return $"{present}; at time {NumberFormat.Number(measured.Time)}: {string.Join(", ", measures)}";
    }

    /// <summary>How far a run of peers is, with its last measurement if there is one.</summary>
    public static string Steps(double time, Experiment experiment, Row? last)
    {
        double loss = last?[TrainingLoss] ?? double.NaN;
        return $"step {Math.Min(time, experiment.Stop.Time ?? time):0} of {experiment.Stop.Time:0}{(double.IsNaN(loss) ? "" : $", training loss {NumberFormat.Number(loss)}")}";
    }

    /// <summary>The measures that a row has of some columns, each with its name.</summary>
    public static string[] Named(Row row, params string[] columns) =>
        [.. columns.Where(name => double.IsFinite(row[name])).Select(name => $"{Column.Of(name).Title} {NumberFormat.Number(row[name])}")];

    /// <summary>While a run goes on, its accuracy is a mean over the nodes. The pooled accuracy of its result may differ.</summary>
    private static string[] OfNodes(Row row, params string[] columns) =>
        [.. columns.SelectMany(name => Named(row, name).Select(text => name == "accuracy" ? $"node-weighted {text}" : text))];
}
