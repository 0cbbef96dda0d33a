using System.IO.Enumeration;

namespace Gossip.Objectives;

/// <summary>Neighbouring columns of a table that are one list or one array in its file.</summary>
internal sealed record ListColumn(string Name, int First, int Length)
{
    public IEnumerable<int> Columns => Enumerable.Range(First, Length);

    public bool Matches(string pattern) => pattern == Name || FileSystemName.MatchesSimpleExpression(pattern, Name, ignoreCase: false);
}
