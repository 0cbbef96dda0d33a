using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>
/// Rows of only gaps in a text or a sheet. Training skips them, but each new row needs its line among the predictions. Such a row is a
/// line of separators. In a sheet, and in a table of one column, it may also be a line with nothing on it.
/// </summary>
internal sealed class EmptyRows
{
    private readonly List<(int First, int Count)> _blanks = [];

    /// <summary>The numbers of the lines that <see cref="Watch"/> has found blank, or has missed between the others.</summary>
    public IEnumerable<int> Blanks => _blanks.SelectMany(blank => Enumerable.Range(blank.First, blank.Count));

    /// <summary>Passes on the lines of a text or a sheet.</summary>
    public IEnumerable<(int Number, string Text)> Watch(IEnumerable<(int Number, string Text)> lines)
    {
        int next = 1;
        foreach ((int number, string text) in lines)
        {
            int count = number - next + (string.IsNullOrWhiteSpace(text) ? 1 : 0);
            if (count > 0)
                _blanks.Add((next, count));
            next = number + 1;
            yield return (number, text);
        }
    }

    /// <summary>The table with a row of gaps at each of some lines.</summary>
    public static RawData Insert(RawData data, IEnumerable<int> empty)
    {
        int[] own = data.Lines!;
        int[] added = [.. empty.Distinct()];
        if (added.Length == 0)
            return data;
        int[] lines = [.. own.Concat(added).Order()];
        Capacity.Require(lines.Length, data.Width, data.Source);
        double[] cells = data.Values;
        double[] values = new double[lines.Length * data.Width];
        Array.Fill(values, double.NaN);
        for (int row = 0; row < own.Length; row++)
            Array.Copy(cells, row * data.Width, values, Array.BinarySearch(lines, own[row]) * data.Width, data.Width);
        return data with { Content = new Numbers<double>(values), Lines = lines, HasGaps = true };
    }
}
