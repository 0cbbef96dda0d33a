using System.Collections;

namespace Gossip.Objectives.Models;

/// <summary>What a model says of some rows: equally many numbers for each, in one array.</summary>
internal sealed class RowOutputs(int rows, int width) : IReadOnlyList<double[]>
{
    private readonly double[] _numbers = new double[checked(rows * width)];

    public int Count => rows;

    /// <summary>The numbers of a row.</summary>
    public int Width => width;

    /// <summary>A copy of a row's numbers.</summary>
    public double[] this[int row] => Row(row).ToArray();

    /// <summary>A row's numbers, to read or write them.</summary>
    public Span<double> Row(int row) => _numbers.AsSpan(row * width, width);

    /// <summary>Whether no number is infinite or NaN.</summary>
    public bool AreFinite()
    {
        foreach (double number in _numbers)
            if (!double.IsFinite(number))
                return false;
        return true;
    }

    public IEnumerator<double[]> GetEnumerator() => Enumerable.Range(0, rows).Select(row => this[row]).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
