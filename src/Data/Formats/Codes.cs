using System.Globalization;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Keeps codes apart that are one number, such as 038 and 38. A number has lost its spelling, so their file is read again.</summary>
internal static class Codes
{
    /// <summary>A text file with its categories as they are spelt.</summary>
    public static RawData InCategories(RawData data, ColumnOptions options, ReadOptions? reading)
    {
        if (options.TextLimit is not > 0 || options.TakesCodesByValue)
            return data;
        int[] columns = [.. data.Words.Keys.Except([data.Client, .. options.Codes]).Where(k => data.Words[k].Any(IsNumber))];
        return columns.Length == 0 ? data : DataFile.ReadRaw(data.Source, options with { Codes = [.. options.Codes, .. columns] }, reading);
    }

    /// <summary>Files that belong together, with the codes spelt that one file alone shows as plain numbers.</summary>
    public static RawData[] InGroup(RawData[] files, ColumnOptions options, Func<RawData, ColumnOptions, RawData> readAgain)
    {
        IEnumerable<string> ofTexts = options.TextLimit is > 0 ? files.SelectMany(file => file.Words.Keys.Select(file.FeatureOf)) : [];
        string[] declared = DeclaredCategories.FeaturesOf(files, options);
        string[] categories = [.. ofTexts, .. declared, .. options.Factors, .. options.Cluster is { } cluster ? [cluster] : (string[])[]];
        RawData[] spelt = [.. files.Select(file => Spelt(file, categories, options, readAgain))];
        if (!options.HasClasses || spelt.Select(file => DoubtfulLabels(file, options)).OfType<string>().FirstOrDefault() is not { } target)
            return spelt;
        RawData[] labelled = [.. spelt.Select(file => Spelt(file, [.. categories, target], options, readAgain))];
        string[] labels =
        [
            .. labelled
                .SelectMany(file => file.Words.Where(each => file.FeatureOf(each.Key) == target))
                .SelectMany(each => each.Value)
                .Distinct(),
        ];
        bool areAdmitted = labels.Length <= options.TextLimit && labels.Any(label => NumberOf(label) % 1 != 0);
        return HasTwins(labels) || areAdmitted ? labelled : spelt;
    }

    /// <summary>A file in which the columns of <c>problem.codes</c> have levels.</summary>
    public static RawData WithLevels(RawData data, ColumnOptions options) =>
        options.CodeNames.Select(name => ColumnOf(data, name)).Aggregate(data, AsLevels);

    /// <summary>The cells of a column as levels, in place. Whole numbers that are all written as 1.0 lose the fraction.</summary>
    public static RawData AsLevels(RawData data, int column)
    {
        if (data.Mixed.ContainsKey(column) || column == data.Client)
            return data;
        if (data.Words.TryGetValue(column, out string[]? words))
            return data.WithWords(column, ClientNames.WithoutFractions(words));
        data = data.Owned();
        double[] values = data.Values;
        OrderedDictionary<double, string> levels = [];
        for (int at = column; at < values.Length; at += data.Width)
        {
            if (double.IsNaN(values[at]))
                continue;
            // Adding 0 turns −0 into 0.
            if (!levels.ContainsKey(values[at]))
                levels.Add(values[at], (values[at] + 0).ToString(CultureInfo.InvariantCulture));
            values[at] = levels.IndexOf(values[at]);
        }
        return levels.Count == 0 ? data : (data with { Content = new Numbers<double>(values) }).WithWords(column, [.. levels.Values]);
    }

    /// <summary>The levels of a column with one spelling for each number, in place. A note names the first that were merged.</summary>
    public static RawData ByValue(RawData data, int column)
    {
        if (!data.Words.TryGetValue(column, out string[]? words))
            return data;
        string[] levels = [.. words.Select(ByValue).Distinct()];
        if (levels.Length == words.Length)
            return data.WithWords(column, levels);
        Dictionary<string, int> places = levels.Index().ToDictionary(level => level.Item, level => level.Index);
        int[] merged = Array.ConvertAll(words, word => places[ByValue(word)]);
        data = data.Owned();
        double[] values = data.Values;
        for (int at = column; at < values.Length; at += data.Width)
            values[at] = double.IsNaN(values[at]) ? values[at] : merged[(int)values[at]];
        string twins = string.Join(" and ", words.GroupBy(ByValue).First(same => same.Count() > 1));
        string note = $"{twins} in column {data.NameOf(column)} are one number, and so one level; problem.codes keeps them apart";
        return (data with { Content = new Numbers<double>(values), Notes = [.. data.Notes, note] }).WithWords(column, levels);
    }

