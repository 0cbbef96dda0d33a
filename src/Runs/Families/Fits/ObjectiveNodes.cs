using System.Runtime.ExceptionServices;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Programs;
using Gossip.Runs.Building;
using Gossip.Runs.Inputs;
using Gossip.Topology;

namespace Gossip.Runs.Families.Fits;

/// <summary>The nodes of a fit whose objectives are a user's code: a program, or the objectives of a C# caller.</summary>
internal sealed class ObjectiveNodes : IFitNodes
{
    private readonly ObjectiveSums[] _nodes;

    private ObjectiveNodes(Experiment experiment, GraphFile graph, IReadOnlyList<int> own, Problem problem)
    {
        (Graph, Own, Problem) = (graph.Graph, own, problem);
        Start = StartingPoints.OfServer(experiment, problem)?[..problem.Dimension] ?? new double[problem.Dimension];
        IUserObjective[] objectives = [.. problem.Objectives.Cast<IUserObjective>()];
        foreach ((IUserObjective f, int node) in objectives.Zip(own))
            RequireExact(experiment, f, node, Start);
        _nodes = [.. objectives.Select(f => new ObjectiveSums(f, experiment.Problem.Mu ?? f.Mu, Start))];
        int ofCaller = experiment.Runtime.IsReal ? Environment.ProcessorCount : 1;
        Threads = objectives[0] is ProgramObjective ? ObjectiveProgram.CopiesOf(objectives[0]) : ofCaller;
        Notes = [.. experiment.Choices, .. graph.Notes, .. problem.Notes];
    }

    public Graph Graph { get; }

    public IReadOnlyList<int> Own { get; }

    /// <summary>The objectives of the own nodes.</summary>
    public Problem Problem { get; }

    /// <summary>The point at which the run starts, of length d.</summary>
    public double[] Start { get; }

    public ModelShape Shape => _nodes[0].Shape;

    /// <inheritdoc cref="ObjectiveSums.MeasureNames"/>
    public IReadOnlyList<string> MeasureNames => _nodes[0].MeasureNames;

    public int Threads { get; }

    public IReadOnlyList<string> Notes { get; }

    /// <inheritdoc cref="FitParts.Of"/>
    public static ObjectiveNodes Of(Experiment experiment, SetupOptions options, Func<int, IReadOnlyList<int>>? ownOf)
    {
        (GraphFile graph, int nodes, IReadOnlyList<int>? own) = FitGraph.Of(experiment, options, ownOf);
        // The line search holds each gradient against the values, so no further ones are spent on that.
        options = options with { Advises = false };
        Problem problem = own is null
            ? ProgramProblems.Build(experiment, nodes, options)
            : ProgramProblems.BuildFor(experiment, nodes, own, needsConstants: false, options);
        try
        {
            return new(experiment, graph, own ?? [.. Enumerable.Range(0, nodes)], problem);
        }
        catch
        {
            problem.Release();
            throw;
        }
    }

    public IEnumerable<double[]> Answers(SumRequest request, int threads) =>
        _nodes.Chunk(threads).SelectMany(some => some is [var only] ? [only.Answer(request).Numbers] : Together(some, request));

    private static double[][] Together(ObjectiveSums[] nodes, SumRequest request)
    {
        double[][] answers = new double[nodes.Length][];
        try
        {
            Parallel.For(0, nodes.Length, k => answers[k] = nodes[k].Answer(request).Numbers);
        }
        catch (AggregateException failures)
        {
            ExceptionDispatchInfo.Throw(failures.InnerExceptions[0]);
        }
        return answers;
    }

    private static void RequireExact(Experiment experiment, IUserObjective f, int node, double[] start)
    {
        string place = experiment.Place("method", "name");
        if (experiment.Kept.Probed("noise", node, () => GradientCheck.IsNoisy(f, start)))
            throw InputException.At(
                place,
                $"lbfgs, but {f.Place} has gradients that differ between draws",
                "exact ones, from a batch of all rows and without dropout; or ad-psgd with a step-size"
            );
        if (!double.IsFinite(experiment.Kept.Probed("value", node, () => f.Value(Padding.Copy(start)))))
            throw InputException.At(
                place,
                $"lbfgs, but {f.Place} has no finite value at the start",
                "values, which the line search needs; or dadao"
            );
    }
}
