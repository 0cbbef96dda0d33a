using System.IO.Enumeration;
using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>What a regulariser or a domain acts on: a row for each output and a column for each feature, row after row. Intercepts are not among them.</summary>
/// <param name="Features">The name of each feature; x1, x2, … for problems without rows.</param>
/// <param name="Sources">The column of the data, or the gate, that each feature comes from.</param>
/// <param name="Outputs">Classes of softmax, or targets; else 1.</param>
/// <param name="Place">Where the term stands in the experiment, for messages.</param>
/// <param name="Read">Reads a table of numbers that the experiment names.</param>
public sealed record Coefficients(IReadOnlyList<string> Features, IReadOnlyList<string> Sources, int Outputs, string Place, Func<string, IReadOnlyList<NumberRow>> Read)
{
    /// <summary>How many there are.</summary>
    public int Count => Outputs * Features.Count;

    /// <summary>What each feature's coefficient is multiplied by to be in the units of the file; null where nothing was scaled.</summary>
    public IReadOnlyList<double>? Factors { get; init; }

    /// <summary>The features that a name or a pattern such as <c>area_*</c> means, with their categories and their copies at gates.</summary>
    /// <exception cref="InputException">There is none; <paramref name="key"/> says where it stands below <see cref="Place"/>.</exception>
    public int[] Find(string pattern, string key)
    {
        int[] found = [.. Enumerable.Range(0, Features.Count).Where(k => Matches(Sources[k]) || Matches(Features[k]) || Matches(Features[k].Replace($"{Sources[k]}:", "", StringComparison.Ordinal)))];
        return found.Length > 0 ? found : throw InputException.At($"{Place}.{key}", $"'{pattern}'", $"one of {WordList.Of(Features)}{Nearest.Hint(pattern, Features)}");

        bool Matches(string name) => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);
    }
}
