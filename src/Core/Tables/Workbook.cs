using System.IO.Compression;
using System.Xml;
using System.Xml.Linq;
using Gossip.Core.Texts;

namespace Gossip.Core.Tables;

/// <summary>One sheet of an Excel workbook (.xlsx, ISO/IEC 29500: XML in a zip archive), as lines of fields with tabs between them.</summary>
/// <param name="Sheet">The name of the sheet.</param>
/// <param name="Others">The names of the other visible sheets.</param>
/// <param name="Lines">The rows that are not empty, with their numbers.</param>
internal sealed record Workbook(string Sheet, IReadOnlyList<string> Others, IReadOnlyList<(int Number, string Text)> Lines)
{
    private static readonly XName s_sheetId = XName.Get("id", "http://schemas.openxmlformats.org/officeDocument/2006/relationships");

    /// <summary>The dialect of <see cref="Lines"/>.</summary>
    public static CsvDialect Dialect => new('\t', HasComma: false);

    /// <summary>Reads a sheet.</summary>
    /// <param name="file">The workbook.</param>
    /// <param name="path">Its name in messages.</param>
    /// <param name="sheet">The sheet's name, or its number from 1; null takes the first visible sheet.</param>
    /// <param name="hints">The decimal mark of numbers that are stored as text, and whether the sheet is taken as it is.</param>
    public static Workbook Read(Stream file, string path, string? sheet, TableHints hints)
    {
        try
        {
            using ZipArchive archive = new(file);
            XElement book = Part("xl/workbook.xml") ?? throw new InvalidDataException();
            XElement[] sheets = [.. book.Descendants(book.Name.Namespace + "sheet")];
            XElement[] visible = [.. sheets.Where(each => (string?)each.Attribute("state") is null or "visible")];
            XElement chosen = sheet is null ? visible[0] : Find(sheets, visible, sheet, path);
            XElement link = Part("xl/_rels/workbook.xml.rels")!
                .Elements()
                .First(part => (string?)part.Attribute("Id") == (string?)chosen.Attribute(s_sheetId));
            string target = link.Attribute("Target")!.Value;
            bool isFrom1904 = (string?)book.Element(book.Name.Namespace + "workbookPr")?.Attribute("date1904") is "1" or "true";
            SheetCells cells = new(Part("xl/sharedStrings.xml"), Part("xl/styles.xml"), isFrom1904);
            using XmlReader xml = XmlFile.Open(
                archive.GetEntry(target.StartsWith('/') ? target[1..] : $"xl/{target}")!.Open,
                path,
                isKept: false
            );
            return new(NameOf(chosen), [.. visible.Except([chosen]).Select(NameOf)], SheetRows.Read(xml, cells, hints, path));

            XElement? Part(string name)
            {
                using XmlReader? part = archive.GetEntry(name) is { } entry ? XmlFile.Open(entry.Open, path) : null;
                return part is null ? null : XElement.Load(part);
            }
        }
        catch (Exception error)
            when (error
                    is XmlException
                        or NullReferenceException
                        or IndexOutOfRangeException
                        or FormatException
                        or InvalidOperationException
                        or ArgumentException
            )
        {
            throw InputException.At(path, "a broken file", "an Excel workbook");
        }
    }

    /// <summary>The sentence that says which sheet is read and how to choose another; null where there is only one.</summary>
    public string? Choice(string key) =>
        Others.Count == 0 ? null : $"the sheet '{Sheet}' is read; {key} selects another: {WordList.Of(Others)}";

    private static string NameOf(XElement sheet) => SameText.Normalise((string?)sheet.Attribute("name") ?? "");

    private static XElement Find(XElement[] sheets, XElement[] visible, string wanted, string path)
    {
        if (Array.Find(sheets, sheet => NameOf(sheet).Equals(SameText.Normalise(wanted), StringComparison.OrdinalIgnoreCase)) is { } named)
            return named;
        if (int.TryParse(wanted, out int number) && number >= 1 && number <= visible.Length)
            return visible[number - 1];
        throw InputException.At(path, $"no sheet '{wanted}'", $"one of {WordList.Of([.. visible.Select(NameOf)])}");
    }
}
