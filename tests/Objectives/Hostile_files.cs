using System.Buffers.Binary;
using System.IO.Compression;
using System.Text;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Tests;

/// <summary>Small files that claim to be large, or that grow when they are read: each is refused in a line, before it takes memory.</summary>
public sealed class Hostile_files : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Gzip_that_unpacks_without_end()
    {
        byte[] header = Encoding.ASCII.GetBytes("{'descr': '|u1', 'fortran_order': False, 'shape': (1000, 100000), }\n"), zeros = new byte[1_000_000];
        string path = _folder.Of("t.npy.gz");
        using (GZipStream to = new(File.Create(path), CompressionLevel.Optimal))
        {
            to.Write([0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. header]);
            for (int k = 0; k < 40; k++) to.Write(zeros);
        }
        Refused(path, "found a file that unpacks to more than 250 times its size, expected less; if the file is valid, unpack it first");
    }

    [Fact]
    public void Gzip_that_was_cut_off()
    {
        // stored as they are, so that the cut is within the last number of a line
        string path = _folder.Of("t.csv.gz");
        using (GZipStream to = new(File.Create(path), CompressionLevel.NoCompression)) to.Write("1,2.25\n3,4.75\n5,6.5\n"u8);
        byte[] whole = File.ReadAllBytes(path);
        int cut = whole.AsSpan().IndexOf(".75"u8) + 2;
        foreach (int length in (int[])[cut, whole.Length - 1])
        {
            File.WriteAllBytes(path, whole[..length]);
            Refused(path, "found a broken file, expected readable data");
        }
    }

    [Theory]
    [InlineData("(2000000000, 2000000000)", "found 2,000,000,000 times 2,000,000,000 numbers, expected at most ")]
    [InlineData("(99999999999999999999, 2)", "found 9,223,372,036,854,775,807 times 2 numbers, expected at most ")]
    [InlineData("(1000, 1000)", ", record 1: found the end of the file, expected 1000 records")]
    [InlineData("(0, 5)", "found an array without numbers, expected rows of numbers")]
    public void NumPy_headers(string shape, string expected)
    {
        byte[] header = Encoding.ASCII.GetBytes($"{{'descr': '<f8', 'fortran_order': False, 'shape': {shape}, }}\n");
        byte[] file = [0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. header, 1, 2, 3];
        Refused(_folder.Write("t.npy", file), expected);
        // unpacked, nobody knows its length before the end
        Refused(_folder.Write("u.npy.gz", file), expected);
        file[6] = 2;
        BinaryPrimitives.WriteInt32LittleEndian(file.AsSpan(8), -1);
        Refused(_folder.Write("v.npy", file), "found a header of 4294967295 bytes, expected a NumPy file");
    }

    [Theory]
    [InlineData(new[] { 1_000_000_000, 1_000_000_000 }, "found 1,000,000,000 times 1,000,000,000 numbers, expected at most ")]
    [InlineData(new[] { 1, 2_000_000_000, 2_000_000_000 }, "found 1 times 4,000,000,000,000,000,000 numbers, expected at most ")]
    [InlineData(new[] { 1000, 28, 28 }, ", record 1: found the end of the file, expected 1000 records")]
    [InlineData(new[] { -1, 28 }, "found dimension 1 of size -1, expected a positive size")]
    public void Idx_headers(int[] sizes, string expected)
    {
        byte[] file = [0, 0, 8, (byte)sizes.Length, .. sizes.SelectMany(size => BitConverter.GetBytes(size).Reverse()), 7];
        _folder.Write("labels.idx", [0, 0, 8, 1, 0, 0, 0, 1, 0]);
        Refused(_folder.Write("images.idx", file), expected);
    }

    [Fact]
    public void Parquet_columns_in_columns()
    {
        // version 1; a schema of 100,001 groups, each called a and with one child; no rows
        byte[] group = [0x35, 0, 0x18, 1, (byte)'a', 0x15, 2, 0], metadata = [0x15, 2, 0x19, 0xFC, 0xA1, 0x8D, 0x06, .. Enumerable.Repeat(group, 100_001).SelectMany(each => each), 0x16, 0, 0x19, 0x0C, 0];
        Refused(_folder.Write("t.parquet", [.. "PAR1"u8, .. metadata, .. BitConverter.GetBytes(metadata.Length), .. "PAR1"u8]), "found deeply nested columns, expected columns of numbers");
        // structures of an unknown field, one in the other
        byte[] unknown = [.. Enumerable.Repeat((byte)0x1C, 100_000)];
        Refused(_folder.Write("t.parquet", [.. "PAR1"u8, .. unknown, .. BitConverter.GetBytes(unknown.Length), .. "PAR1"u8]), "found deeply nested columns, expected columns of numbers");
    }

    [Fact]
    public void A_sparse_row_with_one_huge_index() =>
        Refused(_folder.Write("t.svm", "1 1:1\n1 2147483647:1\n"), "found 2 times 2,147,483,647 numbers, expected at most ");

    [Fact]
    public void A_line_with_a_million_columns_is_read_at_once_and_its_columns_are_not_named_beforehand()
    {
        string path = _folder.Write("t.csv", string.Join(',', Enumerable.Repeat("1", 1_000_000)));
        long before = GC.GetAllocatedBytesForCurrentThread();
        Table table = DataFile.Read(path);
        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(80_000_000);
        table.Width.ShouldBe(999_999);
        table.Columns[999_998].ShouldBe("x999999");
    }

    [Fact]
    public void Columns_are_described_as_long_as_memory_allows()
    {
        FileFacts.Of(DataSource.Find(_folder.Write("t.svm", "1 1:1\n0 100000:1\n")), new()).Columns.Count(column => column.Role == "feature").ShouldBe(100_000);
        Should.Throw<InputException>(() => FileFacts.Of(DataSource.Find(_folder.Write("t.svm", $"1 1:1 {Capacity.Numbers / 100}:1\n")), new())).Message.ShouldContain(" columns, expected at most ");
    }

    [Fact]
    public void A_workbook_with_elements_in_elements()
    {
        using (ZipArchive book = ZipFile.Open(_folder.Of("t.xlsx"), ZipArchiveMode.Create))
        using (StreamWriter part = new(book.CreateEntry("xl/workbook.xml").Open())) part.Write(string.Concat(Enumerable.Repeat("<a>", 200_000)));
        Refused(_folder.Of("t.xlsx"), "found deeply nested elements, expected at most 64 levels");
    }

    [Fact]
    public void A_live_line_without_end()
    {
        using MemoryStream endless = new(new byte[17_000_000]);
        using TextLines lines = new("standard input", InputFile.OpenText(endless, "standard input"));
        Should.Throw<InputException>(() =>
        {
            while (!lines.IsOver) lines.Next();
        }).Message.ShouldStartWith("standard input: found a line of more than 16 MB");
    }

    [Fact]
    public void Reading_tells_how_far_it_is_and_can_be_stopped()
    {
        string path = _folder.Write("t.csv.gz", string.Concat(Enumerable.Range(0, 200_000).Select(k => $"{k},{k * 7919 % 1000}\n")));
        List<string> told = [];
        using CancellationTokenSource stop = new();
        Should.Throw<OperationCanceledException>(() => DataFile.Read(path, null, new(line =>
        {
            told.Add(line);
            if (told.Count == 3) stop.Cancel();
        }, stop.Token)));
        told.Count.ShouldBe(3);
        told[0].ShouldStartWith("reading t.csv.gz, ");
        told[0].ShouldEndWith(" %");
    }

    private static void Refused(string path, string expected)
    {
        string message = Should.Throw<InputException>(() => DataFile.Read(path)).Message;
        message.ShouldStartWith(path);
        message.ShouldContain(expected);
        message.ShouldNotContain("\n");
    }
}
