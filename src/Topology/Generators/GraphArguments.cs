using System.Globalization;
using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>
/// What a generator is given: <c>name:size,key=value,…</c> taken apart, the seed, and the place to name in messages.
/// Values without keys belong to the parameters in the order in which the generator asks for them. A generator asks for what it knows; <see cref="Finish"/> then refuses the rest.
/// </summary>
public sealed class GraphArguments
{
    private readonly Dictionary<string, string> _given = [];
    private readonly List<string> _known = [], _unnamed = [];
    private readonly string? _size;
    private readonly string _folder;

    internal GraphArguments(string text, ulong seed, string place, string folder)
    {
        (Text, Seed, Place, _folder) = (text, seed, place, folder);
        string[] parts = text.Split(',', StringSplitOptions.TrimEntries);
        int colon = parts[0].IndexOf(':', StringComparison.Ordinal);
        Name = colon < 0 ? parts[0] : parts[0][..colon].TrimEnd();
        _size = colon < 0 ? null : parts[0][(colon + 1)..].Trim();
        foreach (string part in parts.Skip(1))
        {
            string[] pair = part.Split('=', StringSplitOptions.TrimEntries);
            if (pair.Length > 2 || pair.Contains("")) throw Wrong($"'{part}'", "key=value");
            if (pair.Length == 1) _unnamed.Add(part);
            else if (!_given.TryAdd(pair[0], pair[1])) throw Wrong($"'{pair[0]}' twice", "each parameter once");
        }
    }

    /// <summary>All of it.</summary>
    public string Text { get; }

    /// <summary>The seed of random graphs.</summary>
    public ulong Seed { get; }

    /// <summary>Where it stands, for messages.</summary>
    public string Place { get; }

    /// <summary>The generator's name.</summary>
    public string Name { get; }

    /// <summary>A mistake in a parameter.</summary>
    public InputException Wrong(string found, string expected) =>
        InputException.At(Place, $"{found} in '{Text}'", expected);

    /// <summary>A mistake in the size.</summary>
    public InputException WrongSize(string expected) =>
        InputException.At(Place, $"'{Text}'", expected);

    /// <summary>The size as one whole number.</summary>
    public int Size(int least, string example)
    {
        if (_size is null || !TryWhole(_size, out int size) || size < least)
            throw WrongSize($"a size of at least {least}, such as {example}");
        return size;
    }

    /// <summary>The size as the sides of a box, such as 4x4.</summary>
    public int[] Sides()
    {
        string[] texts = (_size ?? "").Split('x', StringSplitOptions.TrimEntries);
        int[] sides = new int[texts.Length];
        long nodes = 1;
        for (int k = 0; k < texts.Length; k++)
        {
            if (!TryWhole(texts[k], out sides[k]) || sides[k] < 1 || (nodes *= sides[k]) > int.MaxValue)
                throw WrongSize($"a rectangle such as {Name}:4x4");
        }
        if (sides.Length > 1 && nodes > 1) return sides;
        int rows = (int)Math.Sqrt(nodes);
        while (rows > 1 && nodes % rows != 0) rows--;
        throw WrongSize($"a rectangle such as {Name}:{(rows > 1 ? $"{rows}x{nodes / rows}" : "4x4")}");
    }

    /// <summary>A whole-number parameter.</summary>
    public int Whole(string key, int least, int most) => Whole(key, Take(key), least, most);

    /// <summary>A whole-number parameter that may be left out.</summary>
    public int Whole(string key, int least, int most, int usual) => Find(key) is null ? usual : Whole(key, least, most);

    /// <summary>A parameter in (0, most], or [0, most], that may be left out.</summary>
    public double Number(string key, double most, double usual, bool zero = false) => Find(key) is null ? usual : Number(key, most, zero);

    /// <summary>Whether a word is given, alone or as <c>word=true</c>. Ask for it before other parameters.</summary>
    public bool Flag(string key)
    {
        if (_unnamed.Remove(key)) _given[key] = "true";
        if (!_known.Contains(key)) _known.Add(key);
        return _given.GetValueOrDefault(key) switch { null or "false" => false, "true" => true, var text => throw Wrong($"{key}={text}", "true or false") };
    }

