namespace Gossip.Core.Tables;

/// <summary>The names that people give to the column that is to be predicted.</summary>
internal static class TargetNames
{
    private static readonly string[] s_names = ["y", "label", "labels", "target"];

    /// <summary>Whether a column has such a name, in any letter case.</summary>
    public static bool Contains(string name) => s_names.Contains(name, StringComparer.OrdinalIgnoreCase);
}
