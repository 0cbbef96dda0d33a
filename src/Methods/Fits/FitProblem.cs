using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>All that a fit knows beside sums: it minimises the weighted mean of the rows' losses, plus a penalty.</summary>
/// <param name="Family">The loss.</param>
/// <param name="Shape">The size of the model.</param>
/// <param name="HasIntercept">Whether each output ends with an intercept.</param>
/// <param name="Penalty">The penalty and the bounds.</param>
internal sealed record FitProblem(GlmFamily Family, ModelShape Shape, bool HasIntercept, Penalty Penalty)
{
    /// <summary>The parameters of an earlier attempt; null begins anew.</summary>
    public double[]? Start { get; init; }

    /// <summary>The parameters of a model of other rows; null for none. They become the <see cref="Start"/> if they are better than it.</summary>
    public double[]? Guess { get; init; }

    /// <summary>Whether gradients are preconditioned by the whitening of the columns.</summary>
    public bool Whitens { get; init; }

    /// <summary>Whether whitening is asked for one output of dense rows, whose columns are too many for a cheap Gram matrix.</summary>
    public bool IsWide { get; init; }

    /// <summary>The columns that partly repeat the free intercept, and that could not be centred in the rows.</summary>
    public IReadOnlyList<FarColumn> FarColumns { get; init; } = [];

    /// <summary>All parameters, with intercepts before features. The first class of softmax comes last, as the baseline.</summary>
    public int[] ByPrecedence()
    {
        (int width, int outputs, _) = Shape;
        int[] order = new int[Shape.Dimension];
        for (int at = 0; at < order.Length; at++)
            order[at] = (at / width + 1) % outputs * width + (at + (HasIntercept ? width - 1 : 0)) % width;
        return order;
    }
}

/// <summary>A column whose mean lies away from 0, as that of Unix times or of a common word does.</summary>
/// <param name="Place">Its place among the parameters of an output.</param>
/// <param name="Mean">Its mean.</param>
/// <param name="Deviations">That mean in standard deviations.</param>
internal readonly record struct FarColumn(int Place, double Mean, double Deviations)
{
    /// <summary>A mean of so many deviations hides a column behind the intercept.</summary>
    public const double Hiding = 100;
}
