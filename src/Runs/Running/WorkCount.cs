using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Losses;

namespace Gossip.Runs.Running;

/// <summary>The multiplications that the parts of a run take, for a linear model or a network. A network counts one for each weight and row.</summary>
internal sealed class WorkCount
{
    /// <summary>The multiplications that take as long as the loss of one prediction, with its exponential and logarithm.</summary>
    private const double OfLoss = 300;

    /// <summary>The multiplications of a node's own updates and exchanges in a unit of time, for each parameter.</summary>
    private const double OfState = 30;

    /// <summary>Up to this dimension, the search for the optimum factorises Hessians.</summary>
    private const int Factorised = 1000;

    private readonly IFiniteSum[] _nodes;
    private readonly IFiniteSum[] _test;
    private readonly int? _batch;

    private WorkCount(IFiniteSum[] nodes, IFiniteSum[] test, int? batch) => (_nodes, _test, _batch) = (nodes, test, batch);

    /// <summary>One gradient at every node.</summary>
    public double Gradients => _nodes.Sum(OfGradient);

    /// <summary>The updates and exchanges of all nodes in a unit of time.</summary>
    public double States => OfState * _nodes.Length * _nodes[0].Dimension;

    /// <summary>One row of metrics.csv.</summary>
    public double Measurement => _nodes.Concat(_test).Sum(OfMeasurement);

    /// <summary>The scores of all nodes' own models, each on the test rows, or else on all rows.</summary>
    public double NodeScores => _nodes.Length * (_test.Length > 0 ? _test : _nodes).Sum(OfMeasurement);

    /// <summary>Newton's method takes Hessians and products with them, or 400 products alone. A product reads the rows three times.</summary>
    public double Optimum
    {
        get
        {
            IRowHessians[] linear = [.. _nodes.OfType<IRowHessians>()];
            double d = _nodes[0].Dimension;
            double product = linear.Sum(f => 3.0 * f.NumbersRead);
            double hessian = linear.Sum(f => Math.Pow(f.NumbersRead, 2) / f.Rows);
            return d <= Factorised ? hessian + d * d * d / 3 + 100 * product : 400 * product;
        }
    }

    /// <summary>The count for a problem; null where its work is unknown, as that of a user's program.</summary>
    public static WorkCount? Of(Experiment experiment, Problem problem)
    {
        IFiniteSum[] Counted(IEnumerable<IObjective?> objectives) =>
            [.. objectives.OfType<IFiniteSum>().Where(f => f is IRowHessians || experiment.Problem.Network is not null)];

        IFiniteSum[] nodes = Counted(problem.Objectives.Select(Minibatch.WholeOf));
        int? batch = experiment.Profile.Local?.Batch ?? experiment.Problem.Batch;
        return nodes.Length < problem.Nodes ? null : new(nodes, Counted([problem.Test]), batch);
    }

    private static double OfMeasurement(IFiniteSum rows) =>
        rows is IRowHessians f ? 3.0 * f.NumbersRead + OfLoss * f.Rows * f.Outputs : (double)rows.Rows * rows.Dimension;

    /// <summary>Dense least squares multiply by their Gram matrix where that is smaller than their rows.</summary>
    private double OfGradient(IFiniteSum rows) =>
        rows switch
        {
            IRowHessians f when _batch is { } batch => 2.0 * batch * (f.NumbersRead - f.Dimension) / f.Rows,
            IRowHessians { IsQuadratic: true, Features: not null } f => Math.Min(2.0 * f.NumbersRead, (double)f.Dimension * f.Width),
            IRowHessians f => 2.0 * f.NumbersRead,
            _ => 3.0 * (_batch ?? rows.Rows) * rows.Dimension,
        };
}
