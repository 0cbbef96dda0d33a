using System.Globalization;
using Gossip.Core;

namespace Gossip.Objectives.Data.Formats;

/// <summary>Keeps codes apart that are one number, such as 038 and 38. A number has lost its spelling, so their file is read again.</summary>
internal static class Codes
{
    /// <summary>The file with its categories as they are spelt; null where no two of them were taken for one.</summary>
    public static RawData? ReadApart(RawData data, ColumnOptions options, ReadOptions? reading)
    {
        if (options.IsLegacy || options.Codes.Length > 0 || options.TextLimit is not > 0)
            return null;
        int[] columns = [.. data.Words.Keys.Where(k => k != data.Client && data.Words[k].Any(text => NumberOf(text) is not null))];
        if (columns.Length == 0)
            return null;
        RawData spelt = DataFile.ReadRaw(data.Source, options with { Codes = columns }, reading);
        return columns.Any(k => spelt.Words.GetValueOrDefault(k)?.Length > data.Words[k].Length) ? spelt : null;
    }

    /// <summary>Whether two texts are one number.</summary>
    public static bool HasTwins(IReadOnlyList<string> texts) =>
        texts.Select(NumberOf).OfType<double>().CountBy(number => number).Any(same => same.Value > 1);

    private static double? NumberOf(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number) ? number : null;
}
