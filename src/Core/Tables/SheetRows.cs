using System.Globalization;
using System.Xml;
using System.Xml.Linq;

namespace Gossip.Core.Tables;

/// <summary>Turns the rows of a sheet into lines with equally many fields.</summary>
internal static class SheetRows
{
    /// <summary>Excel has no more columns.</summary>
    private const int MostColumns = 16_384;

    /// <summary>Marks a number that is stored as text, until the decimal mark of all of them is known. XML cannot contain it.</summary>
    private const char Typed = '\u0001';

    private const int MostSampled = 10_000;

    /// <summary>The lines of the rows that are not empty.</summary>
    public static List<(int Number, string Text)> Read(XmlReader xml, SheetCells cells, TableHints hints, string path)
    {
        List<(int Number, string Text, int Width)> rows = [];
        List<string> typed = [];
        int number = 0;
        int width = 0;
        foreach (XElement row in Elements(xml))
        {
            number = (int?)row.Attribute("r") ?? number + 1;
            List<string> fields = Fields(row, cells, typed);
            if (fields.TrueForAll(string.IsNullOrWhiteSpace))
                continue;
            while (fields[^1].Length == 0)
                fields.RemoveAt(fields.Count - 1);
            width = Math.Max(width, fields.Count);
            Capacity.Require(rows.Count + 1, width, path);
            rows.Add((number, string.Join('\t', fields), fields.Count));
        }
        bool hasComma = CsvDialect.Of(typed, hints.HasComma, [], out _, '\t').HasComma;
        return [.. rows.Select(row => (row.Number, WithPoints(row.Text, hasComma) + new string('\t', Math.Max(0, width - row.Width))))];
    }

    private static IEnumerable<XElement> Elements(XmlReader xml)
    {
        xml.MoveToContent();
        while (!xml.EOF)
        {
            if (xml is { NodeType: XmlNodeType.Element, LocalName: "row" })
                yield return (XElement)XNode.ReadFrom(xml);
            else
                xml.Read();
        }
    }

    private static List<string> Fields(XElement row, SheetCells cells, List<string> typed)
    {
        List<string> fields = [];
        foreach (XElement cell in row.Elements())
        {
            int column = (string?)cell.Attribute("r") is { } place ? Column(place) : fields.Count;
            ArgumentOutOfRangeException.ThrowIfGreaterThan(column, MostColumns);
            while (fields.Count < column)
                fields.Add("");
            string text = cells.TextOf(cell);
            bool isTyped = SheetCells.IsText(cell) && text.AsSpan().ContainsAny('.', ',') && TableShape.IsNumber(text.Trim());
            if (isTyped && typed.Count < MostSampled)
                typed.Add(text.Trim());
            fields.Add(isTyped ? $"{Typed}{text.Trim()}" : text);
        }
        return fields;
    }

    private static string WithPoints(string line, bool hasComma) =>
        !line.Contains(Typed)
            ? line
            : string.Join('\t', line.Split('\t').Select(field => field is [Typed, .. var text] ? WithPoint(text, hasComma) : field));

    private static string WithPoint(string text, bool hasComma) =>
        hasComma && TextNumbers.TryRead(text, hasComma, out double number) ? number.ToString(CultureInfo.InvariantCulture) : text;

    /// <summary>27 for AB3.</summary>
    private static int Column(string place) =>
        place.TakeWhile(char.IsAsciiLetterUpper).Aggregate(0, (column, letter) => 26 * column + letter - 'A' + 1) - 1;
}
