using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

/// <summary>
/// Many parameters predict alike where every class, or every text of a column, has its own. The optimum is the shortest of them, and only
/// the penalty leads there. A fit with reference levels lies far from it, so a start from such a model is shortened first.
/// </summary>
internal static class ShortestModel
{
    /// <summary>Changes the parameters <paramref name="x"/>, but not the predictions for the training rows.</summary>
    public static void Shorten(Span<double> x, FeatureMap features, RowsLoss loss)
    {
        for (int k = 0; loss is SoftmaxLoss && k < features.Width; k++)
            CentreOverClasses(x, features.Width, k);
        foreach (int[] texts in CentredTexts(features))
        {
            foreach (int first in Firsts(x.Length, features.Width))
                Remove(x, [.. texts.Select(k => (first + k, 1 / features.Factors[k]))]);
        }
    }

    /// <summary>The same for the intercepts alone, on which no regulariser or domain acts. No gradient of softmax changes their sum.</summary>
    public static void ShortenIntercepts(Span<double> x, FeatureMap features, RowsLoss loss)
    {
        if (loss is SoftmaxLoss && features.HasBias)
            CentreOverClasses(x, features.Width, features.Width - 1);
    }

    /// <summary>Makes the coefficients that the classes have for one feature add up to 0.</summary>
    private static void CentreOverClasses(Span<double> x, int width, int feature) =>
        Remove(x, [.. Firsts(x.Length, width).Select(first => (first + feature, 1.0))]);

    /// <summary>The place of each output's first parameter.</summary>
    private static IEnumerable<int> Firsts(int dimension, int width) =>
        Enumerable.Range(0, dimension / width).Select(output => output * width);

    /// <summary>The indicators of each column whose centred values add up to 0 in every row, because their shares add up to 1.</summary>
    private static IEnumerable<int[]> CentredTexts(FeatureMap features) =>
        from feature in features.Origins.Index()
        where feature.Item.Text is not null && features.Factors[feature.Index] != 0
        group feature.Index by feature.Item.Column into column
        where Math.Abs(column.Sum(k => features.Shifts[k]) - 1) < 1e-12
        select column.ToArray();

    /// <summary>Takes the part along a sparse direction out of <paramref name="x"/>.</summary>
    private static void Remove(Span<double> x, (int Place, double Value)[] direction)
    {
        double product = 0;
        foreach ((int place, double value) in direction)
            product += x[place] * value;
        double along = product / direction.Sum(each => each.Value * each.Value);
        foreach ((int place, double value) in direction)
            x[place] -= along * value;
    }
}
