using System.Text.RegularExpressions;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>
/// Finds the columns whose numbers name rows or persons. Only the name and the kind of a column count, so that all files agree.
/// </summary>
internal static partial class IdColumns
{
    /// <summary>Whether a column is called an id, and has whole numbers. A flag such as <c>has_id</c> is none.</summary>
    public static bool IsId(RawData data, int column)
    {
        if (data.Names is null || data.Content is SparseRows || data.Found.ContainsKey(column) || data.Words.ContainsKey(column))
            return false;
        string name = data.Names[column];
        return Name().IsMatch(name) && !Flag().IsMatch(name) && data.CellsOf(column).Where(double.IsFinite).All(double.IsInteger);
    }

    /// <summary>The note on an id that several rows share, as those of shops do.</summary>
    public static IEnumerable<string> NoteOnGroups(RawData data, int column)
    {
        string name = data.FeatureOf(column);
        if (2 * data.CellsOf(column).Distinct().Count() <= data.Rows)
            yield return $"column {name} is left out as an id, although its numbers repeat; problem.codes: {name} makes categories of them";
    }

    [GeneratedRegex(@"^(?i:has|is|no|with|valid)([\W_]|(?<=\p{Ll})\p{Lu})")]
    private static partial Regex Flag();

    [GeneratedRegex(@"(^|[\W_])(?i:id)$|^(?i:id)[\W_]\p{L}|\p{Ll}I[dD]$")]
    private static partial Regex Name();
}
