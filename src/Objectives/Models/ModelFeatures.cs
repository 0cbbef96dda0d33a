using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Formats;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>Turns the cells of new rows into a model's features. A column of many categories costs one entry a row.</summary>
internal static class ModelFeatures
{
    private const int MostNamed = 5;

    /// <summary>Rows with more features for each of their entries are compressed.</summary>
    private const int MostFeaturesPerEntry = 3;

    /// <summary>The one feature that a row sets in a group of features, and its value; the feature −1 for none.</summary>
    private delegate (int Feature, double Value) Entry(int row);

    /// <summary>The features of all rows; NaN for a gap that the model cannot fill, and for a cell of another kind.</summary>
    /// <param name="data">The cells.</param>
    /// <param name="model">The model.</param>
    /// <param name="places">The column of each of <see cref="FeatureMap.Sources"/>.</param>
    /// <param name="notes">Gets the texts and the gaps that training did not have.</param>
    public static Numbers Of(RawData data, IPredictor model, int[] places, List<string> notes)
    {
        FeatureMap map = model.Features;
        Dictionary<string, int> place = map.Sources.Zip(places).ToDictionary();
        IReadOnlyList<(string Column, string? Text)> origins = map.Origins;
        if (ViewOf(data, map, origins, places) is { } view)
            return view;
        List<Entry> entries = [];
        HashSet<string> newlyFilled = [];
        for (int first = 0, end; first < origins.Count; first = end)
        {
            (string name, string? text) = origins[first];
            for (end = first + 1; text is not null && end < origins.Count && origins[end] is (var next, not null) && next == name; )
                end++;
            if (place[name] < 0)
                continue;
            bool knowsGaps = map.Fills.ContainsKey(name) || map.Categories.GetValueOrDefault(name)?.Contains(FeatureMap.Gap) == true;
            double fill = knowsGaps ? map.Fills.GetValueOrDefault(name) : map.SpareFills.GetValueOrDefault(name, double.NaN);
            bool isTold = knowsGaps || double.IsNaN(fill);
            string[] texts = [.. Enumerable.Range(first, end - first).Select(k => origins[k].Text).OfType<string>()];
            entries.Add(
                text is null
                    ? Number(data, place[name], first, map.Kinds?.GetValueOrDefault(name), Gap, notes)
                    : Indicators(data, place[name], first, texts, Gap, map, notes)
            );

            double Gap()
            {
                isTold = isTold || newlyFilled.Add(name);
                return fill;
            }
        }
        bool isSparse = model is TrainedModel { Units.Count: 0 } && origins.Count > MostFeaturesPerEntry * entries.Count;
        Numbers features = isSparse ? Sparse(entries, data.Rows, origins.Count) : Dense(entries, data, origins.Count);
        if (newlyFilled.Count > 0)
            notes.Add($"gaps are filled in columns that had none in training: {WordList.Of([.. map.Sources.Intersect(newlyFilled)])}");
        return features;
    }

    /// <summary>The cells themselves, if the features are the first columns and have only numbers; else null.</summary>
    private static RowView? ViewOf(RawData data, FeatureMap map, IReadOnlyList<(string Column, string? Text)> origins, int[] places)
    {
        bool areFirst = places.Length > 0 && places.SequenceEqual(Enumerable.Range(0, origins.Count));
        if (!areFirst || !places.All(k => origins[k].Text is null && HasNumbers(data, k, map.Kinds?.GetValueOrDefault(origins[k].Column))))
            return null;
        return data.View(places.Length) is { HasGaps: false } view ? view : null;
    }

