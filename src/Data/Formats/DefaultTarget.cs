using Gossip.Core.Tables;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Chooses the target where the user names none: the column y, or else one called label or target, or else the last.</summary>
internal static class DefaultTarget
{
    /// <summary>The column of the target, among those that are <paramref name="isLeft"/>. A choice between candidates gets a note.</summary>
    public static int Of(RawData data, int last, Func<int, bool> isLeft, ColumnOptions options, List<string> notes)
    {
        if (data.Names is not { } names)
            return last;
        int y = data.Find("y") is >= 0 and var found && isLeft(found) ? found : -1;
        int[] named = [.. Enumerable.Range(0, data.Width).Where(k => isLeft(k) && TargetNames.Contains(names[k]))];
        // Beside X, a column Y is a coordinate, and a column that the user lists as a feature is one.
        int[] likely =
        [
            .. named.Where(k => !(names[k] == "Y" && names.Contains("X")) && options.Columns?.Names.Contains(names[k]) != true),
        ];
        int target =
            y >= 0 ? y
            : likely.Length > 0 ? likely[^1]
            : last;
        int rival = named.FirstOrDefault(k => k != target, target == y ? target : last);
        if (rival != target && !data.Lists.Any(list => list.Columns.Contains(rival)))
            notes.Add($"the target is column {data.NameOf(target)}, not {data.NameOf(rival)}; problem.target selects another");
        return target;
    }
}
