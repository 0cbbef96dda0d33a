using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives.Problems;

namespace Gossip.Objectives.Tests;

/// <summary>Four rows with numbers, texts, categories, dates, and true and false, as pandas 3, xz, bzip2 and zstd wrote them (tests/data/tables).</summary>
public sealed class Tables_of_every_kind : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("feather")]
    [InlineData("arrow")]
    [InlineData("parquet")]
    [InlineData("xlsx")]
    [InlineData("jsonl")]
    [InlineData("json")]
    [InlineData("arff")]
    [InlineData("csv.bz2")]
    [InlineData("csv.xz")]
    [InlineData("csv.zst")]
    [InlineData("csv.zip")]
    public void Are_the_same_table(string ending)
    {
        PreparedTables read = Read(TestData.Of($"tables/kinds.{ending}"));
        read.Features.Columns.ShouldBe(["age", "colour=blue", "colour=red", "colour=?", "name=a", "name=b", "ok", "when", "small", "f"]);
        read.Features.Classes.ShouldBe(["no", "yes"]);
        read.Features.Fills["age"].ShouldBe(130.0 / 3);
        // the split shuffles the rows
        read.Nodes[0].Features.Chunk(10).OrderBy(row => row[7]).SelectMany(row => row).ShouldBe(
        [
            55, 0, 1, 0, 1, 0, 1, 19753, 1, 0.5,
            34, 1, 0, 0, 0, 1, 0, 19754.5, 2, 1.5,
            130.0 / 3, 0, 1, 0, 0, 1, 1, 19755, 3, 2.5,
            41, 0, 0, 1, 1, 0, 1, 19756, 4, 3.5,
        ]);
    }

    [Theory]
    [InlineData("xz")]
    [InlineData("bz2")]
    [InlineData("zst")]
    public void A_compressed_file_that_was_cut_off_is_refused_and_two_in_one_are_both_read(string ending)
    {
        byte[] whole = File.ReadAllBytes(TestData.Of($"tables/kinds.csv.{ending}"));
        string cut = _folder.Write($"cut.csv.{ending}", whole[..^20]), two = _folder.Write($"two.csv.{ending}", [.. whole, .. whole]);
        Should.Throw<InputException>(() => Read(cut)).Message.ShouldBe($"{cut}: found a broken file, expected readable data");
        // the second header is skipped
        Read(two).Nodes[0].Lines!.Order().ShouldBe([2, 3, 4, 5, 7, 8, 9, 10]);
    }

    [Fact]
    public void A_zst_file_whose_further_frame_is_damaged_is_refused()
    {
        byte[] whole = File.ReadAllBytes(TestData.Of("tables/kinds.csv.zst"));
        byte[][] ends = [whole[..3], [0, .. whole[1..]], [.. new byte[4096], .. whole]];
        foreach (byte[] end in ends)
        {
            string path = _folder.Write("damaged.csv.zst", [.. whole, .. end]);
            Should.Throw<InputException>(() => Read(path)).Message.ShouldBe($"{path}: found a broken file, expected readable data");
        }
    }

    [Fact]
    public void A_zst_file_with_a_long_window_is_read()
    {
        // RFC 8878: the magic number, a window of 2^28 bytes, and one last block that is not compressed
        byte[] text = "a,y\n1,0\n2,1\n"u8.ToArray();
        byte[] frame = [0x28, 0xB5, 0x2F, 0xFD, 0, (28 - 10) << 3, (byte)(text.Length << 3 | 1), 0, 0, .. text];
        Read(_folder.Write("long.csv.zst", frame)).Nodes[0].Rows.ShouldBe(2);
    }

    [Fact]
    public void What_says_nothing_about_text_is_refused_for_other_files()
    {
        string path = TestData.Of("tables/kinds.feather");
        Should.Throw<InputException>(() => TableSet.Read(path, new() { Decimal = DecimalMark.Comma })).Message.ShouldBe("problem.decimal does not apply: kinds.feather is not a text file");
        Should.Throw<InputException>(() => TableSet.Read(path, new() { Header = false }))
            .Message.ShouldBe("problem.header does not apply: kinds.feather is not a text file or a sheet");
    }

    private static PreparedTables Read(string path) =>
        new ProblemOptions { Data = path, Loss = "logistic", Nodes = 1, Table = new() { Missing = MissingValues.Mean, Dates = DateColumns.Days } }.ReadTables();
}