    /// <summary>A parameter in (0, most], or [0, most].</summary>
    public double Number(string key, double most, bool zero = false)
    {
        string text = Take(key);
        if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double value)
            || !(value <= most) || value < 0 || (value == 0 && !zero))
            throw Wrong($"{key}={text}", FormattableString.Invariant($"a number {(zero ? "from" : "above")} 0 {(zero ? "to" : "and up to")} {most}"));
        return value;
    }

    /// <summary>Refuses a size where none belongs.</summary>
    public void NoSize()
    {
        if (_size is not null) throw WrongSize($"{Name} without a size");
    }

    /// <summary>The size as the number of nodes, with their edges.</summary>
    internal (int Nodes, IEnumerable<Edge> Edges) Sized(int least, Func<int, IEnumerable<Edge>> edges, string parameters = "")
    {
        int n = Size(least, $"{Name}:16{parameters}");
        return (n, edges(n));
    }

    /// <summary>The size as two numbers, such as 4x8.</summary>
    internal (int First, int Second) Pair(int leastFirst, int leastSecond, string expected) =>
        Sides() is [int first, int second] && first >= leastFirst && second >= leastSecond ? (first, second) : throw WrongSize(expected);

    /// <summary>The side of a square, given as 4 or 4x4.</summary>
    internal int Square() => (_size ?? "").Split('x', StringSplitOptions.TrimEntries) is { Length: <= 2 } sides && sides[0] == sides[^1] && TryWhole(sides[0], out int side) && side is >= 2 and <= 30_000
        ? side : throw WrongSize($"a square such as {Name}:4x4");

    /// <summary>The size as a power, such as 2^4.</summary>
    internal (int Base, int Exponent) Power() => (_size ?? "").Split('^', StringSplitOptions.TrimEntries) is [var first, var second] && TryWhole(first, out int p) && TryWhole(second, out int t)
        && p > 1 && t > 0 && Math.Pow(p, t) <= int.MaxValue ? (p, t) : throw WrongSize($"a power such as {Name}:2^4");

    /// <summary>The size as a prime of some kind.</summary>
    internal int Prime(Func<int, bool> fits, string kind)
    {
        int size = Size(2, $"{Name}:17");
        return Fits(size) ? size : throw WrongSize($"{kind}, such as {Name}:{Enumerable.Range(2, size - 1).Reverse().FirstOrDefault(Fits, 5)}");

        bool Fits(int n) => fits(n) && Enumerable.Range(2, (int)Math.Sqrt(n) - 1).All(factor => n % factor != 0);
    }

    /// <summary>Whole numbers with plus signs between them; null if they are not given.</summary>
    internal int[]? Wholes(string key, int least, int most)
    {
        if (_unnamed is [var first, ..] && first.Contains('+')) _ = Find(key);
        else _known.Add(key);
        return _given.GetValueOrDefault(key)?.Split('+').Select(text => Whole(key, text, least, most)).ToArray();
    }

    /// <summary>The size as a share up to 1, and all the rest as another generator or a file.</summary>
    internal (double Share, GraphFile Graph) ShareOfGraph()
    {
        if (Text.Split(',', 2) is not [_, var rest] || Files.GraphText.Number(_size) is not (>= 0.001 and <= 1 and var share))
            throw WrongSize($"a share from 0.001 to 1 and a graph, such as {Name}:0.5,torus:4x4");
        _given.Clear();
        _unnamed.Clear();
        return (share, GraphSpec.Resolve(rest, Seed, _folder, Place));
    }

    /// <summary>Refuses parameters that nobody asked for.</summary>
    internal void Finish()
    {
        RefuseUnnamed();
        foreach (string key in _given.Keys.Where(key => !_known.Contains(key)))
            throw Wrong($"unknown parameter '{key}'",
                (_known.Count == 0 ? "no parameters" : string.Join(", ", _known.Select(k => k + "=…"))) + Nearest.Hint(key, _known));
    }

    private int Whole(string key, string text, int least, int most) =>
        TryWhole(text, out int value) && value >= least && value <= most ? value : throw Wrong($"{key}={text}", $"a whole number from {least} to {most}");

    private string? Find(string key)
    {
        if (!_known.Contains(key)) _known.Add(key);
        if (_unnamed is [var first, ..] && !char.IsLetter(first[0]) && _given.TryAdd(key, first)) _unnamed.RemoveAt(0);
        return _given.GetValueOrDefault(key);
    }

    private string Take(string key)
    {
        if (Find(key) is { } text) return text;
        RefuseUnnamed();
        string? typed = Nearest.Of(key, _given.Keys);
        throw typed is null ? WrongSize($"a parameter {key}=…") : Wrong($"unknown parameter '{typed}'", $"{key}=… (did you mean '{key}'?)");
    }

    private void RefuseUnnamed()
    {
        if (_unnamed is [var part, ..]) throw Wrong($"'{part}'", "key=value");
    }

    private static bool TryWhole(string text, out int value) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out value);
}
