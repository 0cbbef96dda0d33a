namespace Gossip.Runs.Drawing;

/// <summary>One line of a plot: its name in the legend, its name among the styles, and a value for each x.</summary>
internal sealed record Curve(string Name, string Style, IReadOnlyList<double> Values)
{
    /// <summary>Whether the line goes on past values that are left out, and does not break there.</summary>
    public bool IsJoined { get; init; }
}
