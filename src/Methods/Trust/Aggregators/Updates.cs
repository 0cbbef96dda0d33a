namespace Gossip.Methods.Trust;

/// <summary>The updates of a round side by side, with room to sort and compare them.</summary>
/// <param name="numbers">Padded vectors, one after another.</param>
/// <param name="length">The length of each.</param>
public sealed class Updates(Memory<double> numbers, int length)
{
    private readonly (double Value, int Place)[] _sorted = new (double, int)[numbers.Length / length];
    private double[]? _room;

    /// <summary>n, how many there are.</summary>
    public int Count { get; set; } = numbers.Length / length;

    /// <summary>As many numbers again, to work in.</summary>
    public Span<double> Room => _room ??= new double[numbers.Length];

    /// <summary>The i-th update.</summary>
    public Span<double> this[int i] => numbers.Span.Slice(i * length, length);

    /// <summary>A value of each update, ascending, with its place; the earlier of equal ones first. Valid until the next call.</summary>
    /// <param name="with">Passed on.</param>
    /// <param name="value">Of these updates, a place, and what is passed on.</param>
    public ReadOnlySpan<(double Value, int Place)> Sorted(int with, Func<Updates, int, int, double> value)
    {
        Span<(double, int)> sorted = _sorted.AsSpan(0, Count);
        for (int i = 0; i < Count; i++) sorted[i] = (value(this, i, with), i);
        sorted.Sort();
        return sorted;
    }

    /// <summary>The squared distances to one update, as <see cref="Sorted"/> gives them; the first is 0.</summary>
    public ReadOnlySpan<(double Value, int Place)> Around(int centre) => Sorted(centre, static (v, i, centre) => Vectors.SquaredDistance(v[i], v[centre]));

    /// <summary>Writes the mean of some of them.</summary>
    public void Mean(ReadOnlySpan<(double Value, int Place)> some, Span<double> to)
    {
        to.Clear();
        foreach ((_, int place) in some) Vectors.Add(1, this[place], to);
        foreach (ref double each in to) each /= some.Length;
    }
}
