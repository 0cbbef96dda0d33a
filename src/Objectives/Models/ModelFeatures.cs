using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>Turns the cells of new rows into a model's features. A column of many categories costs one entry a row.</summary>
internal static class ModelFeatures
{
    private const int MostNamed = 5;

    /// <summary>The one feature that a row sets in a group of features, and its value; the feature −1 for none.</summary>
    private delegate (int Feature, double Value) Entry(int row);

    /// <summary>The features of all rows; NaN where a row has a gap that leaves it out.</summary>
    /// <param name="data">The cells.</param>
    /// <param name="dated">The same cells with dates as numbers.</param>
    /// <param name="model">The model.</param>
    /// <param name="places">The column of each of <see cref="FeatureMap.Sources"/>.</param>
    /// <param name="notes">Gets the texts that training did not have.</param>
    /// <param name="dropsGaps">Whether training left out the rows with gaps.</param>
    public static Numbers Of(RawData data, RawData dated, IPredictor model, int[] places, List<string> notes, bool dropsGaps)
    {
        FeatureMap map = model.Features;
        Dictionary<string, int> place = map.Sources.Zip(places).ToDictionary();
        IReadOnlyList<(string Column, string? Text)> origins = map.Origins;
        List<Entry> entries = [];
        for (int first = 0, end; first < origins.Count; first = end)
        {
            (string name, string? text) = origins[first];
            for (end = first + 1; text is not null && end < origins.Count && origins[end] is (var next, not null) && next == name; )
                end++;
            if (place[name] < 0)
                continue;
            bool knowsGaps = map.Fills.ContainsKey(name) || map.Categories.GetValueOrDefault(name)?.Contains(FeatureMap.Gap) == true;
            double? gap =
                knowsGaps ? map.Fills.GetValueOrDefault(name)
                : dropsGaps ? double.NaN
                : null;
            string[] texts = [.. Enumerable.Range(first, end - first).Select(k => origins[k].Text).OfType<string>()];
            entries.Add(
                text is null ? Number(dated, place[name], first, gap) : Indicators(data, place[name], first, texts, gap, map, notes)
            );
        }
        bool isSparse = model is TrainedModel { Units.Count: 0 } && SparseRows.Suit(1, origins.Count, entries.Count);
        return isSparse ? Sparse(entries, data.Rows, origins.Count) : Dense(entries, data, origins.Count);
    }

    private static SparseRows Sparse(List<Entry> entries, int rows, int width)
    {
        SparseBuilder built = new(checked(rows * entries.Count));
        for (int row = 0; row < rows; row++)
        {
            foreach (Entry entry in entries)
            {
                if (entry(row) is (>= 0 and var feature, var value))
                    built.Add(feature, value);
            }
            built.EndRow();
        }
        return built.Build(width);
    }

    private static Numbers<double> Dense(List<Entry> entries, RawData data, int width)
    {
        Capacity.Require(data.Rows, width, data.Source);
        double[] features = new double[(long)data.Rows * width];
        for (int row = 0; row < data.Rows; row++)
        {
            foreach (Entry entry in entries)
            {
                if (entry(row) is (>= 0 and var feature, var value))
                    features[row * width + feature] = value;
            }
        }
        return new(features);
    }

    /// <summary>A column of numbers, or of true and false. Its gaps become <paramref name="gap"/>; null refuses them.</summary>
    private static Entry Number(RawData data, int column, int feature, double? gap)
    {
        double[] values = data.Values;
        string[]? words = data.Words.GetValueOrDefault(column);
        if (words?.All(word => bool.TryParse(word, out _)) == false)
            data.RequireNumbers(column);
        double[]? flags = words?.Select(word => bool.Parse(word) ? 1.0 : 0).ToArray();
        return row =>
        {
            double cell = values[row * data.Width + column];
            return (feature, double.IsNaN(cell) ? Filled(data, row, column, gap) : flags?[(int)cell] ?? cell);
        };
    }

    /// <summary>The features of some texts, from <paramref name="first"/> on.</summary>
    private static Entry Indicators(RawData data, int column, int first, string[] texts, double? gap, FeatureMap map, List<string> notes)
    {
        double[] values = data.Values;
        Dictionary<double, int> known = Known(data, column, texts, !map.Reading.Follows(Editions.UnifiedTexts));
        int ofGaps = Array.IndexOf(texts, FeatureMap.Gap);
        IEnumerable<double> unknown = data.CellsOf(column)
            .Where(cell => !double.IsNaN(cell) && !known.ContainsKey(cell))
            .Distinct()
            .Order();
        string[] others = texts is [FeatureMap.Gap] ? [] : [.. unknown.Select(cell => data.TextOf(column, cell) ?? Key.Text(cell))];
        if (others.Length > 0)
        {
            string some = string.Join(", ", others.Take(MostNamed)) + (others.Length > MostNamed ? " and others" : "");
            notes.Add($"column {data.FeatureOf(column)} has texts that training did not: {some}; all features of the column are 0 there");
        }
        return row =>
        {
            double cell = values[row * data.Width + column];
            if (!double.IsNaN(cell))
                return known.TryGetValue(cell, out int k) ? (first + k, 1) : (-1, 0);
            bool leavesRowOut = double.IsNaN(Filled(data, row, column, gap));
            return leavesRowOut ? (first, double.NaN)
                : ofGaps >= 0 ? (first + ofGaps, 1)
                : (-1, 0);
        };
    }

    /// <summary>The place among the texts for each cell that stands for one: by its word, another spelling of its truth value, or its number.</summary>
    private static Dictionary<double, int> Known(RawData data, int column, string[] texts, bool isExact)
    {
        Dictionary<string, int>? cells = data.Words.GetValueOrDefault(column)?.Index().ToDictionary(word => word.Item, word => word.Index);
        Dictionary<double, int> known = [];
        foreach ((int k, string text) in texts.Index())
        {
            if (cells is null && double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number))
                known.TryAdd(number, k);
            else if (cells?.TryGetValue(text, out int cell) == true)
                known[cell] = k;
            else if (
                !isExact
                && SameText.Truth(text) is not null
                && cells?.Keys.FirstOrDefault(word => SameText.AreSame(word, text)) is { } same
            )
                known.TryAdd(cells[same], k);
        }
        return known;
    }

    private static double Filled(RawData data, int row, int column, double? gap)
    {
        double cell = data.Values[row * data.Width + column];
        if (gap is { } filled && Cells.TextOf(cell) is null)
            return filled;
        if (!data.Words.ContainsKey(column))
            data.RequireNumbers(column);
        throw InputException.At(
            data.Place(row),
            $"{GapWords.Describe(data, cell)} in column {data.NameOf(column)}",
            "a value, as in training"
        );
    }
}
