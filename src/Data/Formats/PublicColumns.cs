using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// Reading by <see cref="ColumnOptions.Levels"/>. A model lists its columns and their levels without noise, so no row may decide them.
/// Two tables with the same header therefore give the same features, or one of them is refused.
/// </summary>
internal static class PublicColumns
{
    /// <summary>Why a private run asks for a key.</summary>
    public const string Why = "a private model takes none from the rows";

    /// <summary>The file with its levels in the spelling of their declaration, so that 1.0 is the level 1.</summary>
    public static RawData Respelt(RawData file, IReadOnlyDictionary<string, IReadOnlyList<string>> declared)
    {
        foreach ((int column, string[] words) in file.Words)
        {
            if (declared.GetValueOrDefault(file.FeatureOf(column)) is { } levels)
                file = file.WithWords(column, Array.ConvertAll(words, word => LevelOf(word, levels)));
        }
        return file;
    }

    /// <summary>Refuses a file whose rows would decide what its columns are, and notes the texts that set no feature.</summary>
    /// <exception cref="InputException">A row would show in the model without noise.</exception>
    public static void Check(RawData file, ColumnRoles roles, ColumnOptions options, List<string> notes)
    {
        RefuseGuessedForm(file, options);
        foreach (int column in roles.Features)
        {
            RefuseGuessedFeature(file, column, options);
            if (file.Words.ContainsKey(column))
                CheckFeature(file, column, options, notes);
        }
        foreach (int column in roles.Targets.Where(k => file.Words.ContainsKey(k) && !options.HasAmounts))
            RequireKnown(file, column, LevelsOf(file, column, options));
    }

    private static void RefuseGuessedForm(RawData file, ColumnOptions options)
    {
        if (file.FirstIndex is not null)
            throw InputException.At(file.Source, "a LIBSVM file", "a table or a sparse .npz: one private row could set the width");
        bool mayBeRow = options.Header is null && file.Names?.Any(Codes.IsNumber) == true;
        if (mayBeRow && FileKind.Of(file.Source) is FileKind.Csv or FileKind.Excel)
            throw InputException.At(file.Source, "numbers in the first line", "problem.header: true or false, as it may be a private row");
    }

    private static void RefuseGuessedFeature(RawData file, int column, ColumnOptions options)
    {
        if (options.Columns is null && ColumnRoles.MayCountRows(file, column))
            throw InputException.At(file.Source, $"no name for column {column + 1}", $"a name, or problem.drop: {column + 1}");
        if (file.Is(column, ColumnType.DayFirst) || file.Is(column, ColumnType.MonthFirst))
            throw InputException.At(
                file.Source,
                $"dates that begin with a day or a month in column {file.NameOf(column)}",
                "dates such as 2024-12-31: one private row could decide how all are read"
            );
    }

    private static void CheckFeature(RawData file, int column, ColumnOptions options, List<string> notes)
    {
        string name = file.FeatureOf(column);
        if (file.HasTruths(column) && !options.Factors.Contains(name))
            return;
        if (options.Formula is not null)
            throw InputException.At(file.Source, $"levels in column {name}", "numbers, or no formula: it takes levels from private rows");
        IReadOnlyList<string> levels = LevelsOf(file, column, options);
        // True and false are one feature, which has no value for a third text.
        if (levels.All(level => SameText.Truth(level) is not null))
            RequireKnown(file, column, levels);
        else if (Unknown(file, column, levels).Count() is > 0 and var rows)
            notes.Add($"{rows} of {file.Rows} rows have a text in column {name} that privacy.levels lacks; it sets no feature");
    }

    private static IReadOnlyList<string> LevelsOf(RawData file, int column, ColumnOptions options)
    {
        string name = file.FeatureOf(column);
        return options.Levels!.GetValueOrDefault(name)
            ?? throw InputException.At(
                file.Source,
                $"texts in column {name}",
                $"their list, as privacy.levels: {{ {name}: [a, b] }}; {Why}"
            );
    }

    private static void RequireKnown(RawData file, int column, IReadOnlyList<string> levels)
    {
        foreach ((int row, string text) in Unknown(file, column, levels))
            throw InputException.At(
                file.Place(row),
                $"'{text}' in column {file.NameOf(column)}",
                $"one of its privacy.levels: {WordList.Of(levels)}"
            );
    }

    private static IEnumerable<(int Row, string Text)> Unknown(RawData file, int column, IReadOnlyList<string> levels)
    {
        HashSet<string> known = [.. levels];
        return from cell in file.CellsOf(column).Index()
            where !double.IsNaN(cell.Item)
            let text = file.Words[column][(int)cell.Item]
            where !known.Contains(text)
            select (cell.Index, text);
    }

    private static string LevelOf(string word, IReadOnlyList<string> levels) =>
        levels.Contains(word) ? word : levels.FirstOrDefault(level => ValueOf(level) == ValueOf(word), word);

    /// <summary>Binary files store true and false as 1 and 0.</summary>
    private static string ValueOf(string text) =>
        SameText.Truth(text) switch
        {
            true => "1",
            false => "0",
            null => Codes.ByValue(text),
        };
}
