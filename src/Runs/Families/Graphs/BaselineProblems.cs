using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Building;

namespace Gossip.Runs.Families.Graphs;

/// <summary>What baselines start from and compute with, where that is not the problem's own.</summary>
internal static class BaselineProblems
{
    /// <summary>x₀ of the problem's nodes, which are <paramref name="own"/> of so many; the first solves of dual methods, and the optima of the nodes' own objectives for averaging where no file says otherwise.</summary>
    public static double[][]? Points(Experiment experiment, Problem problem, int nodes, IReadOnlyList<int> own, IObjective[]? conjugates)
    {
        if (conjugates is not null && experiment.Start.IsModel) return [.. conjugates.Select(f => GradientAt(f, new double[f.Dimension])[..f.Dimension])];
        if (!BeginsAtOptima(experiment)) return StartingPoints.Of(experiment, problem, nodes, own);
        if (!problem.IsSmooth)
            throw InputException.At(experiment.Source.Root.Place("start"), "nothing", $"a file with one row per node: {experiment.Method.Name} averages these, and the optima of this loss are unknown");
        return OwnOptima(problem);
    }

    /// <summary>The optimum of each node's own objective.</summary>
    public static double[][] OwnOptima(Problem problem) =>
        [.. problem.Objectives.Select(f => new Problem([f]).Optimum.Point[..problem.Dimension])];

    /// <summary>The problem itself, or for averaging that of the vectors' mean: fᵢ(x) = ½|x − cᵢ|².</summary>
    public static Problem Of(Experiment experiment, Problem problem, double[][]? points) => Is(experiment, Traits.Averages)
        ? new([.. points!.Select(point => new Quadratic(1, point))])
        {
            Start = points,
            Notes = [.. problem.Notes, .. NotesOnStart(experiment)],
            Scored = problem,
        }
        : problem;

    /// <summary>Among other step sizes, a step of 0 would seem to learn without gradients.</summary>
    private static string[] NotesOnStart(Experiment experiment) => experiment.Method is DecentralizedSgd && BeginsAtOptima(experiment)
        ? ["with step-size: 0, each node starts from the optimum of its own objective, and only averages"]
        : [];

    /// <summary>
    /// What a dual method takes gradients of; null for other methods. Its variables must add up to 0, so a start from a model x₀ moves their
    /// origins to ξᵢ = ∇fᵢ(x₀) − ∇F(x₀). Where x₀ is the optimum, every node's first solve gives x₀.
    /// </summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="problem">The objectives of the own nodes.</param>
    /// <param name="whole">Builds those of all nodes.</param>
    public static IObjective[]? Conjugates(Experiment experiment, Problem problem, Func<Problem> whole)
    {
        if (!Is(experiment, Traits.Dual)) return null;
        RequireQuadratics(experiment, problem);
        IEnumerable<ITwiceDifferentiable> objectives = problem.Objectives.Cast<ITwiceDifferentiable>();
        if (!experiment.Start.IsModel) return [.. objectives.Select(f => new Conjugate(f))];
        double[] model = StartingPoints.OfServer(experiment, problem)!, mean = new double[Padding.Of(model.Length)];
        whole().Gradient(Padding.Copy(model), mean);
        return [.. objectives.Select(f => new Conjugate(f, [.. GradientAt(f, model).Zip(mean, (own, common) => own - common)]))];
    }

    private static double[] GradientAt(IObjective f, double[] x)
    {
        double[] gradient = new double[Padding.Of(x.Length)];
        f.Gradient(Padding.Copy(x), 0, gradient);
        return gradient;
    }

    private static bool Is(Experiment experiment, Traits traits) => ((GossipOptions)experiment.Method).Is(traits);

    /// <summary>Whether nodes start from the optima of their own objectives.</summary>
    private static bool BeginsAtOptima(Experiment experiment) =>
        experiment.Method is RoundOptions && Is(experiment, Traits.Dual) || Is(experiment, Traits.Averages) && experiment.Start.From == StartSettings.Auto;

    /// <summary>Methods that take a problem as it is, or with what they cannot do without.</summary>
    private static string Others(Problem problem) =>
        !double.IsFinite(problem.L) ? "extra with a method.step-size" : problem.Mu > 0 ? "dadao, adom-plus or extra" : "extra or gradient-tracking";

    private static void RequireQuadratics(Experiment experiment, Problem problem)
    {
        if (problem.Objectives.All(Conjugate.Accepts)) return;
        string name = experiment.Method.Name;
        if (problem.Objectives.Any(f => f is Minibatch))
            throw InputException.At(experiment.Place("problem", "batch"), "stochastic gradients", $"full: {name} solves the nodes' dual problems exactly");
        if (problem.Objectives.All(f => f is ITwiceDifferentiable { IsQuadratic: true }))
            throw InputException.At(experiment.Source.Root.Place("problem"), "mu = 0: a node's objective is not strongly convex on its data", $"l2 above zero, such as problem.l2 = 0.01: {name} solves the nodes' dual problems");
        throw InputException.At(experiment.Place("problem", "loss"), $"'{experiment.Problem.Loss ?? "no quadratic"}'",
            $"least-squares or quadratic: {name} solves the nodes' dual problems exactly; for this loss use {Others(problem)}");
    }
}
