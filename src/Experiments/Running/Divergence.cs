using Gossip.Experiments.Measures;

namespace Gossip.Experiments.Running;

/// <summary>When a run is given up: methods with momentum pass through rises of 1e9 on data of very different sizes and converge all the same.</summary>
internal static class Divergence
{
    /// <summary>The largest error or loss, as a multiple of that at the start.</summary>
    public const double Above = 1e12;

    /// <summary>How large error and loss are beside the start, the larger of the two; NaN where one of them is no number any more.</summary>
    public static double Of(Row start, Row now)
    {
        double size = 0;
        if (!double.IsNaN(start["relative_squared_distance"])) size = now["relative_squared_distance"];
        if (!double.IsNaN(start["loss"])) size = Math.Max(size, now["loss"] / Math.Max(1, Math.Abs(start["loss"])));
        return size;
    }

    /// <summary>The largest entry of a model, NaN where one is no number. With secret noise it replaces error and loss, which come from the rows.</summary>
    public static double Of(ReadOnlySpan<double> model)
    {
        double size = 0;
        foreach (double entry in model) size = Math.Max(size, Math.Abs(entry));
        return size;
    }
}
