using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Experiments.Constraints;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Models;

namespace Gossip.Experiments.Families.Fits;

/// <summary>An experiment that fits the pooled rows by sums, made ready.</summary>
internal sealed class FitSetup : Setup
{
    private const string Measured = $"time,gradients,exchanges,bytes,loss,accuracy,test_loss,test_accuracy,{FitLeader.Distance}";

    private FitSetup(Experiment experiment, FitParts parts)
        : base(experiment, Measured)
    {
        Parts = parts;
        StandardErrors =
            Method is not NewtonOptions newton || parts.Problem.Penalty.Kinks is not null
                ? StandardErrors.None
                : newton.StandardErrors ?? (parts.Problem.Family.IsLikelihood ? StandardErrors.Classical : StandardErrors.Sandwich);
        Warnings = [.. parts.Notes, .. FitNotes.Before(experiment)];
    }

    public FitParts Parts { get; }

    public FitOptions Method => (FitOptions)Experiment.Method;

    /// <summary>The standard errors that a converged fit gets.</summary>
    public StandardErrors StandardErrors { get; }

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

    /// <summary>Every row moves the gradient at a point other than 0.</summary>
    public override Fingerprint Fingerprint
    {
        get
        {
            if (field is not null)
                return field;
            SumRequest request = new([.. Enumerable.Repeat(1.0 / Dimension, Dimension)], Wanted.Gradient);
            byte[] data = SHA256.HashData(MemoryMarshal.AsBytes(FitParts.Total(Parts.Answers(request, 1)).AsSpan()));
            return field = new(Convert.ToHexStringLower(data), "", $"{Nodes}", "");
        }
    }

    internal override IReadOnlyList<string>? Classes => Parts.Columns.Features.Classes is [_, ..] known ? known : null;

    internal override FeatureMap Features => Parts.Columns.Features;

    internal override RunDescription Description => new FitDescription(this);

    internal override RunWords Words => new("pass", "loss", "gradients", "node");

    internal override int Nodes => Parts.Graph.Nodes;

    internal override int Dimension => Parts.Problem.Shape.Dimension;

    /// <inheritdoc cref="FitParts.Of"/>
    public static FitSetup Of(Experiment experiment, SetupOptions? options, Func<int, IReadOnlyList<int>>? ownOf = null) =>
        new(experiment, FitParts.Of(experiment, options ?? new(), ownOf));

    internal override ISiteRun AtSite(ISiteContext site) =>
        new SiteFit(this, site.BeginOutput, line => site.Progress(site.State.Standing = line));

    internal override Outcome OutcomeOf(byte[] result)
    {
        FitResult fit = FitResult.Parse(result);
        Measures.Row[] rows = [.. fit.Progress.Rows.Select(values => new Measures.Row(Columns, values))];
        return Outcome.Agreed(new FitWitness(this, fit), fit.Reason, rows, fit.Seconds);
    }

    internal override Runnable Begin(IProcesses? processes = null) => new FitRun(this);

    internal override TrainedModel LinearModel(ReadOnlySpan<double> x) => Parts.Columns.ModelOf(Parts.Loss, x.ToArray());

    internal override Coefficient[] CoefficientsOf(double[] x)
    {
        FitColumns columns = Parts.Columns;
        int width = columns.Features.Columns.Count;
        Coefficient[] all = Coefficient.Of(Parts.Loss, columns.Features, columns.Spread(x));
        return [.. all.Where((_, k) => k % width != columns.Offset && k % width != columns.RowWeights)];
    }

    private string NameOfNode(int node) =>
        Parts.Graph.Names.IsEmpty ? Parts.Owners.ElementAtOrDefault(node) ?? $"node {node}" : Parts.Graph.NameOf(node);
}
