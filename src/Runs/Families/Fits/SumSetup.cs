using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Measures;
using Gossip.Objectives.Problems;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;
using Gossip.Topology;

namespace Gossip.Runs.Families.Fits;

/// <summary>An experiment whose method sees the nodes only through sums: a fit of rows, or of a user's objectives.</summary>
internal abstract class SumSetup(Experiment experiment, string columns, IReadOnlyList<Measure>? own = null)
    : Setup(experiment, $"time,gradients,exchanges,bytes,loss,accuracy,test_loss,test_accuracy,{columns}", own)
{
    public abstract IFitNodes Parts { get; }

    /// <summary>All nodes, each a member of its own.</summary>
    public FitMembers Members
    {
        get
        {
            int[][] nodes = [.. Enumerable.Range(0, Nodes).Select(node => (int[])[node])];
            return FitMembers.Of(Parts, [.. nodes.Select(node => NameOfNode(node[0]))], nodes, MemberTree.Along(nodes, Parts.Graph));
        }
    }

    internal override RunWords Words => new("pass", "loss", "gradients", "node");

    internal override int Nodes => Parts.Graph.Nodes;

    internal override int Dimension => Parts.Shape.Dimension;

    /// <inheritdoc cref="SiteFit.LeastInBin"/>
    protected virtual int LeastInBin => 1;

    /// <inheritdoc cref="FitParts.Of"/>
    public static SumSetup For(Experiment experiment, SetupOptions? options, Func<int, IReadOnlyList<int>>? ownOf = null) =>
        experiment.Problem.Program is null
            ? FitSetup.Of(experiment, options, ownOf)
            : ObjectiveFitSetup.Of(experiment, options ?? new(), ownOf);

    /// <summary>The method's state, which goes on from the best parameters of earlier attempts; null for none.</summary>
    public abstract Fit BeginFit(double[]? best);

    /// <summary>The state of a faster way to the same optimum, which may give up; null for none.</summary>
    public virtual Fit? BeginFromPilot() => null;

    /// <summary>The columns that are measured beside the counts and the loss.</summary>
    public abstract IEnumerable<(string Column, double Value)> Measured(Fit fit, RowTotals at);

    /// <summary>How far the optimum is, for a line of progress. It begins with a comma, or is empty.</summary>
    public abstract string Remaining(Row row);

    /// <summary>Why a run ends whose method takes no further step.</summary>
    public abstract StopReason EndOf(Fit fit);

    /// <summary>The sums that score a model at the end; none where the last pass has done so.</summary>
    public abstract Wanted Closing(Fit fit);

    /// <summary>The result of a fit that has ended, given the total of <see cref="Closing"/>.</summary>
    public abstract FitResult ResultOf(Fit fit, RowTotals closing, StopReason reason, FitProgress progress, FitMembers members);

    public abstract IWitness WitnessOf(FitResult result);

    internal override IMemberRun AsMember(IMemberContext site) =>
        new SiteFit(this, site.Platform, site.BeginOutput, line => site.Progress(site.State.Standing = line))
        {
            LeastInBin = LeastInBin,
            Show = site.Show,
            Published = new(site, Columns),
            State = site.State,
            Carryover = site.Carryover,
            Ownership = site.Ownership,
            Kept = site.Kept,
        };

    public override bool HasTolerance => true;

    internal override Outcome OutcomeOf(byte[] result)
    {
        FitResult fit = FitResult.Parse(result);
        Row[] rows = [.. fit.Progress.Rows.Select(values => new Row(Columns, values))];
        return Outcome.Agreed(WitnessOf(fit), fit.Reason, rows, fit.Seconds) with { Model = () => fit.X };
    }

    internal override IReadOnlyList<string> LackingIn(byte[] result) => FitResult.Parse(result).Facts.LacksDataOf;

    internal override Runnable Begin(IProcesses? processes = null) => new FitRun(this);

    private string NameOfNode(int node) =>
        Parts.Graph.Names.IsEmpty ? Parts.Owners.ElementAtOrDefault(node) ?? $"node {node}" : Parts.Graph.NameOf(node);
}

/// <summary>The nodes of one process, which answer the requests of a fit.</summary>
internal interface IFitNodes
{
    Graph Graph { get; }

    /// <summary>The nodes that were built, ascending.</summary>
    IReadOnlyList<int> Own { get; }

    ModelShape Shape { get; }

    /// <summary>How many nodes are worth computing at the same time.</summary>
    int Threads { get; }

    /// <summary>How many could do so if the process had many large nodes; null for one on each of its processors.</summary>
    int? MostThreads => null;

    /// <summary>The name of each node in the data; empty or null where it has none.</summary>
    IReadOnlyList<string?> Owners => [];

    /// <summary>The training rows of all nodes that take part; empty where they are not known.</summary>
    IReadOnlyDictionary<int, long> RowsByNode => new Dictionary<int, long>();

    /// <summary>The first table of the own rows; null for none.</summary>
    FirstTable? OwnFirstTable => null;

    /// <summary>The answers of the own nodes, in their order. An answer is valid until the next one is taken.</summary>
    /// <param name="request">The request.</param>
    /// <param name="threads">How many nodes compute at the same time.</param>
    IEnumerable<double[]> Answers(SumRequest request, int threads);

    /// <summary>The parameters of the model, given those that the method fits.</summary>
    double[] Uncentred(double[] x) => x;
}
