using System.Globalization;

namespace Gossip.Runs.Resolving;

/// <summary>The value of a key that the user has left open.</summary>
/// <param name="Key">The key, such as <c>problem.bias</c>.</param>
/// <param name="Value">The value, as YAML.</param>
/// <param name="Why">The reason, for the user; null for a detail that nobody is told of.</param>
internal sealed record Default(string Key, string Value, string? Why)
{
    /// <summary>Whether it follows from the targets, so that an invitation must bring it to the sites.</summary>
    public bool IsOfTargets { get; init; }

    /// <summary>A size in the unit of the targets, with four digits.</summary>
    public static Default OfTargets(string key, double size, string why) =>
        new(key, size.ToString("0.0##e+0", CultureInfo.InvariantCulture), why) { IsOfTargets = true };
}