    /// <summary>A level as R's <c>factor</c> compares it: a number by its first 15 digits. Longer whole numbers are ids, and stay.</summary>
    public static string ByValue(string level)
    {
        if (NumberOf(level) is not { } number || !(Math.Abs(number) < 1e15))
            return level;
        double rounded = double.Parse(number.ToString("G15", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
        return (rounded + 0).ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>A note on a column of categories in which two levels are one number.</summary>
    public static IEnumerable<string> NoteOnLevels(TextColumn column) =>
        TwinsOf(column.Texts) is [var one, var other, ..]
            ? [$"{one} and {other} in column {column.Name} are one number, and are kept apart"]
            : [];

    /// <summary>A note on features that are read as numbers although they are written as codes are.</summary>
    public static IEnumerable<string> NoteOnNumbers(IEnumerable<(RawData File, ColumnRoles Roles)> files)
    {
        string[] names =
        [
            .. files
                .SelectMany(each => each.File.Padded.Order().Where(k => IsNumeric(each.File, each.Roles, k)).Select(each.File.NameOf))
                .Distinct(),
        ];
        if (names.Length > 0)
            yield return $"columns with leading zeros or quoted fractions are read as numbers, so 038 is 38: {WordList.Of(names)}; "
                + "problem.codes makes categories of them";
        IEnumerable<string> ofTexts =
            from each in files
            from k in each.File.Types.Keys.Order()
            where each.File.Is(k, ColumnType.Text) && !each.File.Is(k, ColumnType.Days) && each.File.Found.ContainsKey(k)
            where IsNumeric(each.File, each.Roles, k) && !each.File.Mixed.ContainsKey(k)
            select each.File.NameOf(k);
        if (ofTexts.Any())
            yield return $"columns of texts are read as numbers: {WordList.Of([.. ofTexts.Distinct()])}; "
                + "problem.codes makes categories of them";

        static bool IsNumeric(RawData file, ColumnRoles roles, int k) =>
            roles.Features.Contains(k) && !file.Words.ContainsKey(k) && !file.Is(k, ColumnType.Days);
    }

    /// <summary>Whether some text is a number that programs would write otherwise, as 038 and 250.10 are.</summary>
    public static bool AreSpelt(IEnumerable<string> texts) =>
        texts.Any(text => NumberOf(text) is { } number && number.ToString(CultureInfo.InvariantCulture) != text);

    /// <summary>Whether some of a column's levels are numbers, so that new rows must be read as they are spelt.</summary>
    public static bool AreAmong(IEnumerable<string> levels) => levels.Any(IsNumber);

    /// <summary>Whether reading a column again as codes may tell more: it has become numbers, and the file has its texts.</summary>
    public static bool HasLostSpelling(RawData file, int column) =>
        !file.Words.ContainsKey(column) && (file.Found.ContainsKey(column) || IsText(file.Source));

    private static bool IsText(string path) =>
        !Directory.Exists(path) && FileKind.Of(path) is FileKind.Csv or FileKind.Arff or FileKind.Excel;

    private static int ColumnOf(RawData data, string name) =>
        data.Content is not SparseRows && data.Column(name, "column of problem.codes") is var column && data.FeatureOf(column) == name
            ? column
            : throw InputException.At(
                "problem.codes",
                $"'{name}'",
                $"the name of a column of {Path.GetFileName(data.Source)}, and a table that is not sparse"
            );

    private static RawData Spelt(RawData file, string[] names, ColumnOptions options, Func<RawData, ColumnOptions, RawData> readAgain)
    {
        int[] columns = names.Length == 0 ? [] : [.. Enumerable.Range(0, file.Width).Where(k => names.Contains(file.FeatureOf(k)))];
        return Array.Exists(columns, k => HasLostSpelling(file, k)) ? readAgain(file, options with { Codes = columns }) : file;
    }

    /// <summary>The name of the target, if its numbers may be codes: some have leading zeros, or fractions where codes are admitted.</summary>
    private static string? DoubtfulLabels(RawData file, ColumnOptions options)
    {
        if (file.Padded.Count == 0 && options.TextLimit is not > 0 || TargetsOf(file, options) is not [>= 0 and var target])
            return null;
        bool hasFractions = options.TextLimit is > 0 && file.CellsOf(target).Any(label => Math.Abs(label % 1) > 0);
        return hasFractions || file.Padded.Contains(target) ? file.FeatureOf(target) : null;
    }

    /// <summary>The columns of the targets. A formula may name columns that the file gets only later, such as the site.</summary>
    public static int[] TargetsOf(RawData file, ColumnOptions options) =>
        options.Formula is { } formula ? [file.Find(formula.Target)] : ColumnRoles.Of(file, options, []).Targets;

    private static bool HasTwins(IReadOnlyList<string> texts) => TwinsOf(texts).Length > 0;

    /// <summary>The spellings of the first number that has several.</summary>
    private static string[] TwinsOf(IReadOnlyList<string> texts) =>
        texts.Where(IsNumber).GroupBy(NumberOf).FirstOrDefault(same => same.Count() > 1)?.ToArray() ?? [];

    public static bool IsNumber(string text) => NumberOf(text) is not null;

    private static double? NumberOf(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number) ? number : null;
}
