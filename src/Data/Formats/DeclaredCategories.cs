using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Data.Formats;

/// <summary>The columns that Parquet or Arrow declare to be categories. Their cells are levels, whatever they look like.</summary>
internal static class DeclaredCategories
{
    /// <summary>The names of the features that some file declares. The numbers of a target are left to the loss.</summary>
    public static string[] FeaturesOf(RawData[] files, ColumnOptions options) =>
        [.. files.SelectMany(file => FeaturesOf(file, options)).Except(options.Drop?.Names ?? [])];

    /// <summary>Makes levels of the cells of all declared categories, in place.</summary>
    public static void Settle(RawData[] files, ColumnOptions options)
    {
        string[] names = FeaturesOf(files, options);
        for (int k = 0; k < files.Length; k++)
        {
            foreach (int column in names.Select(name => Array.IndexOf(files[k].Names ?? [], name)).Where(column => column >= 0))
                files[k] = files[k].Words.ContainsKey(column) ? files[k] : LevelsOf(files[k], column);
            // Whoever lists the words that are no gaps has decided already.
            foreach (int column in options.NotMissing is null ? ColumnsOf(files[k]) : [])
                files[k] = GapWords.AsTexts(files[k], column, files[k].GapWords.Except([FeatureMap.Gap]));
        }
    }

    /// <summary>Cells are doubles, in which longer whole numbers than 2⁵³ would fall into one level.</summary>
    private static RawData LevelsOf(RawData file, int column) =>
        !file.Is(column, ColumnType.Real) && file.CellsOf(column).Any(level => Math.Abs(level) >= 1L << 53)
            ? throw InputException.At(
                file.Source,
                $"whole numbers of 16 digits or more in the category '{file.FeatureOf(column)}'",
                "shorter ones, or these levels as texts"
            )
            : Codes.AsLevels(file, column);

    private static IEnumerable<string> FeaturesOf(RawData file, ColumnOptions options) =>
        ColumnsOf(file) is [_, ..] columns ? columns.Except(file.Truths).Except(Codes.TargetsOf(file, options)).Select(file.FeatureOf) : [];

    private static int[] ColumnsOf(RawData file) =>
        [.. file.Types.Keys.Where(column => file.Is(column, ColumnType.Category) && column != file.Client).Order()];
}
