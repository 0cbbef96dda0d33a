using System.Globalization;
using System.IO.Compression;
using System.Xml.Linq;

namespace Gossip.Tests;

/// <summary>Writes small Excel workbooks.</summary>
internal static class Sheets
{
    private static readonly XNamespace s_links = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    /// <summary>A workbook. Rows are lines with bars between cells, and an apostrophe in front stores a number as text.</summary>
    public static byte[] Workbook(params (string Name, bool IsHidden, string Rows)[] sheets)
    {
        using MemoryStream bytes = new();
        using (ZipArchive archive = new(bytes, ZipArchiveMode.Create))
        {
            Add(archive, "xl/workbook.xml", new("workbook", sheets.Select((sheet, k) => Entry(sheet.Name, sheet.IsHidden, k))));
            Add(archive, "xl/_rels/workbook.xml.rels", new("Relationships", sheets.Select((_, k) => Link(k))));
            foreach ((int k, (_, _, string rows)) in sheets.Index())
                Add(
                    archive,
                    $"xl/{k}.xml",
                    new("worksheet", rows.Split('\n').Select(row => new XElement("row", row.Split('|').Select(Cell))))
                );
        }
        return bytes.ToArray();
    }

    private static XElement Entry(string name, bool isHidden, int number) =>
        new(
            "sheet",
            new XAttribute("name", name),
            new XAttribute("state", isHidden ? "hidden" : "visible"),
            new XAttribute(s_links + "id", number)
        );

    private static XElement Link(int number) =>
        new("Relationship", new XAttribute("Id", number), new XAttribute("Target", $"{number}.xml"));

    private static XElement Cell(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _)
            ? new("c", new XElement("v", text))
            : new("c", new XAttribute("t", "inlineStr"), new XElement("is", new XElement("t", text.TrimStart('\''))));

    private static void Add(ZipArchive archive, string name, XElement root)
    {
        using Stream part = archive.CreateEntry(name).Open();
        root.Save(part);
    }
}
