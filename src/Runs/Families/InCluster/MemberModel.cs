using Gossip.Core;
using Gossip.Experiments;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Online;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Streams;
using Gossip.Runs.Building;
using Gossip.Runs.Families.Federated;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Results;
using Gossip.Sdp;
using Gossip.Topology;
using Terms = Gossip.Runs.Features.Constraints.Terms;

namespace Gossip.Runs.Families.InCluster;

/// <summary>What a process knows of the common model, whatever the method's family: how to score it on its own rows, and how to write it.</summary>
/// <param name="Experiment">The experiment, with the defaults that the set-up has found.</param>
/// <param name="Nodes">The number of all nodes.</param>
/// <param name="Own">The nodes of the process.</param>
/// <param name="Dimension">d.</param>
/// <param name="Write">Writes the files of a model.</param>
internal sealed record MemberModel(
    Experiment Experiment,
    int Nodes,
    IReadOnlyList<int> Own,
    int Dimension,
    Action<RunFolder, double[]> Write
)
{
    /// <summary>The objectives of the own nodes, without noise; null for learners without a table.</summary>
    public Problem? Problem { get; init; }

    /// <summary>The weight pᵢ of each own node, up to a common factor.</summary>
    public IReadOnlyList<double> Weights { get; init; } = [.. Own.Select(_ => 1.0)];

    /// <summary>x₀ of each own node; null for the origin.</summary>
    public double[][]? Starts { get; init; }

    /// <summary>The penalty or set that all nodes have; null for none.</summary>
    public IProximal? Term { get; init; }

    /// <summary>The graph with its rates; null for clients of a server.</summary>
    public TimeVaryingGraph? Schedule { get; init; }

    public IReadOnlyList<Plan> Plans { get; init; } = [];

    /// <summary>The point, the rounds and the summed loss of a learner, from its report; null for other methods.</summary>
    public Func<NodeReport, (double[] Point, long Rounds, double Loss)>? Learner { get; init; }

    /// <summary>The rounds of each learner.</summary>
    public long? Rounds { get; init; }

    public FeatureMap? Features => Problem?.Features;

    /// <summary>How the experiment reads its tables; null where a program has the data.</summary>
    public static ProblemOptions? TablesOf(Experiment experiment) =>
        experiment.Problem switch
        {
            { Stream.File: not null } => NodeTables.Options(experiment, NodeCount.GraphOf(experiment)!),
            { Stream: null, Program: null } => Problems.Options(experiment, NodeCount.Of(experiment)),
            _ => null,
        };

    public static MemberModel Of(Experiment experiment, GraphParts parts) =>
        new(experiment, parts.Schedule.Nodes, parts.Own, parts.Problem.Dimension, (folder, x) => folder.WriteModel(parts.Problem, x))
        {
            Problem = parts.Problem,
            Starts = parts.Points,
            Term = Terms.KeyOf(experiment) == "local.domain" ? null : parts.Problem.Term,
            Schedule = parts.Schedule,
            Plans = parts.Optimal?.Plans ?? [],
        };

    public static MemberModel Of(FederatedSetup setup, IReadOnlyList<int> own)
    {
        Problem all = setup.Problem;
        bool testCounts = own.Contains(0) || all.Objectives.Any(f => f is RemoteObjective);
        Problem mine = new([.. own.Select(client => all.Objectives[client])], all.Mu, all.L, curvature: all.Curvature)
        {
            Start = all.Start?[..own.Count],
            Features = all.Features,
            OfRows = all.OfRows,
            TestSet = testCounts ? all.TestSet : null,
            Term = all.Term,
        };
        return new(setup.Experiment, setup.Nodes, own, setup.Dimension, (folder, x) => folder.WriteModel(mine, x))
        {
            Problem = mine,
            Term = all.Term,
            Weights = [.. own.Select(all.Weight)],
            Starts = setup.Point is { } start ? [.. own.Select(_ => start)] : null,
        };
    }

    public static MemberModel Of(OnlineSetup setup, IReadOnlyList<int> own)
    {
        return new(setup.Experiment, setup.Nodes, own, setup.Dimension, (folder, x) => setup.WriteModel(folder, x))
        {
            Problem = setup.Table is { } rows && setup.Tables is { } tables ? ProblemOf(rows, node => tables.ByNode[node]!) : null,
            Schedule = setup.Graph!.Schedule,
            Plans = setup.Plans,
            Learner = Read,
            Rounds = setup.Rounds,
        };

        Problem ProblemOf(TableReader rows, Func<int, Table> tableOf)
        {
            RowsLoss loss = setup.Experiment.Problem.Stream!.OfRows!;
            int classes = loss.Labels == Labels.Vectors ? rows.Table.Outputs : rows.Features.Classes.Count;
            return new([.. own.Select(ObjectiveOf)], double.NaN, double.NaN) { Features = rows.Features };

            IObjective ObjectiveOf(int node) =>
                DeviceObjective.Of(loss.Of(tableOf(node), 0, classes), rows.OnDevice(tableOf(node), loss, node));
        }

        (double[], long, double) Read(NodeReport report)
        {
            using LossStream stream = new RemoteStream(setup.Dimension, setup.Rounds);
            using OnlineNode copy = new(stream, null, setup.Method, setup.Start);
            copy.Load(report.Rows.AsSpan(report.Rows.Length - copy.MemoryLength));
            copy.Place(Padding.Copy(report.Rows.AsSpan(0, setup.Dimension)));
            return (copy.Learner.Point[..setup.Dimension].ToArray(), copy.Rounds, copy.Loss);
        }
    }
}
