namespace Gossip.Core.Tables;

/// <summary>The words with which spreadsheets and people label a row of totals or means.</summary>
internal static class SummaryWords
{
    private static readonly HashSet<string> s_words = new(
        "total totals subtotal sum all overall mean average avg summe gesamt gesamtergebnis ergebnis mittelwert totale totaal somme suma 合计 合計 итого".Split(
            ' '
        ),
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>Whether a field is such a label, as "Total", "Grand total" or "Sum:".</summary>
    public static bool Contains(string field) =>
        field.Split([' ', ':'], StringSplitOptions.RemoveEmptyEntries) is { Length: <= 3 } words && words.Any(s_words.Contains);
}
