using System.IO.Enumeration;

namespace Gossip.Data.Tables;

/// <summary>Neighbouring columns of a table that are one list or one array in its file.</summary>
internal sealed record ListColumn(string Name, int First, int Length)
{
    /// <summary>What to do about vectors in a form that is not read.</summary>
    public const string Cure = "save vectors as lists of numbers in Parquet or JSON lines, in Spark by vector_to_array";

    public IEnumerable<int> Columns => Enumerable.Range(First, Length);

    /// <summary>The length and the place of the shortest list, in a format whose short lists end in gaps; else null.</summary>
    public (int Length, string Place)? Shortest { get; init; }

    public bool Matches(string pattern) => pattern == Name || FileSystemName.MatchesSimpleExpression(pattern, Name, ignoreCase: false);

    /// <summary>Whether a pattern names the list, or one of the columns that it becomes.</summary>
    public bool MatchesAnyPart(string pattern) =>
        Matches(pattern)
        || Enumerable.Range(1, Length).Any(k => FileSystemName.MatchesSimpleExpression(pattern, $"{Name}{k}", ignoreCase: false));
}
