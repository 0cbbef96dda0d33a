using System.Globalization;

namespace Gossip.Runs.Config.Metrics;

/// <summary>Numbers as terminals and logs show them: short, in plain characters.</summary>
internal static class NumberFormat
{
    /// <summary>Three significant digits, as 0.0123, 153 or 1.23e-09.</summary>
    public static string Number(double value)
    {
        double size = Math.Abs(value);
        return size is 0 or (>= 1e-3 and < 1e6)
            ? value.ToString(size >= 100 ? "0" : size >= 10 ? "0.#" : size >= 1 ? "0.##" : "0.#####", CultureInfo.InvariantCulture)
            : value.ToString("0.00e+00", CultureInfo.InvariantCulture);
    }

    /// <summary>The same of an estimate with its standard error, as about 203 ± 4.1; of an exact number where there is none.</summary>
    public static string Number(double value, double? error) => error is { } known ? $"about {Number(value)} ± {Number(known)}" : Number(value);
}
