using System.Text.RegularExpressions;

namespace Gossip.Tests;

/// <summary>
/// Gives the experiments of tests <c>purpose: paper</c>. Most tests hold a method against the exact optimum of the objective that they
/// have written down, so no default may add to it. A test of the defaults names its purpose, or writes its file itself.
/// </summary>
internal static partial class Paper
{
    /// <summary>The text of an experiment or a sweep with that purpose, unless it has one.</summary>
    public static string Of(string text)
    {
        if (text.Contains("purpose:") || text.Contains("purpose\":"))
            return text;
        if (Sweep().Match(text) is { Success: true } sweep)
            return text.Insert(
                sweep.Index + sweep.Length,
                sweep.Groups["indent"] is { Success: true } indent ? $"purpose: paper\n{indent}" : " purpose: paper,"
            );
        if (text.TrimStart().StartsWith('{'))
            return text.Insert(text.IndexOf('{') + 1, " purpose: paper,");
        return Regex.IsMatch(text, "^(experiment|sweep):", RegexOptions.Multiline) ? text : $"{text.TrimEnd('\n')}\npurpose: paper\n";
    }

    /// <summary>The same for the text of a file, if that is YAML with a problem.</summary>
    public static string Of(string file, string text) =>
        file.EndsWith(".yaml", StringComparison.Ordinal) && Problem().IsMatch(text) ? Of(text) : text;

    /// <summary>Writes such a file.</summary>
    public static void Write(string path, string text) => File.WriteAllText(path, Of(path, text));

    [GeneratedRegex(@"^(\{ *)?experiment: *(\{|\n(?<indent> +))", RegexOptions.Multiline)]
    private static partial Regex Sweep();

    [GeneratedRegex(@"^(problem:|(\{.*|experiment:(.|\n)*)problem:)", RegexOptions.Multiline)]
    private static partial Regex Problem();
}
