using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Reads files that belong together. They are written alike, so one file may settle what another leaves in doubt.</summary>
internal static class FileGroup
{
    /// <summary>The cells of all files, which may be a cache's. Decisions that may surprise go to <paramref name="notes"/>.</summary>
    /// <remarks>The last <paramref name="tests"/> files have test rows.</remarks>
    public static RawData[] Read(
        IReadOnlyList<string> paths,
        ColumnOptions options,
        ReadOptions? reading,
        List<string> notes,
        int tests = 0
    )
    {
        RefuseUnusedKeys(paths, options);
        reading?.Admit?.Invoke(paths);
        ColumnOptions ofTests = options with { IsOfTest = true };
        RawData[] files = [.. paths.Select((path, k) => Parse(path, k < paths.Count - tests ? options : ofTests, reading))];
        foreach (RawData file in files[..^tests])
            LabelFileLocator.RefuseUnread(file, options, isAlone: paths.Count - tests == 1);
        int? firstIndex = files.Min(file => file.FirstIndex);
        bool hasComma = options.Decimal == DecimalMark.Auto && files.Any(file => file.HasComma);
        for (int k = 0; k < files.Length; k++)
        {
            if (files[k].FirstIndex > firstIndex)
                files[k] = Parse(paths[k], options with { FirstIndex = 0 }, reading);
            if (hasComma && !files[k].HasComma && FileKind.Of(paths[k]) == FileKind.Csv)
                files[k] = ReadWithCommas(files[k], options, reading);
        }
        files = Matched(files, options, reading, notes);
        files = Array.ConvertAll(files, file => Codes.WithLevels(file, options));
        if (ModelFrame.WithTruths(options.Formula, files) is not { } formula)
            return files;
        return Array.ConvertAll(files, file => ModelFrame.Of(file.Owned(), formula, options.ClientColumn));
    }

    /// <summary>The files with the same codes, gaps, names and truth values in all.</summary>
    private static RawData[] Matched(RawData[] files, ColumnOptions options, ReadOptions? reading, List<string> notes)
    {
        files = Codes.InGroup(files, options, (file, spelt) =>
            Parse(file.Source, file.HasComma ? spelt with { Decimal = DecimalMark.Comma } : spelt, reading)
        );
        List<string> found = [];
        if (options.HasAmounts)
            files = Array.ConvertAll(files, file => WithAmounts(file, options));
        DeclaredCategories.Settle(files, options);
        GapWords.Settle(files, options, found);
        MatchLetterCase(files, options, found);
        MatchTruthValues(files);
        if (options is { Dates: DateColumns.Days, ChoosesColumns: false } && !files.Any(file => file.HasDates))
            found.Add("problem.dates: days has no effect: no column has dates such as 2024-12-31");
        notes.AddRange(found.Distinct());
        return files;
    }

    /// <summary>A file whose targets are numbers, even if it stores them as texts.</summary>
    private static RawData WithAmounts(RawData file, ColumnOptions options) =>
        file.Words.Keys.Any(column => file.Is(column, ColumnType.Text) && Codes.IsNumber(file.Words[column][0]))
            ? Codes.TargetsOf(file, options).Aggregate(file, TextValues.AsAmounts)
            : file;

    /// <summary>The cells of one file. A cache only lends them.</summary>
    private static RawData Parse(string path, ColumnOptions options, ReadOptions? reading)
    {
        if (reading?.Cache is not { } cache)
            return DataFile.ReadRaw(path, options, reading);
        // A target helps to find the header, so a header that was found without it, and has it, still holds.
        RawData? untargeted = cache.Find<RawData>(KeyOf(options with { Target = null }));
        bool hasTarget = untargeted is { Labels: null, Names: { } names } && options.Target?.Names.All(names.Contains) == true;
        RawData kept =
            hasTarget && options is { Columns: null, Drop: null }
                ? untargeted!
                : cache.Get(KeyOf(options), () => DataFile.ReadRaw(path, options, reading));
        return kept with { IsLent = true, Labels = kept.Labels?.Copy() };

        string KeyOf(ColumnOptions keys) =>
            $"{path}\n{keys with { Formula = null }} {keys.FirstIndex} {string.Join(' ', keys.Codes)} {keys.IsOfTest}";
    }

