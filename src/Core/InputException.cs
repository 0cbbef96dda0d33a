using Gossip.Core.Texts;

namespace Gossip.Core;

/// <summary>
/// A user's mistake, told in one line: where it is, what was found there, what was expected instead.
/// The command line prints the message and exits with code 2; nothing has been written by then.
/// </summary>
public sealed class InputException(string message) : Exception(ControlCharacters.Show(message))
{
    /// <summary>What <c>gossip install</c> would bring, if that is all that is missing.</summary>
    public string? Installable { get; init; }

    /// <summary>Whether memory is lacking, so that fewer nodes may fit.</summary>
    internal bool IsShortage { get; init; }

    /// <summary>Whether a file has bytes that are no text in its encoding.</summary>
    internal bool IsOfEncoding { get; init; }

    /// <summary>The column of a table that the mistake is about; null for other mistakes.</summary>
    internal string? Column { get; private init; }

    /// <summary>Whether the message lists the other sheets of a workbook.</summary>
    internal bool ListsSheets { get; private init; }

    /// <summary>The same mistake, known to be about a column.</summary>
    internal InputException In(string? column) => new(Message) { Column = column, ListsSheets = ListsSheets };

    /// <summary>The same mistake, with the sentence that lists the other sheets of its workbook.</summary>
    internal InputException WithSheets(string choice) => new($"{Message}; {choice}") { Column = Column, ListsSheets = true };

    /// <summary>
    /// "{place}: found {found}, expected {expected}". Where no such key is expected, as in "no bias: networks have their own", it reads
    /// "{place} does not apply: networks have their own".
    /// </summary>
    public static InputException At(string place, string found, string expected)
    {
        string none = $"no {place[(place.LastIndexOfAny(['.', ' ']) + 1)..]}";
        return new(expected.StartsWith($"{none}:", StringComparison.Ordinal) || expected.StartsWith($"{none} ", StringComparison.Ordinal)
            ? $"{place} does not apply{expected[none.Length..]}" : $"{place}: found {found}, expected {expected}");
    }
}
