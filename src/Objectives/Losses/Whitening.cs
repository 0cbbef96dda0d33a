using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Losses;

/// <summary>
/// The coordinates u that whiten the pooled columns of a linear model: x = Sᵀu for each output, where SᵀS is the inverse of
/// M = c·G + the penalty's Hessian, and G is the Gram matrix or a part of it. The steps of a method are linear in its vectors. So it runs
/// in u if it keeps x and takes M⁻¹∇f for the gradient. Then models, measures and checkpoints need no conversion.
/// </summary>
/// <param name="model">The shape and the penalty of the model.</param>
internal abstract class Whitening(WhitenedModel model)
{
    /// <summary>A column of which the others leave a smaller fraction has no digits of its own.</summary>
    protected const double Rounding = 1e-12;

    private const int PowerSteps = 30;

    /// <summary>Rounding explains no gradient above this fraction, however much cancels.</summary>
    private const double LargestError = 1e-7;

    /// <summary>Typical second derivatives of a row's loss. A good classifier is sure of most rows, where its loss is flat.</summary>
    private const double OfNumbers = 2,
        OfClasses = 0.01;

    /// <summary>The same summed over many classes. A row's doubt concerns only a few of them, so a single class has less of it.</summary>
    private const double OfAllClasses = 0.1;

    /// <summary>Whether all correlations are gone, and every column has digits of its own. Else some directions may stay flat.</summary>
    public abstract bool IsWhole { get; }

    /// <summary>
    /// How many times a column can be longer than its own part, which the others do not explain. A Unix time beside an intercept is mostly
    /// offset. Its terms cancel in every score, so rounding errors grow by this factor.
    /// </summary>
    protected double Cancellation { get; init; } = 1;

    /// <summary>
    /// The relative error of a gradient in the coordinates u, in float64. A free intercept balances the offsets, and so is as large as the
    /// cancellation. Its penalty is added and taken away again, which leaves a further error.
    /// </summary>
    public double GradientError => Math.Min(LargestError, 1e-15 * Cancellation * (1 + model.FreedPenalty * Cancellation));

    /// <summary>The first column that the earlier ones explain up to rounding; null where none is known.</summary>
    public int? Dependent { get; protected init; }

    /// <summary>The number of columns.</summary>
    public int Width => model.Penalties.Length;

    /// <summary>The model's outputs, which share the matrix.</summary>
    public int Outputs => model.Outputs;

    /// <summary>c, for one of so many outputs.</summary>
    public static double TypicalCurvature(bool hasClasses, int outputs) =>
        hasClasses ? Math.Min(OfClasses, OfAllClasses / outputs) : OfNumbers;

    /// <summary>g ← M⁻¹g.</summary>
    public abstract void Precondition(Span<double> g);

    /// <summary>Turns a model, or a preconditioned gradient, into the coordinates u.</summary>
    public abstract void Turn(Span<double> x);

    /// <summary>L of a node's objective in the coordinates u, by the power method, which approaches it from below.</summary>
    public double SmoothnessOf(IRowHessians node)
    {
        if (!double.IsFinite(node.MaxCurvature))
            return double.PositiveInfinity;
        double[] v = new double[Padding.Of(Width)];
        for (int i = 0; i < Width; i++)
            v[i] = StepOf(i) * ((CounterStream.Mix(CounterStream.Golden + (ulong)i) >> 11) / (double)(1L << 52) - 1);
        double l = 0;
        for (int step = 0; step < PowerSteps; step++)
        {
            double[] curved = SteepestHessianTimes(node, v);
            double[] next = [.. curved];
            PreconditionOutput(next);
            l = InOrder.Dot(curved, next) / InOrder.Dot(curved, v);
            if (!(l > 0))
                return 0;
            v = Array.ConvertAll(next, entry => entry / l);
        }
        return l;
    }

    /// <summary>The compressed rows of a node; null for dense ones.</summary>
    protected static SparseRows? SparseRowsOf(IRowHessians node) =>
        WeightedRows.Split(node).Plain is LinearObjective { Products: SparseProducts sparse } ? sparse.A : null;

    /// <summary>The diagonal entry of S: how far a coefficient moves with its own coordinate.</summary>
    protected abstract double StepOf(int column);

    /// <summary>g ← M⁻¹g for one output.</summary>
    protected abstract void PreconditionOutput(Span<double> g);

    /// <summary>Hv for one output, where every row has the greatest curvature of its loss. Both vectors are padded.</summary>
    private double[] SteepestHessianTimes(IRowHessians node, double[] v)
    {
        double[] product = [.. v.Select((entry, i) => i < Width ? model.Penalties[i] * entry : 0)];
        double scale = node.MaxCurvature / node.Rows;
        if (SparseRowsOf(node) is { } sparse)
        {
            for (int r = 0; r < sparse.Rows; r++)
            {
                ReadOnlySpan<int> columns = sparse.ColumnsOf(r);
                ReadOnlySpan<double> values = sparse.ValuesOf(r);
                double along = 0;
                for (int e = 0; e < values.Length; e++)
                    along += values[e] * v[columns[e]];
                for (int e = 0; e < values.Length; e++)
                    product[columns[e]] += scale * along * values[e];
            }
            return product;
        }
        if ((WeightedRows.Split(node).Plain as IRowHessians)?.KnownGram is { } gram)
        {
            for (int i = 0; i < Width; i++)
                product[i] += scale * InOrder.Dot(gram[i], v);
            return product;
        }
        double[] row = new double[v.Length];
        for (int r = 0; r < node.Rows; r++)
        {
            node.CopyRow(r, row);
            Reals.Add(scale * Reals.Dot(row, v), row, product);
        }
        return product;
    }
}

/// <summary>What a <see cref="Whitening"/> needs to know of a linear model.</summary>
/// <param name="Penalties">The factor of x²/2 for each column.</param>
/// <param name="Outputs">The number of outputs.</param>
/// <param name="FreedPenalty">The penalty that a gradient adds to a free intercept, and takes away again.</param>
internal sealed record WhitenedModel(double[] Penalties, int Outputs, double FreedPenalty = 0)
{
    public static WhitenedModel Of(IRowHessians objective)
    {
        double[] penalties = [.. Enumerable.Repeat(objective.L2, objective.Width)];
        double freed = FreeIntercepts.Of(objective).AreNone ? 0 : objective.L2;
        penalties[^1] -= freed;
        return new(penalties, objective.Dimension / objective.Width, freed);
    }
}

/// <summary>An objective whose gradients are preconditioned, so that plain steps along them are those in whitened coordinates.</summary>
internal sealed class WhitenedObjective(IObjective plain, Whitening whitening) : IObjective
{
    public int Dimension => plain.Dimension;

    public double Mu => plain.Mu;

    public double L => plain.L;

    public double Value(ReadOnlySpan<double> x) => plain.Value(x);

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        plain.Gradient(x, draw, gradient);
        whitening.Precondition(gradient);
    }
}
