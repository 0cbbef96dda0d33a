using System.Globalization;
using System.Text;
using System.Text.Unicode;
using System.Xml;
using System.Xml.Linq;
using Gossip.Core;
using Gossip.Core.Texts;

namespace Gossip.Topology.Files;

/// <summary>What stands in a graph file.</summary>
/// <param name="name">The file's name, for messages.</param>
/// <param name="bytes">Its content.</param>
public sealed class GraphText(string name, byte[] bytes)
{
    private const int Beginning = 4096;

    private IReadOnlyList<(int Line, string Text)>? _lines;

    /// <summary>A text that is there already.</summary>
    public GraphText(string name, string text) : this(name, Encoding.UTF8.GetBytes(text))
    {
    }

    /// <summary>The file's name.</summary>
    public string Name => name;

    /// <summary>The content as it is.</summary>
    public byte[] Bytes => bytes;

    /// <summary>The first characters that are no blanks.</summary>
    public string Start =>
        field ??= new StreamReader(new MemoryStream(bytes, 0, Math.Min(bytes.Length, Beginning))).ReadToEnd().TrimStart();

    /// <summary>All of it as text.</summary>
    public string Whole => Open().ReadToEnd();

    /// <summary>The lines with their numbers, from 1.</summary>
    public IEnumerable<(int Line, string Text)> Lines() => _lines ?? ReadLines();

    /// <summary>What was skipped before a format reads the text, a sentence each.</summary>
    internal IReadOnlyList<string> Notes { get; private init; } = [];

    /// <summary>Whether <see cref="LinkTable"/> has made the lines.</summary>
    internal bool HasPlainLines => _lines is not null;

    /// <summary>Which sheet of a workbook this is, and which others there are; null where there is no choice.</summary>
    internal string? SheetChoice { get; set; }

    /// <summary>How the user wants the file to be read. That decides which line is a header, and so the format.</summary>
    internal GraphReading Reading { get; set; } = GraphReading.Usual;

    /// <summary>The same file with other lines, which keep their numbers.</summary>
    internal GraphText WithLines(IReadOnlyList<(int Line, string Text)> lines, IEnumerable<string> notes) => new(name, bytes) { _lines = lines, Reading = Reading, Notes = [.. Notes, .. notes] };

    /// <summary>Whether the file is XML with a declaration, a workbook or an array, whose own reader decodes it.</summary>
    internal bool StatesItsEncoding =>
        Start.StartsWith("<?xml", StringComparison.Ordinal) || LinkTable.IsWorkbook(this) || NumpyHeader.IsAt(bytes);

    /// <summary>The same file in UTF-8, from the encoding of a name; null requires UTF-8, or a byte order mark.</summary>
    internal GraphText Decoded(string? encoding)
    {
        // A large file that is UTF-8 already needs no copy.
        if (StatesItsEncoding || (encoding is null && Utf8.IsValid(bytes) && !bytes.Contains((byte)0))) return this;
        using StrictReader text = new(new MemoryStream(bytes), name, "a graph", encoding, "'encoding'");
        return new(name, text.ReadToEnd());
    }

    /// <summary>The lines as they stand in the file, with its comments.</summary>
    internal IEnumerable<(int Line, string Text)> ReadLines()
    {
        using StreamReader text = Open();
        for (int line = 1; text.ReadLine() is { } next; line++) yield return (line, next);
    }

    /// <summary>Whether it is XML with a root of that name.</summary>
    public bool IsXml(string root) => Start.StartsWith('<') && Start.Contains($"<{root}", StringComparison.Ordinal);

    /// <summary>The root of an XML file.</summary>
    public XElement Xml()
    {
        try
        {
            using XmlReader reader = XmlFile.Open(() => new MemoryStream(bytes), Name);
            return XElement.Load(reader);
        }
        catch (XmlException error)
        {
            throw Wrong(error.LineNumber, $"no valid XML ({error.Message.Split(" Line ")[0].ReplaceLineEndings(" ").TrimEnd('.')})", "a complete XML file");
        }
    }

    /// <summary>A number of the file; NaN where it is none.</summary>
    public static double Number(ReadOnlySpan<char> text) => double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double value) ? value : double.NaN;

    /// <summary>The index from 0 of a node that the file numbers from 1 to <paramref name="count"/>.</summary>
    internal int NodeIndex(int line, string cell, int count) =>
        Whole32(line, cell, "a node's number") is var number && number >= 1 && number <= count ? number - 1 : throw Wrong(line, $"node {cell}", $"1 to {count}");

    /// <summary>A whole number from 0 on.</summary>
    public int Whole32(int line, string text, string expected) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int value) ? value : throw Wrong(line, $"'{text}'", expected);

    /// <summary>A mistake in a line.</summary>
    public InputException Wrong(int line, string found, string expected) => InputException.At(string.Create(CultureInfo.InvariantCulture, $"{name}, line {line}"), found, expected);

    internal StreamReader Open() => new(new MemoryStream(bytes));
}
