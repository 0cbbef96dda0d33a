using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>Turns the cells of a file into the features of a model whose <see cref="FeatureMap.Columns"/> are slots of a <see cref="FeatureHash"/>.</summary>
internal sealed class HashedColumns(FeatureMap map)
{
    private readonly int _bits = map.HashBits!.Value;
    private readonly Dictionary<int, int> _features = map
        .Columns.Index()
        .ToDictionary(slot => int.Parse(slot.Item, CultureInfo.InvariantCulture), slot => slot.Index);

    /// <summary>The features of all rows, from some columns. Columns that the model has never seen are named in the notes.</summary>
    public SparseRows Of(RawData data, IReadOnlyList<int> columns, List<string> notes)
    {
        double[] cells = data.Values;
        Func<double, (int Feature, double Value)>[] entries = [.. columns.Select(column => EntriesOf(data, column))];
        HashSet<int> unused = [.. columns];
        SparseBuilder built = new(data.Rows);
        SortedDictionary<int, double> sums = [];
        for (int row = 0; row < data.Rows; row++)
        {
            sums.Clear();
            foreach ((int k, int column) in columns.Index())
            {
                if (entries[k](cells[row * data.Width + column]) is not (>= 0 and var feature, var value))
                    continue;
                sums[feature] = sums.GetValueOrDefault(feature) + value;
                unused.Remove(column);
            }
            foreach ((int feature, double value) in sums)
                built.Add(feature, value);
            built.EndRow();
        }
        string names = WordList.Of([.. unused.Order().Select(data.FeatureOf)], 8);
        if (unused.Count == columns.Count)
            throw InputException.At(
                data.Source,
                $"the columns {names}",
                "columns with the names of the features in the lines of the stream"
            );
        if (unused.Count > 0)
            notes.Add($"the model has learned nothing of {names}");
        return built.Build(_features.Count);
    }

    /// <summary>Finds the feature of a cell, or −1. A file cannot show that a number was sent as a text, so the model decides that.</summary>
    private Func<double, (int Feature, double Value)> EntriesOf(RawData data, int column)
    {
        string name = data.FeatureOf(column);
        int ofNumbers = Find(name);
        Dictionary<long, (int, double)> known = [];
        return cell =>
        {
            string? text = data.TextOf(column, cell);
            if (text is null && double.IsNaN(cell))
                return (-1, 0);
            if (text is null && ofNumbers >= 0)
                return (ofNumbers, cell);
            long bits = BitConverter.DoubleToInt64Bits(cell);
            return known.TryGetValue(bits, out (int, double) entry) ? entry : known[bits] = OfText(text ?? Key.Text(cell));
        };

        (int, double) OfText(string text) =>
            ofNumbers >= 0 && SameText.Truth(text) is { } truth ? (ofNumbers, truth ? 1 : 0) : (Find($"{name}={text}"), 1);
    }

    private int Find(string feature) => _features.GetValueOrDefault(FeatureHash.Slot(feature, _bits), -1);
}
