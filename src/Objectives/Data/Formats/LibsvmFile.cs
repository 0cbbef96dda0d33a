using System.Globalization;
using Gossip.Core;
using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Data.Formats;

/// <summary>LIBSVM's text: a line is <c>target index:value index:value …</c>, indices from 1 or 0 upwards, the rest is zero; <c>qid:…</c> is skipped, # starts a comment.</summary>
internal static class LibsvmFile
{
    /// <summary>An entry takes as much as two numbers.</summary>
    private const int EntryWidth = 2;

    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using StreamReader reader = DataFile.OpenText(path, options, reading);
        int? first = options.FirstIndex;
        var targets = new List<double>();
        var entries = new SparseBuilder(0);
        var lines = new List<int>();
        int greatest = 0, from = first ?? 1;
        for (int number = 1; reader.ReadLine() is { } text; number++)
        {
            ReadOnlySpan<char> line = text.IndexOf('#') is >= 0 and int comment ? text.AsSpan(0, comment) : text;
            ReadOnlySpan<char> target = NextWord(ref line);
            if (target.IsEmpty) continue;
            string place = $"{path}, line {number}";
            int last = -1;
            for (ReadOnlySpan<char> word = NextWord(ref line); !word.IsEmpty; word = NextWord(ref line))
            {
                int colon = word.IndexOf(':');
                if (word.StartsWith("qid:", StringComparison.Ordinal)) continue;
                if (colon < 0 || !int.TryParse(word[..colon], NumberStyles.None, CultureInfo.InvariantCulture, out int index))
                    throw InputException.At(place, $"'{word}'", "index:value");
                if (index <= last) throw InputException.At(place, $"index {index}", $"more than {last}, the previous one");
                entries.Add(index, Number(word[(colon + 1)..], place));
                (last, from) = (index, Math.Min(from, index));
            }
            Capacity.Require(entries.Entries, EntryWidth, place);
            entries.EndRow();
            targets.Add(Number(target, place));
            lines.Add(number);
            greatest = Math.Max(greatest, last);
        }
        if (targets.Count == 0) throw InputException.At(path, "no rows", "one sample per line");
        if (entries.Entries == 0) throw InputException.At(path, "no features", "index:value after the target");
        SparseRows rows = entries.Build(SparseFiles.CheckedWidth(targets.Count, greatest + 1L - from, path));
        foreach (ref int index in rows.Columns.AsSpan()) index -= from;
        return new RawData(path, null, rows.Width, rows, [.. lines]) { FirstIndex = from, Labels = new(path, null, 1, new Numbers<double>([.. targets]), null) };
    }

    /// <summary>Takes the first word off a line; empty at its end.</summary>
    private static ReadOnlySpan<char> NextWord(scoped ref ReadOnlySpan<char> line)
    {
        ReadOnlySpan<char> rest = line.TrimStart();
        int end = 0;
        while (end < rest.Length && !char.IsWhiteSpace(rest[end])) end++;
        line = rest[end..];
        return rest[..end];
    }

    private static double Number(ReadOnlySpan<char> text, string place)
    {
        if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double value))
            throw InputException.At(place, $"'{text}'", "a number");
        return double.IsFinite(value) ? value : throw InputException.At(place, $"'{text}'", "a finite number");
    }
}
