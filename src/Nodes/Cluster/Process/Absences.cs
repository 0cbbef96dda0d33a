using System.Collections.Immutable;
using System.Globalization;

namespace Gossip.Nodes.Cluster.Process;

internal enum Presence
{
    /// <summary>One life of the node is ready to take part again.</summary>
    Back,

    /// <summary>The others go on without it, and keep its share.</summary>
    Away,

    /// <summary>It is given up, and its rows no longer count in the objective.</summary>
    Gone,
}

/// <summary>The latest word on a node that has been away. Any process may set a node aside, and only its own brings it back.</summary>
/// <param name="Version">Counts the words on the node.</param>
/// <param name="State">Where it is.</param>
/// <param name="Life">The incarnation that the word is about.</param>
/// <param name="By">The node whose process has said it.</param>
/// <param name="Since">When the node went away, in seconds since 1970.</param>
internal sealed record Absence(long Version, Presence State, uint Life, int By, long Since)
{
    public bool IsLater(Absence other) =>
        (Version, State, Life, By, Since).CompareTo((other.Version, other.State, other.Life, other.By, other.Since)) > 0;
}

/// <summary>A register of the nodes that are or were away. Registers merge in any order to the same one, so they need no majority.</summary>
internal sealed record Absences
{
    private readonly ImmutableSortedDictionary<int, Absence> _words;
    private readonly string _text;

    private Absences(ImmutableSortedDictionary<int, Absence> words)
    {
        _words = words;
        _text = string.Concat(
            from each in words
            let word = each.Value
            select string.Create(
                CultureInfo.InvariantCulture,
                $";{each.Key}:{word.Version}:{(int)word.State}:{word.Life}:{word.By}:{word.Since}"
            )
        );
    }

    public static Absences None { get; } = new(ImmutableSortedDictionary<int, Absence>.Empty);

    public IEnumerable<int> Nodes => _words.Keys;

    /// <summary>Null for a node that was never away.</summary>
    public Absence? this[int node] => _words.GetValueOrDefault(node);

    /// <summary>Reads the parts of <see cref="ToString"/> between its semicolons; null if they are something else.</summary>
    public static Absences? Parse(IEnumerable<string> parts)
    {
        Dictionary<int, Absence> words = [];
        foreach (string part in parts)
        {
            long[] numbers = [.. part.Split(':').Select(NumberOf)];
            if (numbers is not [>= 0 and <= int.MaxValue, >= 0, >= 0 and <= (long)Presence.Gone, >= 0, >= 0 and <= int.MaxValue, >= 0])
                return null;
            words[(int)numbers[0]] = new(numbers[1], (Presence)numbers[2], (uint)numbers[3], (int)numbers[4], numbers[5]);
        }
        return new(words.ToImmutableSortedDictionary());

        static long NumberOf(string text) =>
            uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out uint number) ? number : -1L;
    }

    /// <summary>The register with a word that follows all known ones on its node.</summary>
    public Absences After(int node, Absence word) => new(_words.SetItem(node, word with { Version = (this[node]?.Version ?? 0) + 1 }));

    public Absences Merge(Absences other) =>
        other == this ? this : new(_words.SetItems(other._words.Where(each => this[each.Key] is not { } own || each.Value.IsLater(own))));

    public bool Equals(Absences? other) => _text == other?._text;

    public override int GetHashCode() => _text.GetHashCode(StringComparison.Ordinal);

    public override string ToString() => _text;
}
