using System.Globalization;
using Gossip.Core;

namespace Gossip.Runs.Config.Yaml;

/// <summary>How the text of one value is read.</summary>
/// <param name="Expected">What it should be.</param>
/// <param name="Read">The value; null where the text is none.</param>
/// <param name="Options">The words that it may be; null where it may be others.</param>
/// <param name="Advice">For whoever means something else than any of these words; null where there is none.</param>
internal readonly record struct ValueFormat(string Expected, Func<string, object?> Read, IReadOnlyList<string>? Options = null, string? Advice = null)
{
    /// <summary>What is expected instead of a word, with the one that was probably meant, or else with advice.</summary>
    public string Instead(string? word) => Expected + (word is null || Options is null ? "" : Nearest.Hint(word, Options) is { Length: > 0 } hint ? hint : Advice is null ? "" : $"; {Advice}");

    /// <summary>That of a key's values, or of the items of its list, which are of a type.</summary>
    public static ValueFormat Of(Key key, Type type)
    {
        if (key.Options is { } words) return Of(words, text => type.IsEnum ? Enum.Parse(type, text.Replace("-", "", StringComparison.Ordinal), ignoreCase: true) : text);
        Interval within = Interval.Of(key.Facts);
        double least = Math.Max(within.Least, 0);
        return type == typeof(double) ? new(within.Words, text => within.TryParse(text, out double value) ? value : null)
            : type == typeof(int) ? new($"a whole number ≥ {least}{(double.IsFinite(key.Facts.Most) ? $" and ≤ {key.Facts.Most}" : "")}{(key.Facts.None is { } none ? $", or '{none}'" : "")}", text => int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out int value) && value >= least && value < within.Below ? value : null)
            : type == typeof(ulong) ? new("a whole number from 0 to 2^64 - 1", text => ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong value) ? value : null)
            : type == typeof(bool) ? new("true or false", text => bool.TryParse(text, out bool value) ? value : null)
            : new(key.Facts.Meaning, text => text);
    }

    /// <summary>That of one of a few words.</summary>
    public static ValueFormat Of(IReadOnlyList<string> words, Func<string, object?> read) => new($"one of {string.Join(", ", words)}", text => words.Contains(text, StringComparer.Ordinal) ? read(text) : null, words);
}
