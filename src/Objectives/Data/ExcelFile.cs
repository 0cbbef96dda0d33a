using System.Globalization;
using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using Gossip.Core;

namespace Gossip.Objectives;

/// <summary>The first sheet of an Excel workbook (.xlsx, ISO/IEC 29500: XML in a zip archive), read as a table of text: a row is a line.</summary>
internal static partial class ExcelFile
{
    private static readonly XName s_sheetId = XName.Get("id", "http://schemas.openxmlformats.org/officeDocument/2006/relationships");

    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream file = DataFile.OpenSeekable(path, reading);
        try
        {
            using ZipArchive archive = new(file);
            XElement book = Part("xl/workbook.xml") ?? throw new InvalidDataException();
            XElement[] sheets = [.. book.Descendants(book.Name.Namespace + "sheet")];
            string id = (string)sheets[0].Attribute(s_sheetId)!;
            string target = Part("xl/_rels/workbook.xml.rels")!.Elements().First(part => (string?)part.Attribute("Id") == id).Attribute("Target")!.Value;
            string[] texts = [.. Part("xl/sharedStrings.xml")?.Elements().Select(TextOf) ?? []];
            HashSet<int> dates = [.. Dates(Part("xl/styles.xml"))];
            bool from1904 = (string?)book.Element(book.Name.Namespace + "workbookPr")?.Attribute("date1904") is "1" or "true";
            using XmlReader sheet = XmlFile.Open(archive.GetEntry(target.StartsWith('/') ? target[1..] : $"xl/{target}")!.Open, path, isKept: false);
            RawData data = CsvFile.Read(path, Lines(sheet, cell => Text(cell, texts, dates, from1904)), options, new('\t', HasComma: false));
            return sheets.Length == 1 ? data : data with { Notes = [.. data.Notes, $"only the first sheet is read, {(string?)sheets[0].Attribute("name")}"] };

            XElement? Part(string name)
            {
                using XmlReader? part = archive.GetEntry(name) is { } entry ? XmlFile.Open(entry.Open, path) : null;
                return part is null ? null : XElement.Load(part);
            }
        }
        catch (Exception error) when (error is XmlException or NullReferenceException or IndexOutOfRangeException or FormatException or InvalidOperationException)
        {
            throw InputException.At(path, "a broken file", "an Excel workbook");
        }
    }

    /// <summary>A line for each row, with as many fields as the first has, or more.</summary>
    private static IEnumerable<(int Number, string Text)> Lines(XmlReader xml, Func<XElement, string> text)
    {
        int width = 0, number = 0;
        xml.MoveToContent();
        while (!xml.EOF)
        {
            if (xml is not { NodeType: XmlNodeType.Element, LocalName: "row" })
            {
                xml.Read();
                continue;
            }
            XElement row = (XElement)XNode.ReadFrom(xml);
            number = (int?)row.Attribute("r") ?? number + 1;
            List<string> fields = [];
            foreach (XElement cell in row.Elements())
            {
                int column = (string?)cell.Attribute("r") is { } place ? Column(place) : fields.Count;
                while (fields.Count < column) fields.Add("");
                fields.Add(text(cell));
            }
            while (fields.Count > width && width > 0 && fields[^1].Length == 0) fields.RemoveAt(fields.Count - 1);
            if (fields.TrueForAll(string.IsNullOrWhiteSpace)) continue;
            if (width == 0) width = fields.Count;
            while (fields.Count < width) fields.Add("");
            yield return (number, string.Join('\t', fields));
        }
    }

    /// <summary>27 for AB3.</summary>
    private static int Column(string place) => place.TakeWhile(char.IsAsciiLetterUpper).Aggregate(0, (column, letter) => 26 * column + letter - 'A' + 1) - 1;

    private static string Text(XElement cell, string[] texts, HashSet<int> dates, bool from1904)
    {
        string value = (string?)cell.Element(cell.Name.Namespace + "v") ?? "";
        string text = (string?)cell.Attribute("t") switch
        {
            "s" => texts[int.Parse(value, CultureInfo.InvariantCulture)],
            "inlineStr" => TextOf(cell),
            "b" => value == "1" ? "True" : "False",
            null or "n" when value.Length > 0 && dates.Contains((int?)cell.Attribute("s") ?? 0) => Cells.Text(DateTime.FromOADate(double.Parse(value, CultureInfo.InvariantCulture) + (from1904 ? 1462 : 0))),
            _ => value,
        };
        return text.AsSpan().ContainsAny('\t', '\n', '\r') ? Blank().Replace(text, " ") : text;
    }

    /// <summary>A text may have parts of different looks, and how it is pronounced.</summary>
    private static string TextOf(XElement element) => string.Concat(element.Descendants(element.Name.Namespace + "t").Where(part => part.Parent!.Name.LocalName != "rPh").Select(part => part.Value));

    /// <summary>The styles of cells that show numbers as dates.</summary>
    private static IEnumerable<int> Dates(XElement? styles)
    {
        if (styles is null) return [];
        XNamespace ns = styles.Name.Namespace;
        Dictionary<int, string> formats = styles.Descendants(ns + "numFmt").ToDictionary(format => (int)format.Attribute("numFmtId")!, format => (string)format.Attribute("formatCode")!);
        return (styles.Element(ns + "cellXfs")?.Elements() ?? []).Index()
            .Where(style => (int?)style.Item.Attribute("numFmtId") is { } format && (format is >= 14 and <= 22 or >= 45 and <= 47 || formats.TryGetValue(format, out string? code) && DatePart().IsMatch(Fixed().Replace(code, ""))))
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
