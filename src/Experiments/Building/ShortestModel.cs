using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Experiments.Building;

/// <summary>
/// Many parameters predict alike where every class, or every text of a column, has its own. The optimum is the shortest of them, and only
/// the penalty leads there. A fit with reference levels lies far from it, so a start from such a model is shortened first.
/// </summary>
internal static class ShortestModel
{
    /// <summary>Changes the parameters <paramref name="x"/>, but not the predictions for the training rows.</summary>
    public static void Shorten(double[] x, FeatureMap features, RowsLoss loss)
    {
        int width = features.Width;
        int[] firsts = [.. Enumerable.Range(0, x.Length / width).Select(output => output * width)];
        for (int k = 0; loss is SoftmaxLoss && k < width; k++)
            Remove(x, [.. firsts.Select(first => (first + k, 1.0))]);
        foreach (int[] texts in CentredTexts(features))
        {
            foreach (int first in firsts)
                Remove(x, [.. texts.Select(k => (first + k, 1 / features.Factors[k]))]);
        }
    }

    /// <summary>The indicators of each column whose centred values add up to 0 in every row, because their shares add up to 1.</summary>
    private static IEnumerable<int[]> CentredTexts(FeatureMap features) =>
        from feature in features.Origins.Index()
        where feature.Item.Text is not null && features.Factors[feature.Index] != 0
        group feature.Index by feature.Item.Column into column
        where Math.Abs(column.Sum(k => features.Shifts[k]) - 1) < 1e-12
        select column.ToArray();

    /// <summary>Takes the part along a sparse direction out of <paramref name="x"/>.</summary>
    private static void Remove(double[] x, (int Place, double Value)[] direction)
    {
        double along = direction.Sum(each => x[each.Place] * each.Value) / direction.Sum(each => each.Value * each.Value);
        foreach ((int place, double value) in direction)
            x[place] -= along * value;
    }
}
