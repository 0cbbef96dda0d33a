using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Data.Formats;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Tests;

/// <summary>Files that are long enough to be parsed in blocks, on several threads, and to be stored in several blocks.</summary>
public sealed class Large_tables : IDisposable
{
    private const int Rows = 24_000,
        Width = 8;

    private static readonly string[][] s_cells = MakeCells();
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Plain_numbers_are_rounded_as_the_runtime_rounds_them()
    {
        Random random = new(1);
        string[] hard = ["-0", "9007199254740993", "9007199254740992.5", "1e23", "4.9e-324", "0.00000000000000000000001", "0e9999"];
        foreach (string text in hard.Concat(Enumerable.Range(0, 200_000).Select(_ => AnyNumber(random))))
        {
            int end = PlainNumber.Read(text, 0, '.', out double value);
            if (end != text.Length || BitConverter.DoubleToInt64Bits(value) != BitConverter.DoubleToInt64Bits(Parse(text)))
                Assert.Fail($"{text} is read as {value:R}, up to letter {end}");
        }
    }

    [Theory]
    [InlineData('.')]
    [InlineData(',')]
    public void Short_fields_are_read_as_the_runtime_reads_them_or_not_at_all(char mark)
    {
        Random random = new(3);
        ShortFields reader = new(new(new(';', HasComma: mark == ','), new bool[Width], ""));
        Regex plain = new($"^-?(0|[1-9][0-9]*)([{mark}][0-9]+)?$");
        double[] row = new double[Width];
        int numbers = 0;
        for (int line = 0; line < 40_000; line++)
        {
            string[] fields = [.. row.Select(_ => AnyField(random, mark))];
            string text = $"{random.GetString("0123456789.,-;", 16)}{string.Join(';', fields)}";
            if (!reader.TryRead([.. text, .. random.GetString("0123456789.,-;", 64)], 16, text.Length, row))
                continue;
            foreach ((string field, double read) in fields.Zip(row))
            {
                double expected = field.Length <= 16 && plain.IsMatch(field) ? Parse(field.Replace(',', '.')) : double.NaN;
                if (!read.Equals(expected) || (read == 0 && double.IsNegative(read) != double.IsNegative(expected)))
                    Assert.Fail($"{field} is read as {read:R}");
                numbers += double.IsNaN(read) ? 0 : 1;
            }
        }
        numbers.ShouldBeGreaterThan(80_000);
    }

    [Theory]
    [InlineData("clean")]
    [InlineData("quotes")]
    [InlineData("crlf")]
    [InlineData("cr")]
    [InlineData("bom")]
    [InlineData("utf-16")]
    [InlineData("semicolons")]
    [InlineData("decimal commas")]
    [InlineData("quoted decimal commas")]
    [InlineData("blanks")]
    [InlineData("gzip")]
    [InlineData("lines between")]
    [InlineData("totals and remarks")]
    [InlineData("notes with line breaks")]
    public void A_variant_gives_the_numbers_of_the_clean_file(string variant)
    {
        Table table = TableSet.Read(Write(variant), new() { Target = "c0", Columns = "c*" }).Tables[0];

        table.Targets.SequenceEqual(s_cells.Skip(1).Select(row => Parse(row[0]))).ShouldBeTrue();
        table.Features.SequenceEqual(s_cells.Skip(1).SelectMany(row => row.Skip(1).Select(Parse))).ShouldBeTrue();
        if (variant is "clean" or "crlf" or "cr")
            table.Lines!.SequenceEqual(Enumerable.Range(2, Rows)).ShouldBeTrue();
    }

    [Theory]
    [InlineData("oops", "line 20001: found 'oops' in column c3")]
    [InlineData("", "line 20001: found nothing in column c3")]
    [InlineData("1e999", "line 20001: found '1e999' in column c3")]
    [InlineData("1,2", "line 20001: found 9 fields")]
    [InlineData("\"1", "line 20001: found a quote without an end")]
    public void A_late_mistake_is_told_with_its_line(string cell, string message) =>
        Should.Throw<InputException>(() => DataFile.Read(WithLateCell(cell), "c0")).Message.ShouldContain(message);

