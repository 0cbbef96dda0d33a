using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Core.Texts;
using Gossip.Data.Formats;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>A column of new rows that is one number for the model. Its cells are read by the <see cref="CellKind"/> of training.</summary>
internal sealed class NumberColumn
{
    private readonly CellKind _kind;
    private readonly bool _hasWords;
    private readonly bool _takesNumbers;

    /// <summary>The number that each text of the column stands for; NaN for none.</summary>
    private readonly double[] _ofTexts;

    /// <param name="data">The new rows.</param>
    /// <param name="column">The place of the column.</param>
    /// <param name="kind">Its kind; null in a model without kinds, where the texts must tell.</param>
    /// <param name="notes">Gets what was assumed.</param>
    /// <exception cref="InputException">No row has a cell of that kind, or a gap.</exception>
    public NumberColumn(RawData data, int column, CellKind? kind, List<string> notes)
    {
        _hasWords = data.Words.ContainsKey(column);
        string[] texts = data.Words.GetValueOrDefault(column) ?? data.Mixed.GetValueOrDefault(column) ?? [];
        bool seemsDates = _hasWords && texts.Any(DateTexts.IsDate);
        _kind = kind ?? (seemsDates ? CellKind.Date : CellKind.Number);
        if (kind is null && seemsDates)
            notes.Add(
                $"the dates in column {data.NameOf(column)} count as days since 1970; this model does not know if it learned from dates"
            );
        // A spreadsheet counts days from 1900, and JSON counts milliseconds, so a number is no date.
        _takesNumbers = !IsOfDates || data.Is(column, ColumnType.Days);
        _ofTexts = IsOfDates ? Days(texts, data.NameOf(column), notes) : Array.ConvertAll(texts, text => NumberOf(text, data.HasComma));
        if (data.CellsOf(column).All(cell => !IsGap(cell) && double.IsNaN(Read(cell))))
            throw Refusal(data, column);
        if (!_takesNumbers && !_hasWords && data.CellsOf(column).Any(double.IsFinite))
            notes.Add($"numbers in column {data.NameOf(column)} are no dates; write them as 2024-12-31");
    }

    private bool IsOfDates => _kind >= CellKind.Date;

    public static bool IsGap(double cell) => double.IsNaN(cell) && Cells.TextOf(cell) is null;

    /// <summary>The number of a cell that is no gap; NaN if the cell is of another kind.</summary>
    public double Read(double cell)
    {
        double number =
            double.IsNaN(cell) ? _ofTexts[Cells.TextOf(cell)!.Value]
            : _hasWords ? _ofTexts[(int)cell]
            : _takesNumbers ? cell
            : double.NaN;
        return _kind == CellKind.Truth && number is not (0 or 1) ? double.NaN : number;
    }

    private static double NumberOf(string text, bool hasComma) =>
        SameText.Truth(text) is { } truth ? (truth ? 1 : 0)
        : TextNumbers.TryRead(text, hasComma, out double number) && double.IsFinite(number) && !text.Contains(',') ? number
        : double.NaN;

    /// <summary>Reads dates in the order of training. One date against it is a bad cell, but several tell of another order.</summary>
    private double[] Days(string[] texts, string name, List<string> notes)
    {
        (double DayFirst, double MonthFirst)[] days = Array.ConvertAll(texts, DateTexts.DaysInBothOrders);
        int forDay = days.Count(each => !double.IsNaN(each.DayFirst) && double.IsNaN(each.MonthFirst));
        int forMonth = days.Count(each => double.IsNaN(each.DayFirst) && !double.IsNaN(each.MonthFirst));
        bool? isDayFirst = _kind switch
        {
            CellKind.DateDayFirst => forMonth <= Math.Max(1, forDay),
            CellKind.DateMonthFirst => forDay > Math.Max(1, forMonth),
            _ => forDay == forMonth ? null : forDay > forMonth,
        };
        if (_kind != CellKind.Date && isDayFirst != (_kind == CellKind.DateDayFirst))
            notes.Add($"the dates in column {name} begin with the {(isDayFirst == true ? "day" : "month")}, unlike those of training");
        return Array.ConvertAll(days, each => isDayFirst switch
            {
                true => each.DayFirst,
                false => each.MonthFirst,
                null => each.DayFirst == each.MonthFirst ? each.DayFirst : double.NaN,
            });
    }

    private InputException Refusal(RawData data, int column)
    {
        double first = data.CellsOf(column).First();
        string expected =
            IsOfDates ? "a date that leaves no doubt, such as 2024-12-31"
            : _kind == CellKind.Truth ? "true or false, as in training"
            : "a number, as in training";
        string name = data.NameOf(column);
        return InputException.At(data.Place(0), $"'{data.TextOf(column, first) ?? Key.Text(first)}' in column {name}", expected).In(name);
    }
}
