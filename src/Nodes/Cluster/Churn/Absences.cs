using System.Collections.Immutable;
using System.Globalization;

namespace Gossip.Nodes.Cluster.Churn;

/// <summary>Where a node is. Of two records with one version, the later of these wins.</summary>
internal enum Presence
{
    /// <summary>The run has begun without it, and its rows do not count yet.</summary>
    NeverCame,

    /// <summary>It takes part, or one life of it is ready to.</summary>
    Present,

    /// <summary>The others have set it aside, and keep its share.</summary>
    Away,

    /// <summary>The wait for it is over, and its rows no longer count. It may still come back.</summary>
    GivenUp,

    /// <summary>An order has removed it for good. Orders spread by themselves, so no record says this.</summary>
    Excluded,
}

/// <summary>The latest record of a node that has been missing. Any process may set a node aside, and only its own brings it back.</summary>
/// <param name="Version">Counts the records of the node.</param>
/// <param name="State">Where it is.</param>
/// <param name="Life">The incarnation that the record is about.</param>
/// <param name="By">A node of the process that has written it.</param>
/// <param name="Since">When the node went away, in seconds since 1970.</param>
internal sealed record Absence(long Version, Presence State, uint Life, int By, long Since)
{
    public bool IsLater(Absence other) =>
        (Version, State, Life, By, Since).CompareTo((other.Version, other.State, other.Life, other.By, other.Since)) > 0;
}

/// <summary>
/// The records of all nodes that are or were missing. They merge in any order to the same value, so they need no majority.
/// </summary>
internal sealed record Absences
{
    private const string Word = "absences";

    private readonly ImmutableSortedDictionary<int, Absence> _records;
    private readonly string _line;

    private Absences(ImmutableSortedDictionary<int, Absence> records)
    {
        _records = records;
        IEnumerable<string> words =
            from each in records
            let record = each.Value
            select string.Create(
                CultureInfo.InvariantCulture,
                $"{each.Key}:{record.Version}:{(int)record.State}:{record.Life}:{record.By}:{record.Since}"
            );
        _line = string.Join(' ', words.Prepend(Word));
    }

    public static Absences None { get; } = new(ImmutableSortedDictionary<int, Absence>.Empty);

    public IEnumerable<int> Nodes => _records.Keys;

    /// <summary>Null for a node that was never missing.</summary>
    public Absence? this[int node] => _records.GetValueOrDefault(node);

    /// <summary>Reads a line of <see cref="ToLine"/>; null if it is something else.</summary>
    public static Absences? Parse(string line)
    {
        if (line != Word && !line.StartsWith($"{Word} ", StringComparison.Ordinal))
            return null;
        Dictionary<int, Absence> records = [];
        foreach (string word in line.Split(' ').Skip(1))
        {
            long[] numbers = [.. word.Split(':').Select(NumberOf)];
            if (numbers is not [>= 0 and <= int.MaxValue, >= 0, >= 0 and <= (long)Presence.GivenUp, >= 0, >= 0 and <= int.MaxValue, >= 0])
                return null;
            records[(int)numbers[0]] = new(numbers[1], (Presence)numbers[2], (uint)numbers[3], (int)numbers[4], numbers[5]);
        }
        return new(records.ToImmutableSortedDictionary());

        static long NumberOf(string text) =>
            uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out uint number) ? number : -1L;
    }

    /// <summary>These records, and one that follows all known ones on its node.</summary>
    public Absences After(int node, Absence record) =>
        new(_records.SetItem(node, record with { Version = (this[node]?.Version ?? 0) + 1 }));

    public Absences Merge(Absences other) =>
        other == this
            ? this
            : new(_records.SetItems(other._records.Where(each => this[each.Key] is not { } own || each.Value.IsLater(own))));

    /// <summary>As a line for other processes.</summary>
    public string ToLine() => _line;

    public bool Equals(Absences? other) => _line == other?._line;

    public override int GetHashCode() => _line.GetHashCode(StringComparison.Ordinal);
}
