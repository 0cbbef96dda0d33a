namespace Gossip.Hosting.Members;

/// <summary>Groups of numbers by name, as one part of a tally. The names do not travel: all members add the same groups in the same order.</summary>
internal sealed class NamedSums
{
    private readonly OrderedDictionary<string, double[]> _groups = [];

    /// <summary>The first number of a group; NaN where there is no such group.</summary>
    public double this[string name] => Group(name) is [var first, ..] ? first : double.NaN;

    /// <summary>Adds numbers to a group, entry by entry.</summary>
    public void Add(string name, params double[] numbers) =>
        _groups[name] = _groups.TryGetValue(name, out double[]? before) ? [.. before.Zip(numbers, (a, b) => a + b)] : numbers;

    /// <summary>Adds the groups of other sums, with zeros in the place of their numbers.</summary>
    public void AddZerosFor(NamedSums other)
    {
        foreach ((string name, double[] numbers) in other._groups)
            Add(name, new double[numbers.Length]);
    }

    /// <summary>The numbers of a group; empty where there is no such group.</summary>
    public double[] Group(string name) => _groups.GetValueOrDefault(name, []);

    public double[] ToArray() => [.. _groups.Values.SelectMany(numbers => numbers)];

    /// <summary>The same groups with other numbers, such as the total over the members.</summary>
    public NamedSums With(double[] total)
    {
        NamedSums sums = new();
        int at = 0;
        foreach ((string name, double[] own) in _groups)
            sums.Add(name, total[at..(at += own.Length)]);
        return sums;
    }
}
