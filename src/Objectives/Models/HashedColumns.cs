using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>Turns the cells of a file into the features of a model whose <see cref="FeatureMap.Columns"/> are slots of a <see cref="FeatureHash"/>.</summary>
internal sealed class HashedColumns(FeatureMap map)
{
    private readonly int _bits = map.HashBits!.Value;
    private readonly Dictionary<string, int> _features = map.Columns.Index().ToDictionary(column => column.Item, column => column.Index);

    /// <summary>The slot of a column such as <c>17</c>, <c>17=?</c> or <c>17=text</c>; null for another name.</summary>
    public static int? SlotOf(string column) =>
        column.Split('=') is ([_] or [_, FeatureMap.Gap or FeatureMap.TextOfSlot]) and [var digits, ..]
        && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out int slot)
            ? slot
            : null;

    /// <summary>The features of all rows, from some columns. Columns that the model has never seen are named in the notes.</summary>
    public SparseRows Of(RawData data, IReadOnlyList<int> columns, List<string> notes)
    {
        double[] cells = data.Values;
        Func<double, (int Feature, double Value)>[] entries = [.. columns.Select(column => EntriesOf(data, column))];
        HashSet<int> unused = [.. columns.Where(column => FindNumbers(SlotName(Spelled(data.FeatureOf(column)))) < 0)];
        SparseBuilder built = new(data.Rows);
        SortedDictionary<int, double> sums = [];
        // A row without any number has the fills. Each number that it has takes its own fill away again.
        Dictionary<int, (double Fill, int OfGap)> gaps = map
            .Fills.Where(fill => Find(fill.Key) >= 0)
            .ToDictionary(fill => Find(fill.Key), fill => (fill.Value, Find($"{fill.Key}={FeatureMap.Gap}")));
        int[] filled = [.. gaps.Where(gap => gap.Value != (0, -1)).Select(gap => gap.Key)];
        for (int row = 0; row < data.Rows; row++)
        {
            sums.Clear();
            foreach (int feature in filled)
                AddGap(feature, 1);
            foreach ((int k, int column) in columns.Index())
            {
                if (entries[k](cells[row * data.Width + column]) is not (>= 0 and var feature, var value))
                    continue;
                AddGap(feature, -1);
                sums[feature] = sums.GetValueOrDefault(feature) + value;
                unused.Remove(column);
            }
            foreach ((int feature, double value) in sums)
                built.Add(feature, value);
            built.EndRow();
        }
        // One row may well have only texts that are new.
        if (unused.Count == columns.Count && data.Rows > 1)
            throw InputException.At(
                data.Source,
                $"the columns {NamesOf(unused)}",
                "columns with the names of the features in the lines of the stream"
            );
        unused.RemoveWhere(column => data.CellsOf(column).All(cell => double.IsNaN(cell) && data.TextOf(column, cell) is null));
        if (unused.Count > 0)
            notes.Add($"the model has learned nothing of {NamesOf(unused)}");
        return built.Build(_features.Count);

        string NamesOf(HashSet<int> some) => WordList.Of([.. some.Order().Select(data.FeatureOf)], 8);

        void AddGap(int feature, int times)
        {
            if (!gaps.TryGetValue(feature, out (double Fill, int OfGap) gap))
                return;
            sums[feature] = sums.GetValueOrDefault(feature) + times * gap.Fill;
            if (gap.OfGap >= 0)
                sums[gap.OfGap] = sums.GetValueOrDefault(gap.OfGap) + times;
        }
    }

    /// <summary>Finds the feature of a cell, or −1. A file cannot show that a number was sent as a text, so the model decides that.</summary>
    private Func<double, (int Feature, double Value)> EntriesOf(RawData data, int column)
    {
        string name = Spelled(data.FeatureOf(column));
        string slot = SlotName(name);
        int ofNumbers = FindNumbers(slot);
        (double low, double high) = map.RangeOf(slot);
        Dictionary<long, (int, double)> known = [];
        return cell =>
        {
            string? text = data.TextOf(column, cell);
            if (text is null && double.IsNaN(cell))
                return (-1, 0);
            if (text is null && ofNumbers >= 0)
                return (ofNumbers, Math.Clamp(cell, low, high));
            long bits = BitConverter.DoubleToInt64Bits(cell);
            return known.TryGetValue(bits, out (int, double) entry) ? entry : known[bits] = OfText(text ?? Key.Text(cell));
        };

        (int, double) OfText(string text) =>
            ofNumbers >= 0 && SameText.Truth(text) is { } truth
                ? (ofNumbers, Math.Clamp(truth ? 1 : 0, low, high))
                : (FindText(SlotName($"{name}={Spelled(text)}")), 1);
    }

    private string Spelled(string text) => map.ComposesAccents ? SameText.Compose(text) : text;

    private string SlotName(string feature) => FeatureHash.Slot(feature, _bits).ToString(CultureInfo.InvariantCulture);

    private int FindNumbers(string slot) => map.Ranges is null || map.Fills.ContainsKey(slot) ? Find(slot) : -1;

    private int FindText(string slot) => Find(map.Fills.ContainsKey(slot) ? $"{slot}={FeatureMap.TextOfSlot}" : slot);

    private int Find(string column) => _features.GetValueOrDefault(column, -1);
}