    private static bool HasNumbers(RawData data, int column, CellKind? kind) =>
        kind is null or CellKind.Number && !data.Words.ContainsKey(column) && !data.Mixed.ContainsKey(column);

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
        int rows = data.Rows;
        double[] features = LargeArray.Of(rows * width);
        for (int row = 0; row < rows; row++)
        {
            features.AsSpan(row * width, width).Clear();
            foreach (Entry entry in entries)
            {
                if (entry(row) is (>= 0 and var feature, var value))
                    features[row * width + feature] = value;
            }
        }
        return new(features);
    }

    /// <summary>A column that is one feature. Its gaps become what <paramref name="gap"/> returns.</summary>
    private static Entry Number(RawData data, int column, int feature, CellKind? kind, Func<double> gap, List<string> notes)
    {
        double[] values = data.Values;
        int width = data.Width;
        if (HasNumbers(data, column, kind))
            return row => (feature, values[row * width + column] is var cell && double.IsNaN(cell) ? gap() : cell);
        NumberColumn reader = new(data, column, kind, notes);
        return row => (feature, values[row * width + column] is var cell && NumberColumn.IsGap(cell) ? gap() : reader.Read(cell));
    }

    /// <summary>The features of some texts, from <paramref name="first"/> on.</summary>
    private static Entry Indicators(
        RawData data,
        int column,
        int first,
        string[] texts,
        Func<double> gap,
        FeatureMap map,
        List<string> notes
    )
    {
        double[] values = data.Values;
        Dictionary<double, int> known = Known(data, column, texts, map.Reading.TakesTextsAsWritten);
        string[] amongNumbers = data.Mixed.GetValueOrDefault(column) ?? [];
        int[] levels = Array.ConvertAll(amongNumbers, text => Array.IndexOf(texts, text));
        int ofGaps = Array.IndexOf(texts, FeatureMap.Gap);
        // The cells of a column of texts are their places.
        int[]? ofWords = data.Words.GetValueOrDefault(column)?.Select((_, word) => known.GetValueOrDefault(word, -1)).ToArray();
        IEnumerable<string> unknown = (ofWords?.Contains(-1) == false ? [] : data.CellsOf(column))
            .Where(cell => !double.IsNaN(cell) && !known.ContainsKey(cell))
            .Distinct()
            .Order()
            .Select(cell => data.TextOf(column, cell) ?? Key.Text(cell));
        string[] others = texts is [FeatureMap.Gap] ? [] : [.. unknown, .. amongNumbers.Except(texts)];
        if (others.Length > 0)
        {
            string some = string.Join(", ", others.Take(MostNamed)) + (others.Length > MostNamed ? " and others" : "");
            notes.Add($"column {data.FeatureOf(column)} has texts that training did not: {some}; all features of the column are 0 there");
        }
        return row =>
        {
            double cell = values[row * data.Width + column];
            if (!double.IsNaN(cell))
                return Level(ofWords?[(int)cell] ?? known.GetValueOrDefault(cell, -1));
            if (Cells.TextOf(cell) is { } text)
                return Level(levels[text]);
            return double.IsNaN(gap()) ? (first, double.NaN) : Level(ofGaps);
        };

        (int, double) Level(int k) => k >= 0 ? (first + k, 1) : (-1, 0);
    }

    /// <summary>The place among the texts for each cell that stands for one: by its word, truth value, date or number.</summary>
    private static Dictionary<double, int> Known(RawData data, int column, string[] texts, bool isExact)
    {
        Dictionary<string, int>? cells = data.Words.GetValueOrDefault(column)?.Index().ToDictionary(word => word.Item, word => word.Index);
        Dictionary<double, int>? days = null;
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
            else if (cells is not null && DayOf(text) is { } day && (days ??= DaysOf(cells)).TryGetValue(day, out int date))
                known.TryAdd(date, k);
        }
        return known;
    }

    private static Dictionary<double, int> DaysOf(Dictionary<string, int> cells) =>
        cells
            .Select(cell => (Day: DayOf(cell.Key) ?? double.NaN, Cell: cell.Value))
            .DistinctBy(each => each.Day)
            .ToDictionary(each => each.Day, each => each.Cell);

    /// <summary>The day of a level such as 2024-12-31, which other programs write with the time 00:00:00; null for others.</summary>
    private static double? DayOf(string text) =>
        text is [_, _, _, _, '-', _, _, '-', _, _, ..] && DateTexts.Days([text]) is [var day] ? day : null;
}
