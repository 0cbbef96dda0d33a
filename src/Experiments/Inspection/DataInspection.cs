using System.Text.Json;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Objectives;
using Gossip.Objectives.Problems;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Inputs;

namespace Gossip.Experiments.Inspection;

/// <summary>What is read of a file, and how its rows are given to nodes.</summary>
/// <param name="File">The file that is shown: of several the first.</param>
/// <param name="Rows">How many rows it has.</param>
/// <param name="Columns">What it has.</param>
/// <param name="Notes">What could be meant otherwise.</param>
/// <param name="Shares">What each node gets; null without a number of nodes.</param>
/// <param name="Labels">The classes, or ranges of targets.</param>
internal sealed record DataInspection(
    string File, int Rows, IReadOnlyList<FileColumn> Columns, IReadOnlyList<string> Notes, IReadOnlyList<NodeShare>? Shares,
    IReadOnlyList<string> Labels)
{
    /// <summary>
    /// Of a file or several, without an experiment. <paramref name="changes"/> are keys of one: <c>problem.…</c> for the columns and the split,
    /// <c>clients.count</c> for the number of nodes.
    /// </summary>
    public static DataInspection Of(string path, IEnumerable<Change> changes, ReadOptions reading)
    {
        _ = DataSource.Find(path);
        Experiment experiment = Around(path, changes);
        DataSource source = DataSource.Find(path, experiment.Problem.Table);
        FileFacts facts = FileFacts.Of(source, experiment.Problem.Table, reading);
        return Of(source, facts, facts.Over(experiment.Clients.Count, Problems.SplitOf(experiment), experiment.Seed), facts.Notes);
    }

    /// <summary>How a file's columns are read with some keys of <c>problem</c>.</summary>
    public static ColumnOptions OptionsFor(string path, IEnumerable<Change> changes) => Around(path, changes).Problem.Table;

    private static Experiment Around(string path, IEnumerable<Change> changes) =>
        Experiment.Parse(
            $"problem: {{ data: {JsonSerializer.Serialize(Path.GetFullPath(UserPath.Combine("", path)))}, loss: logistic }}\n"
                + "method: fedavg\npurpose: paper\n",
            path,
            changes);

    /// <summary>Of an experiment.</summary>
    public static DataInspection Of(Experiment experiment, ReadOptions reading)
    {
        reading = reading with { Cache = new() };
        PreparedTables data = Read(experiment, reading);
        DataSource source = experiment.FindData(experiment.Problem.Data);
        return Of(source, FileFacts.Of(source, experiment.Problem.Table, reading), data, data.Notes);
    }

    /// <summary>The rows of an experiment as its nodes get them.</summary>
    internal static PreparedTables Read(Experiment experiment, ReadOptions reading)
    {
        if (experiment.Problem.IsOfNodes || experiment.Problem.Stream is not null || experiment.Problem.Program is not null) throw InputException.At(experiment.Place("problem", "loss"), "no rows of a table", "a problem with rows that are split over nodes");
        DataSource source = DataSource.Find(experiment.Locate(experiment.Problem.Data));
        int? nodes = NodesOf(experiment);
        if (nodes is null && !source.PerNode && experiment.Problem.ClientColumn is null)
            throw InputException.At(experiment.Place("clients", "count"), "nothing", "the number of clients, or problem.client-column");
        return Problems.Options(experiment, nodes).ReadTables(reading);
    }

    /// <summary>Writes what other nodes need to know of the rows that are here (<see cref="ProblemOptions.WriteSums"/>).</summary>
    public static IReadOnlyList<string> WriteSums(Experiment experiment, ReadOptions reading) => Problems.Options(experiment, NodesOf(experiment)).WriteSums(reading);

    private static int? NodesOf(Experiment experiment) => experiment.Clients.Count ?? (experiment.Graph.Specs.Count > 0 ? Networks.Graphs(experiment)[0].Graph.Nodes : null);

    private static DataInspection Of(DataSource source, FileFacts facts, PreparedTables? data, IReadOnlyList<string> notes)
    {
        (IReadOnlyList<NodeShare>? shares, IReadOnlyList<string> labels) = data is null ? (null, []) : NodeShare.Of(data);
        if (source.PerNode && data is not null) shares = [.. shares!.Select((share, node) => share with { File = Path.GetRelativePath(source.Folder, data.Nodes[node].Source).Replace('\\', '/') })];
        return new(source.Files[0], facts.Rows, facts.Columns, notes, shares, labels);
    }
}