    [Fact]
    public void A_late_gap_costs_its_row_alone()
    {
        ProblemOptions options = new()
        {
            Data = WithLateCell("NA"),
            Loss = "least-squares",
            Nodes = 3,
            Bias = true,
            Table = new() { Target = "c0", Missing = MissingValues.Drop },
        };
        IReadOnlyList<Table> nodes = options.ReadTables().Nodes;

        nodes.Sum(node => node.Rows).ShouldBe(Rows - 1);
        foreach (Table node in nodes)
        {
            node.Lines!.ShouldNotContain(20_001);
            node.Features.SequenceEqual(node.Lines!.SelectMany(line => s_cells[line - 1].Skip(1).Select(Parse).Append(1))).ShouldBeTrue();
        }
    }

    [Fact]
    public void Millions_of_cells_keep_their_places()
    {
        const int Columns = 100;
        IEnumerable<string> lines = Enumerable.Range(0, Rows).Select(row => string.Join(',', Enumerable.Range(row + 1, Columns)));
        RawData data = DataFile.ReadRaw(_folder.Write("wide.csv", string.Join('\n', lines)), new() { Header = false });

        data.Values.SequenceEqual(Enumerable.Range(0, Rows * Columns).Select(at => at / Columns + at % Columns + 1.0)).ShouldBeTrue();
    }

    private static double Parse(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static string AnyNumber(Random random)
    {
        string digits = random.GetString("0123456789", random.Next(1, 23));
        int point = random.Next(1, digits.Length + 1);
        string number = point == digits.Length ? digits : digits.Insert(point, ".");
        return (random.Next(2) == 0 ? "-" : "") + number + (random.Next(4) == 0 ? $"e{random.Next(-30, 30)}" : "");
    }

    /// <summary>A number of up to 18 letters, in which some letters may have been replaced.</summary>
    private static string AnyField(Random random, char mark)
    {
        char[] letters = [.. random.GetString("00123456789", random.Next(0, 19))];
        for (int change = random.Next(4); change > 0 && letters.Length > 0; change--)
            letters[random.Next(letters.Length)] = random.Next(4) > 0 ? mark : random.GetString("-+e ./:,\u0130\u012E", 1)[0];
        if (letters.Length > 0 && random.Next(3) == 0)
            letters[0] = '-';
        return new(letters);
    }

    private static string[][] MakeCells()
    {
        Random random = new(2);
        string[] header = [.. Enumerable.Range(0, Width).Select(k => $"c{k}")];
        return [header, .. Enumerable.Range(0, Rows).Select(_ => header.Select(_ => AnyNumber(random)).ToArray())];
    }

    private static string Line(string variant, string[] cells, int row)
    {
        string clean = string.Join(',', cells);
        return variant switch
        {
            "quotes" => CsvLines.Join(cells, ','),
            "semicolons" => string.Join("; ", cells),
            "decimal commas" => string.Join(';', cells).Replace('.', ','),
            "quoted decimal commas" => CsvLines.Join(cells.Select(cell => cell.Replace('.', ',')), ','),
            "blanks" => $" {string.Join(row % 2 == 0 ? " " : "  ", cells)} ",
            "lines between" when row % 997 == 500 => $"\n# {clean}\n,,,,,,,\n{string.Join(',', s_cells[0])}\n{clean}",
            "totals and remarks" when row == Rows => $"{clean}\nTotal,1,2,3,4,5,6,7\nSource: our own survey",
            // The lines in the quotes look like rows, and many cross the border of a block.
            "notes with line breaks" => row == 0 ? $"{clean},note"
            : row % 20 < 2 ? $"{clean},\"see{string.Concat(Enumerable.Repeat($"\n{clean},1", 12))}\""
            : $"{clean},fine",
            _ => clean,
        };
    }

    private string Write(string variant)
    {
        string path = _folder.Of(variant == "gzip" ? "t.csv.gz" : "t.csv");
        using FileStream file = File.Create(path);
        Encoding encoding = variant == "utf-16" ? Encoding.Unicode : new UTF8Encoding(variant == "bom");
        using StreamWriter text = new(variant == "gzip" ? new GZipStream(file, CompressionLevel.Fastest) : file, encoding);
        text.NewLine = variant switch
        {
            "crlf" => "\r\n",
            "cr" => "\r",
            _ => "\n",
        };
        foreach ((int row, string[] cells) in s_cells.Index())
            text.WriteLine(Line(variant, cells, row));
        return path;
    }

    private string WithLateCell(string cell) =>
        _folder.Write(
            "late.csv",
            string.Join(
                '\n',
                s_cells.Select((cells, row) => string.Join(',', row == 20_000 ? [.. cells[..3], cell, .. cells[4..]] : cells))
            )
        );
}
