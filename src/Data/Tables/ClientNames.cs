using System.Globalization;
using Gossip.Core;

namespace Gossip.Data.Tables;

/// <summary>The names in a client column. They are texts even where they look like numbers: 1.1 and 1.10 are two clients.</summary>
internal static class ClientNames
{
    /// <summary>The names by their values where all are numbers, and else in natural order.</summary>
    public static string[] Sort(IReadOnlyCollection<string> names) =>
        names.All(name => double.IsFinite(ValueOf(name)))
            ? [.. names.OrderBy(ValueOf).ThenBy(name => name, NaturalOrder.Comparer)]
            : [.. names.Order(NaturalOrder.Comparer)];

    /// <summary>Drops the zero fractions where all names are whole numbers that pandas or NumPy wrote as 1.0 or 1.0e+00.</summary>
    public static string[] WithoutFractions(string[] names)
    {
        if (
            !names.All(name =>
                name.Contains('.') && ValueOf(name) is var value && double.IsInteger(value) && Math.Abs(value) <= int.MaxValue
            )
        )
            return names;
        string[] whole = [.. names.Select(name => ValueOf(name).ToString(CultureInfo.InvariantCulture))];
        return whole.Distinct().Count() == names.Length ? whole : names;
    }

    /// <summary>Refuses an id that was read as a real number and is too long for one: it may have merged with its neighbours.</summary>
    public static void RequireExact(double id, string place)
    {
        const double Exact = 1L << 53;
        if (double.IsFinite(id) && Math.Abs(id) >= Exact)
            throw InputException.At(
                place,
                "a client's id of 16 digits or more among real numbers",
                "ids as text or whole numbers, in CSV, JSON, Parquet or Arrow"
            );
    }

    private static double ValueOf(string name) =>
        double.TryParse(name, NumberStyles.Float, CultureInfo.InvariantCulture, out double value) ? value : double.NaN;
}
