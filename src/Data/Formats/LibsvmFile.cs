using System.Globalization;
using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>LIBSVM's text: a line is <c>target index:value index:value …</c>, indices from 1 or 0 upwards, the rest is zero; <c>qid:…</c> is skipped, # starts a comment.</summary>
internal static class LibsvmFile
{
    /// <summary>An entry takes as much as two numbers.</summary>
    private const int EntryWidth = 2;

    private static long MostEntries => Capacity.Numbers / EntryWidth;

    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using StreamReader reader = DataFile.OpenText(path, options, reading);
        List<double> targets = [];
        List<int> lines = [];
        // a pipe or a compressed file is read only once
        SparseBuilder entries = new(reader.BaseStream.CanSeek ? CountColons(path, reading) : 0);
        (int Least, int Greatest) indices = (options.FirstIndex ?? 1, 0);
        for (int number = 1; reader.ReadLine() is { } text; number++)
        {
            ReadOnlySpan<char> line = text.IndexOf('#') is >= 0 and int comment ? text.AsSpan(0, comment) : text;
            ReadOnlySpan<char> target = NextWord(ref line);
            if (target.IsEmpty) continue;
            Place place = new(path, number);
            AddRow(line, place, entries, ref indices);
            if (entries.Entries > MostEntries) Capacity.Require(entries.Entries, EntryWidth, $"{place}");
            targets.Add(Number(target, place));
            lines.Add(number);
        }
        (int from, int greatest) = indices;
        if (targets.Count == 0) throw InputException.At(path, "no rows", "one sample per line");
        if (entries.Entries == 0) throw InputException.At(path, "no features", "index:value after the target");
        entries.CountFrom(from);
        SparseRows rows = entries.Build(SparseFiles.CheckedWidth(targets.Count, greatest + 1L - from, path));
        return new RawData(path, null, rows.Width, rows, [.. lines]) { FirstIndex = from, Labels = new(path, null, 1, new Numbers<double>([.. targets]), null) };
    }

    /// <summary>An entry has one colon, so that arrays of this length need not grow.</summary>
    private static int CountColons(string path, ReadOptions? reading)
    {
        using Stream file = DataFile.Open(path, new(Stop: reading?.Stop ?? default));
        byte[] block = new byte[1 << 16];
        long colons = 0;
        while (colons < MostEntries && file.Read(block) is > 0 and var length)
            colons += block.AsSpan(0, length).Count((byte)':');
        return (int)Math.Min(colons, MostEntries);
    }

    /// <summary>Adds the entries of a line, and widens the range of the indices.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddRow(ReadOnlySpan<char> line, Place place, SparseBuilder entries, ref (int Least, int Greatest) indices)
    {
        int last = -1;
        while (true)
        {
            if (!TryPlainEntry(ref line, last, out int index, out double value))
            {
                ReadOnlySpan<char> word = NextWord(ref line);
                if (word.IsEmpty) break;
                if (word.StartsWith("qid:", StringComparison.Ordinal)) continue;
                (index, value) = Entry(word, last, place);
            }
            entries.Add(index, value);
            indices.Least = Math.Min(indices.Least, index);
            last = index;
        }
        entries.EndRow();
        indices.Greatest = Math.Max(indices.Greatest, last);
    }

    /// <summary>Takes a blank and a valid entry off a line in one pass, if they are written as programs write them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool TryPlainEntry(scoped ref ReadOnlySpan<char> line, int last, out int index, out double value)
    {
        const int MostDigits = 9;
        (index, value) = (0, 0);
        int colon = 1;
        for (; colon <= MostDigits && colon < line.Length && char.IsAsciiDigit(line[colon]); colon++)
            index = 10 * index + (line[colon] - '0');
        if (colon == 1 || colon == line.Length || line[0] != ' ' || line[colon] != ':' || index <= last) return false;
        int end = PlainNumber.Read(line, colon + 1, '.', out value);
        if (end < 0 || end < line.Length && line[end] != ' ') return false;
        line = line[end..];
        return true;
    }

    private static (int Index, double Value) Entry(ReadOnlySpan<char> word, int last, Place place)
    {
        int colon = word.IndexOf(':');
        if (colon < 0 || !int.TryParse(word[..colon], NumberStyles.None, CultureInfo.InvariantCulture, out int index))
            throw InputException.At($"{place}", $"'{word}'", "index:value");
        if (index <= last) throw InputException.At($"{place}", $"index {index}", $"more than {last}, the previous one");
        return (index, Number(word[(colon + 1)..], place));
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

    private static double Number(ReadOnlySpan<char> text, Place place)
    {
        if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double value))
            throw InputException.At($"{place}", $"'{text}'", "a number");
        return double.IsFinite(value) ? value : throw InputException.At($"{place}", $"'{text}'", "a finite number");
    }

    /// <summary>A line of a file, which becomes a text only for a message.</summary>
    private readonly record struct Place(string Path, int Line)
    {
        public override string ToString() => $"{Path}, line {Line}";
    }
}
