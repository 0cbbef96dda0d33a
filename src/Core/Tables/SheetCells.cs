using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Gossip.Core.Tables;

/// <summary>The values of a workbook's cells, which refer to its shared texts and to its styles.</summary>
/// <param name="sharedTexts">The part sharedStrings.xml.</param>
/// <param name="styles">The part styles.xml.</param>
/// <param name="isFrom1904">Whether days are counted from 1904, as in old workbooks of the Mac.</param>
internal sealed partial class SheetCells(XElement? sharedTexts, XElement? styles, bool isFrom1904)
{
    private readonly string[] _texts = [.. sharedTexts?.Elements().Select(JoinParts) ?? []];
    private readonly HashSet<int> _dates = [.. Dates(styles)];

    /// <summary>Whether a cell is stored as text.</summary>
    public static bool IsText(XElement cell) => (string?)cell.Attribute("t") is "s" or "inlineStr" or "str";

    /// <summary>A time as ISO 8601 has it, without the zeros at its end.</summary>
    public static string Iso(DateTime time) =>
        time.ToString(time.TimeOfDay == TimeSpan.Zero ? "yyyy-MM-dd" : "yyyy-MM-ddTHH:mm:ss.FFFFFFF", CultureInfo.InvariantCulture);

    /// <summary>The value of a cell as a text of one line.</summary>
    public string TextOf(XElement cell)
    {
        string value = (string?)cell.Element(cell.Name.Namespace + "v") ?? "";
        string text = (string?)cell.Attribute("t") switch
        {
            "s" => _texts[int.Parse(value, CultureInfo.InvariantCulture)],
            "inlineStr" => JoinParts(cell),
            "b" => value == "1" ? "True" : "False",
            null or "n" when value.Length > 0 && _dates.Contains((int?)cell.Attribute("s") ?? 0) => Iso(
                DateTime.FromOADate(double.Parse(value, CultureInfo.InvariantCulture) + (isFrom1904 ? 1462 : 0))
            ),
            _ => value,
        };
        return text.AsSpan().ContainsAny('\t', '\n', '\r') ? Blank().Replace(text, " ") : text;
    }

    /// <summary>A text may have parts of different looks, and how it is pronounced.</summary>
    private static string JoinParts(XElement element) =>
        string.Concat(
            element.Descendants(element.Name.Namespace + "t").Where(part => part.Parent!.Name.LocalName != "rPh").Select(part => part.Value)
        );

    /// <summary>The styles of cells that show numbers as dates.</summary>
    private static IEnumerable<int> Dates(XElement? styles)
    {
        if (styles is null)
            return [];
        XNamespace ns = styles.Name.Namespace;
        Dictionary<int, string> formats = styles
            .Descendants(ns + "numFmt")
            .ToDictionary(format => (int)format.Attribute("numFmtId")!, format => (string)format.Attribute("formatCode")!);
        return (styles.Element(ns + "cellXfs")?.Elements() ?? [])
            .Index()
            .Where(style =>
                (int?)style.Item.Attribute("numFmtId") is { } format
                && (
                    format is >= 14 and <= 22 or >= 45 and <= 47
                    || formats.TryGetValue(format, out string? code) && DatePart().IsMatch(Fixed().Replace(code, ""))
                )
            )
            .Select(style => style.Index);
    }

    [GeneratedRegex(@"\s")]
    private static partial Regex Blank();

    [GeneratedRegex("[dmyhs]", RegexOptions.IgnoreCase)]
    private static partial Regex DatePart();

    /// <summary>Texts, colours and conditions in a format, and the word for none.</summary>
    [GeneratedRegex(@"""[^""]*""|\\.|\[[^\]]*\]|General", RegexOptions.IgnoreCase)]
    private static partial Regex Fixed();
}
