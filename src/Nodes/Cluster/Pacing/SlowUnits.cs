using System.Globalization;

namespace Gossip.Nodes.Live;

/// <summary>
/// Where a unit of time is long, exchanges are too rare to spread it: the others would speed up in between. A process that needs such a unit
/// tells all members once a second, and they keep to it until it stops.
/// </summary>
/// <param name="tellsAll">Whether short units are told too, so that all keep exactly the same pace.</param>
internal sealed class SlowUnits(bool tellsAll = false)
{
    private const string Word = "unit ";
    private const double Long = 0.1;
    private const int Again = 4, Lasts = 7;
    private readonly double[] _heard = new double[Lasts];
    private long _beats;

    /// <summary>The longest unit that others have asked for lately, in seconds.</summary>
    public double Asked => _heard.Max();

    /// <summary>Called four times a second with the unit needed here. Returns a line for all members, or null.</summary>
    public string? Beat(double own)
    {
        _heard[++_beats % Lasts] = 0;
        return own > (tellsAll ? 0 : Long) && _beats % Again == 0 ? string.Create(CultureInfo.InvariantCulture, $"{Word}{own}") : null;
    }

    /// <summary>Takes such a line; false for any other.</summary>
    public bool Heard(string line)
    {
        if (!line.StartsWith(Word, StringComparison.Ordinal)) return false;
        if (double.TryParse(line.AsSpan(Word.Length), CultureInfo.InvariantCulture, out double unit) && unit > _heard[_beats % Lasts]) _heard[_beats % Lasts] = unit;
        return true;
    }
}
