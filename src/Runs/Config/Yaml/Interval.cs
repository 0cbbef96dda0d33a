using System.Globalization;
using Gossip.Core;

namespace Gossip.Runs.Config.Yaml;

/// <summary>Which numbers a key takes, and the words that say so.</summary>
/// <param name="Least">The lower end.</param>
/// <param name="Open">Whether the lower end is left out.</param>
/// <param name="Words">The words.</param>
/// <param name="Below">What they are below.</param>
internal readonly record struct Interval(double Least, bool Open, string Words, double Below = double.PositiveInfinity)
{
    /// <summary>Any finite number.</summary>
    public static readonly Interval Finite = new(double.NegativeInfinity, true, "a number");

    /// <summary>Numbers above zero.</summary>
    public static readonly Interval Positive = new(0, true, "a number > 0");

    /// <summary>What a key's facts say.</summary>
    internal static Interval Of(KeyAttribute key)
    {
        (double least, bool open) = key.Above >= key.Least ? (key.Above, true) : (key.Least, false);
        string from = double.IsFinite(least) ? string.Create(CultureInfo.InvariantCulture, $" {(open ? '>' : '≥')} {least}") : "";
        string to = double.IsFinite(key.Below) ? string.Create(CultureInfo.InvariantCulture, $"below {key.Below}") : double.IsFinite(key.Most) ? string.Create(CultureInfo.InvariantCulture, $"≤ {key.Most}") : "";
        return new(least, open, $"a number{from}{(from != "" && to != "" ? " and" : "")}{(to == "" ? "" : " ")}{to}", Math.Min(key.Below, Math.BitIncrement(key.Most)));
    }

    /// <summary>Whether the interval holds a number; never NaN or an infinite one.</summary>
    public bool Holds(double value) => double.IsFinite(value) && (Open ? value > Least : value >= Least) && value < Below;

    /// <summary>Reads a number of the interval as files write it, whatever the machine's language.</summary>
    public bool TryParse(string? text, out double value) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out value) && Holds(value);
}
