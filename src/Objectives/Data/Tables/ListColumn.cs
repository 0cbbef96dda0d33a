using System.IO.Enumeration;

namespace Gossip.Objectives;

/// <summary>Neighbouring columns of a table that are one list or one array in its file.</summary>
internal sealed record ListColumn(string Name, int First, int Length)
{
    public IEnumerable<int> Columns => Enumerable.Range(First, Length);

    public bool Matches(string pattern) => pattern == Name || FileSystemName.MatchesSimpleExpression(pattern, Name, ignoreCase: false);

    /// <summary>Whether a pattern names the list, or one of the columns that it becomes.</summary>
    public bool MatchesAnyPart(string pattern) =>
        Matches(pattern)
        || Enumerable.Range(1, Length).Any(k => FileSystemName.MatchesSimpleExpression(pattern, $"{Name}{k}", ignoreCase: false));
}
