using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.Data.Tables;

/// <summary>Reads the dates of a column as days since 1970. All dates must fit one order of day, month and year, and no other.</summary>
internal static partial class DateTexts
{
    /// <summary>The places of the two orders that can read one text differently.</summary>
    private const int DayFirst = 2,
        MonthFirst = 3;

    private static readonly string[][] s_orders =
    [
        WithTimes("yyyy-M-d", "yyyy/M/d", "yyyy.M.d", "yyyy-M", "yyyy/M"),
        WithTimes("d.M.yyyy", "d. M. yyyy"),
        WithTimes("d/M/yyyy", "d-M-yyyy"),
        WithTimes("M/d/yyyy", "M-d-yyyy"),
        WithTimes("d-MMM-yyyy", "d MMM yyyy", "d MMMM yyyy", "ddMMMyyyy"),
        WithTimes("MMM d, yyyy", "MMMM d, yyyy", "MMM d yyyy", "MMMM d yyyy"),
        WithTimes("MMM-yyyy", "MMM yyyy", "MMMM yyyy"),
    ];

    /// <summary>The days of all texts; null where one is no date, or where their order is in doubt.</summary>
    public static double[]? Days(string[] texts)
    {
        double[][] fitting = Readings(texts);
        return fitting.Length > 0 && fitting.All(days => days.SequenceEqual(fitting[0])) ? fitting[0] : null;
    }

    /// <summary>Which of day and month comes first in dates that have <see cref="Days(string[])"/>, if they show it.</summary>
    public static ColumnType OrderOf(string[] texts) =>
        (Days(texts, s_orders[DayFirst]), Days(texts, s_orders[MonthFirst])) switch
        {
            (not null, null) => ColumnType.DayFirst,
            (null, not null) => ColumnType.MonthFirst,
            _ => ColumnType.None,
        };

    /// <summary>The days of one text, if the day comes first in 01/02/2024, and if the month does; NaN where it is no date then.</summary>
    public static (double DayFirst, double MonthFirst) DaysInBothOrders(string text)
    {
        for (int order = 0; order < s_orders.Length; order++)
        {
            if (DaysIn(order) is not double.NaN and var days)
                return order is DayFirst or MonthFirst ? (DaysIn(DayFirst), DaysIn(MonthFirst)) : (days, days);
        }
        return (double.NaN, double.NaN);

        double DaysIn(int order) => Days([text], s_orders[order])?[0] ?? double.NaN;
    }

    /// <summary>Whether a text looks like a date, even one that cannot be read without doubt.</summary>
    public static bool IsDate(string text) => ShortYear().IsMatch(text) || Readings([text]).Length > 0;

    /// <summary>Why texts that look like dates cannot become days, as what a message has found; null for other texts.</summary>
    public static string? Doubt(string[] texts)
    {
        if (2 * texts.Take(100).Count(IsDate) <= Math.Min(100, texts.Length))
            return null;
        if (
            Readings(texts) is [var first, .., var last]
            && Enumerable.Range(0, texts.Length).FirstOrDefault(k => first[k] != last[k], -1) is >= 0 and var either
        )
            return $"'{texts[either]}', where the day or the month may come first,";
        if (texts.FirstOrDefault(text => Readings([text]).Length == 0) is not { } unread)
            return $"dates in several orders of day and month, from '{texts[0]}' to '{texts[^1]}',";
        return ShortYear().IsMatch(unread) ? $"'{unread}', whose year has two digits," : $"'{unread}', which is no date,";
    }

    private static double[][] Readings(string[] texts) => [.. s_orders.Select(formats => Days(texts, formats)).OfType<double[]>()];

    private static double[]? Days(string[] texts, string[] formats)
    {
        const DateTimeStyles Universal = DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal;
        double[] days = new double[texts.Length];
        for (int k = 0; k < texts.Length; k++)
        {
            if (!DateTime.TryParseExact(texts[k], formats, CultureInfo.InvariantCulture, Universal, out DateTime time))
                return null;
            days[k] = (time - DateTime.UnixEpoch).TotalDays;
        }
        return days;
    }

    private static string[] WithTimes(params string[] dates) =>
        [
            .. dates.SelectMany(date =>
                (string[])
                    [
                        date,
                        $"{date} H:m",
                        $"{date} H:m:s.FFFFFFFK",
                        $"{date}TH:m:s.FFFFFFFK",
                        $"{date}TH:mK",
                        $"{date} h:m tt",
                        $"{date} h:m:s tt",
                    ]
            ),
        ];

    [GeneratedRegex(@"^\d{1,2}([-./ ])(\d{1,2}|[A-Za-z]{3})\1\d{2}( |$)")]
    private static partial Regex ShortYear();
}
