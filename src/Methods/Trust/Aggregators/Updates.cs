using Gossip.Methods.Trust.Aggregators;

namespace Gossip.Methods.Trust;

/// <summary>The updates of a round side by side, with room to sort and compare them.</summary>
/// <param name="numbers">Padded vectors, one after another.</param>
/// <param name="length">The length of each.</param>
public sealed class Updates(Memory<double> numbers, int length)
{
    private readonly (double Value, int Place)[] _sorted = new (double, int)[numbers.Length / length];
    private double[]? _room, _weights;

    /// <summary>n, how many there are.</summary>
    public int Count { get; set; } = numbers.Length / length;

    /// <summary>As many numbers again, to work in.</summary>
    public Span<double> Room => _room ??= new double[numbers.Length];

    /// <summary>Whether the updates differ in <see cref="Weight"/>.</summary>
    public bool AreWeighted { get; private set; }

    /// <summary>What the i-th update counts, up to a common factor. Weights are whole numbers, so their sums are exact; 1 where all count alike.</summary>
    public double Weight(int i) => AreWeighted ? _weights![i] : 1;

    /// <summary>The weight of all updates.</summary>
    public double TotalWeight => HeaviestWeight(Count);

    /// <summary>The weight of the heaviest so many updates. Uses <see cref="Sorted"/>.</summary>
    public double HeaviestWeight(int count) => WeightOf(Sorted(0, static (v, i, _) => v.Weight(i))[^count..]);

    /// <summary>Gives each update the importance of its client, within the <see cref="WeightCap"/> for so many liars.</summary>
    /// <param name="clients">The client of each update.</param>
    /// <param name="importance">pᵢ of all clients.</param>
    /// <param name="liars">f, less than half of the updates.</param>
    public void Weigh(ReadOnlySpan<int> clients, ReadOnlySpan<double> importance, int liars)
    {
        Span<double> weights = (_weights ??= new double[_sorted.Length]).AsSpan(0, Count), ascending = Room[..Count];
        for (int i = 0; i < Count; i++) weights[i] = importance[clients[i]];
        AreWeighted = weights.ContainsAnyExcept(weights[0]);
        if (!AreWeighted) return;
        weights.CopyTo(ascending);
        ascending.Sort();
        WeightCap cap = WeightCap.Of(ascending, liars);
        foreach (ref double weight in weights) weight = cap.Whole(weight);
    }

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

    /// <summary>Writes the weighted mean of some of them.</summary>
    public void Mean(ReadOnlySpan<(double Value, int Place)> some, Span<double> to)
    {
        to.Clear();
        foreach ((_, int place) in some) Vectors.Add(Weight(place), this[place], to);
        double total = WeightOf(some);
        foreach (ref double each in to) each /= total;
    }

    private double WeightOf(ReadOnlySpan<(double Value, int Place)> some)
    {
        double total = 0;
        foreach ((_, int place) in some) total += Weight(place);
        return total;
    }
}
