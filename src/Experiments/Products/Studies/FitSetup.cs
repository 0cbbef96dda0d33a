using Gossip.Experiments.Constraints;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Objectives.Models;

namespace Gossip.Experiments.Products.Studies;

/// <summary>An experiment that fits the pooled rows by sums, made ready.</summary>
internal sealed class FitSetup : Setup
{
    private const string Measured = $"time,gradients,exchanges,bytes,loss,accuracy,test_loss,test_accuracy,{FitLeader.Distance}";

    private readonly int? _minCount;

    private FitSetup(Experiment experiment, FitParts parts, int? minCount)
        : base(experiment, Measured)
    {
        (Parts, _minCount) = (parts, minCount);
        bool isClassical = parts.Problem is { Family.IsLikelihood: true, Shape.HasClusters: false };
        StandardErrors =
            Method is not NewtonOptions newton || parts.Problem.Penalty.Kinks is not null
                ? StandardErrors.None
                : newton.StandardErrors ?? (isClassical ? StandardErrors.Classical : StandardErrors.Sandwich);
        Warnings = [.. parts.Notes, .. FitNotes.Before(experiment)];
    }

    public FitParts Parts { get; }

    public FitOptions Method => (FitOptions)Experiment.Method;

    /// <summary>The standard errors that a converged fit gets.</summary>
    public StandardErrors StandardErrors { get; }

    /// <summary>Whether weights that prove to be fractions turn these into sandwich errors, as in R's <c>coxph</c>.</summary>
    public bool ErrorsFollowWeights =>
        StandardErrors == StandardErrors.Classical
        && Experiment is { Method: NewtonOptions { StandardErrors: null }, Problem: { OfRows: Objectives.CoxLoss, RowWeights: not null } };

    /// <summary>All nodes, each a member of its own.</summary>
    public FitMembers Members
    {
        get
        {
            int[][] nodes = [.. Enumerable.Range(0, Nodes).Select(node => (int[])[node])];
            return FitMembers.Of(Parts, [.. nodes.Select(node => NameOfNode(node[0]))], nodes, MemberTree.Along(nodes, Parts.Graph));
        }
    }

    public override IReadOnlyList<string> Warnings { get; }

    public override Fingerprint Fingerprint => new(Parts.DataHash, "", $"{Nodes}", "");

    internal override IReadOnlyList<string>? Classes => Parts.Columns.Features.Classes is [_, ..] known ? known : null;

    internal override FeatureMap Features => Parts.Columns.Features;

    internal override RunDescription Description => new FitDescription(this);

    internal override RunWords Words => new("pass", "loss", "gradients", "node");

    internal override int Nodes => Parts.Graph.Nodes;

    internal override int Dimension => Parts.Problem.Shape.Dimension;

    /// <inheritdoc cref="FitParts.Of"/>
    public static FitSetup Of(Experiment experiment, SetupOptions? options, Func<int, IReadOnlyList<int>>? ownOf = null) =>
        new(experiment, FitParts.Of(experiment, options ?? new(), ownOf), options?.Guards?.MinCount);

    internal override IMemberRun AsMember(IMemberContext site) =>
        new SiteFit(this, site.Platform, site.BeginOutput, line => site.Progress(site.State.Standing = line))
        {
            WithholdsHistogram = _minCount > 1,
            Show = site.Show,
            Pool = site.Pool,
            Kept = site.Kept,
        };

    internal override Outcome OutcomeOf(byte[] result)
    {
        FitResult fit = FitResult.Parse(result);
        Measures.Row[] rows = [.. fit.Progress.Rows.Select(values => new Measures.Row(Columns, values))];
        return Outcome.Agreed(new FitWitness(this, fit), fit.Reason, rows, fit.Seconds) with { Model = () => fit.X };
    }

    internal override void FreeRows() => Parts.FreeRows();

    internal override Runnable Begin(IProcesses? processes = null) => new FitRun(this);

    internal override TrainedModel LinearModel(ReadOnlySpan<double> x) => Parts.Columns.ModelOf(Parts.Loss, x.ToArray());

    internal override Coefficient[] CoefficientsOf(double[] x)
    {
        FitColumns columns = Parts.Columns;
        int width = columns.Features.Columns.Count;
        Coefficient[] all = Coefficient.Of(Parts.Loss, columns.Features, columns.Spread(x));
        return [.. all.Where((_, k) => columns.HasEstimate(k % width))];
    }

    private string NameOfNode(int node) =>
        Parts.Graph.Names.IsEmpty ? Parts.Owners.ElementAtOrDefault(node) ?? $"node {node}" : Parts.Graph.NameOf(node);
}
