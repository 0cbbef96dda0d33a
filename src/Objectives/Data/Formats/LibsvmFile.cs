using System.Globalization;
using Gossip.Core;

namespace Gossip.Objectives;

/// <summary>LIBSVM's text: a line is <c>target index:value index:value …</c>, indices from 1 or 0 upwards, the rest is zero; <c>qid:…</c> is skipped, # starts a comment.</summary>
internal static class LibsvmFile
{
    /// <summary>An entry takes as much as two numbers.</summary>
    private const int EntryWidth = 2;

    public static RawData Read(string path, int? first, ReadOptions? reading)
    {
        using StreamReader reader = DataFile.OpenText(path, reading);
        var targets = new List<double>();
        var entries = new List<(int Row, int Column, double Value)>();
        var lines = new List<int>();
        int greatest = 0, from = first ?? 1;
        for (int number = 1; reader.ReadLine() is { } line; number++)
        {
            if (line.IndexOf('#') is >= 0 and int comment) line = line[..comment];
            string[] words = line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
            if (words.Length == 0) continue;
            string place = $"{path}, line {number}";
            int last = -1;
            foreach (string word in words.AsSpan(1))
            {
                int colon = word.IndexOf(':');
                if (word.StartsWith("qid:", StringComparison.Ordinal)) continue;
                if (colon < 0 || !int.TryParse(word.AsSpan(0, colon), NumberStyles.None, CultureInfo.InvariantCulture, out int index))
                    throw InputException.At(place, $"'{word}'", "index:value");
                if (index <= last) throw InputException.At(place, $"index {index}", $"more than {last}, the previous one");
                entries.Add((targets.Count, index, Number(word.AsSpan(colon + 1), place)));
                (last, from) = (index, Math.Min(from, index));
            }
            Capacity.Require(entries.Count, EntryWidth, place);
            targets.Add(Number(words[0], place));
            lines.Add(number);
            greatest = Math.Max(greatest, last);
        }
        if (targets.Count == 0) throw InputException.At(path, "no rows", "one sample per line");
        int width = greatest + 1 - from;
        if (entries.Count == 0) throw InputException.At(path, "no features", "index:value after the target");
        Capacity.Require(targets.Count, width, path);
        var features = new double[targets.Count * width];
        foreach ((int row, int column, double value) in entries) features[row * width + column - from] = value;
        return new RawData(path, null, width, new Numbers<double>(features), [.. lines]) { FirstIndex = from, Labels = new(path, null, 1, new Numbers<double>([.. targets]), null) };
    }

    private static double Number(ReadOnlySpan<char> text, string place)
    {
        if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double value))
            throw InputException.At(place, $"'{text}'", "a number");
        return double.IsFinite(value) ? value : throw InputException.At(place, $"'{text}'", "a finite number");
    }
}
