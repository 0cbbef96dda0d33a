using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Objectives;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Streams;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support;
using Gossip.Topology;

namespace Gossip.Runs.Families.Online;

/// <summary>The rows of learners on a graph that each have a file of their own. A process may have only its own learners' files.</summary>
/// <param name="Together">The rows that are here, as one table.</param>
/// <param name="ByNode">The table of each node; null where it is at another process.</param>
/// <param name="Rows">The rows of all nodes together.</param>
internal sealed record NodeTables(TableReader Together, IReadOnlyList<Table?> ByNode, long Rows)
{
    /// <summary>Whether the tables of some nodes are at other processes.</summary>
    public bool IsPart => ByNode.Contains(null);

    /// <summary>Whether the set-up asks the other processes. A lone member of a pool does so too, for those that come later.</summary>
    public bool AsksSites { get; private init; }

    /// <summary>Gives the sums of all nodes' features.</summary>
    public Merge Merge { get; private init; } = Merge.Alone;

    /// <summary>Reads the nodes' files; null where the stream has no file, or one file that is split.</summary>
    public static NodeTables? Read(Experiment experiment, Graph? graph, SetupOptions setup)
    {
        if (graph is null || experiment.Problem.Stream is not { File: { } file })
            return null;
        string path = experiment.Locate(file);
        if (setup.Sites is not { IsInvited: true } && !Directory.Exists(path) && !SiteFiles.HasWildcard(path))
            return null;
        if (experiment.Problem.Split is { } split)
            throw InputException.At(
                experiment.Place("problem", "split"),
                $"'{Key.Text(split.Kind)}'",
                "no split: each node has its own file"
            );
        ProblemOptions options = Options(experiment, graph) with { Sites = setup.Sites };
        if (SiteProblem.OwnFiles(options) is not { } mine)
            return Of(options.ReadTables(setup.Reading), options, [.. Enumerable.Range(0, graph.Nodes)], null);
        if (experiment is { Privacy: not null, Stop.Rounds: null })
            throw experiment.Refusal("stop.rounds", "a number: with privacy, sites do not tell each other how many rows they have");
        PreparedTables tables = SiteProblem.Tables(options, mine, setup.Reading);
        TableSums? all = tables.Merge.Told;
        // The learner of live lines needs the sums of its features. Sites tell those of terms and sparse columns only on request.
        bool areUntold = tables.Features.Matrix is not null || (all is { OmitsZeros: true } && tables.Nodes[0].Sparse is null);
        bool lacksSums = areUntold && !options.Standardise && LiveDefaults.LearnsFile(experiment);
        TableSums? ofFeatures = lacksSums ? SiteProblem.SumsOfTerms(options, tables.Nodes, setup.Sites!.Own) : all;
        NodeTables own = Of(tables, options, setup.Sites!.Own, all?.Rows * graph.Nodes / all?.RowsByNode?.Count);
        return own with { Merge = tables.Merge with { Told = ofFeatures }, AsksSites = own.IsPart || setup.Sites.NodesMove };
    }

    /// <summary>How the files of a stream are read and prepared.</summary>
    public static ProblemOptions Options(Experiment experiment, Graph graph)
    {
        (ProblemSettings problem, StreamSettings stream) = (experiment.Problem, experiment.Problem.Stream!);
        return new()
        {
            Data = stream.File!,
            Folder = experiment.Folder,
            Loss = stream.OfRows!.Name,
            OfRows = stream.OfRows,
            Classes = stream.Classes,
            Table = experiment.ColumnKeys,
            Nodes = graph.Nodes,
            NodeNames = graph.Names.IsEmpty ? null : graph.Names,
            Scale = problem.Scale,
            Standardise = problem.Standardise,
            Bias = problem.Bias,
            FreeIntercept = problem.FreeIntercept == true,
            IsPrivate = experiment.Privacy is not null,
        };
    }

    private static NodeTables Of(PreparedTables tables, ProblemOptions options, IReadOnlyList<int> own, long? rows)
    {
        Table together = HeldOut.Joined(tables.Nodes);
        Dictionary<int, Table> byNode = own.Zip(tables.Nodes).ToDictionary();
        return new(
            new(together, options.OfRows!.OfRow(tables.Classes), tables.Notes, tables.Features),
            [.. Enumerable.Range(0, options.Nodes!.Value).Select(byNode.GetValueOrDefault)],
            rows ?? together.Rows
        );
    }
}