    /// <summary>A site whose numbers only make sense with decimal points keeps them.</summary>
    private static RawData ReadWithCommas(RawData file, ColumnOptions options, ReadOptions? reading)
    {
        RawData again = Parse(file.Source, options with { Decimal = DecimalMark.Comma }, reading);
        return again.Found.Count > file.Found.Count ? file : again;
    }

    /// <summary>Refuses a sheet or an encoding that applies to none of the files.</summary>
    public static void RefuseUnusedKeys(IReadOnlyList<string> paths, ColumnOptions options)
    {
        string first = Path.GetFileName(paths[0]);
        if (options.Sheet is { } sheet && !paths.Any(path => FileKind.Of(path) == FileKind.Excel))
            throw InputException.At("problem.sheet", sheet, $"no sheet: {first} is not a workbook");
        if (options.Encoding is { } encoding && !paths.Any(path => MayHave(encoding, FileKind.Of(path))))
            throw InputException.At("problem.encoding", encoding, $"no encoding: {first} is not a table in text");

        // Python hands its frames over as Arrow files, whose texts are in UTF-8.
        static bool MayHave(string encoding, string? kind) =>
            kind is null || FileKind.IsText(kind) || (kind is FileKind.Arrow && encoding.ToUpperInvariant() is ("UTF-8" or "UTF8"));
    }

    /// <summary>A column Age in one file is the column age of the first, where nothing else could be.</summary>
    private static void MatchLetterCase(RawData[] files, ColumnOptions options, List<string> notes)
    {
        if ((options.Order ?? files[0].Names) is not { } wanted)
            return;
        for (int k = 0; k < files.Length; k++)
        {
            if (files[k].Names is not { } names)
                continue;
            string[] missing = [.. wanted.Except(names)];
            string[] others = [.. names.Except(wanted)];
            foreach (string name in missing)
            {
                if (others.Where(other => other.Equals(name, StringComparison.OrdinalIgnoreCase)).ToArray() is not [var twin])
                    continue;
                files[k] = files[k] with { Names = [.. files[k].Names!.Select(each => each == twin ? name : each)] };
                notes.Add($"column '{twin}' of {Path.GetFileName(files[k].Source)} is read as '{name}': they differ only by letter case");
            }
        }
    }

    /// <summary>True and False become 1 and 0 where another file has numbers in that column, as JSON and Parquet give them.</summary>
    private static void MatchTruthValues(RawData[] files)
    {
        RawData[] read = [.. files];
        for (int k = 0; k < files.Length; k++)
        {
            foreach ((int column, string[] texts) in read[k].Words.Where(each => each.Value.All(text => SameText.Truth(text) is not null)))
            {
                string name = read[k].FeatureOf(column);
                if (!read.Any(other => HasZerosAndOnes(other, name)))
                    continue;
                files[k] = files[k].Owned();
                double[] values = files[k].Values;
                for (int at = column; at < values.Length; at += files[k].Width)
                {
                    if (!double.IsNaN(values[at]))
                        values[at] = SameText.Truth(texts[(int)values[at]]) == true ? 1 : 0;
                }
                files[k] = files[k] with
                {
                    Words = files[k].Words.Where(each => each.Key != column).ToDictionary(),
                    Truths = [.. files[k].Truths, column],
                };
            }
        }
    }

    private static bool HasZerosAndOnes(RawData file, string name) =>
        Array.IndexOf(file.Names ?? [], name) is >= 0 and var column
        && !file.Found.ContainsKey(column)
        && file.CellsOf(column).Any(cell => cell is 0 or 1)
        && file.CellsOf(column).All(cell => cell is 0 or 1 or double.NaN);
}
