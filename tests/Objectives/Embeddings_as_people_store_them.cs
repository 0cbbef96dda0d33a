using System.IO.Compression;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Tests;

/// <summary>The files are those that the real libraries write in tests/data/embeddings/write.py.</summary>
public sealed class Embeddings_as_people_store_them : IDisposable
{
    private static readonly double[] s_numbers = [.. Enumerable.Range(0, 17).Select(k => (k - 7) / 4.0), Math.Pow(2, -20)];

    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("half.npz", null)]
    [InlineData("named.npz", "species")]
    [InlineData("half.safetensors", null)]
    [InlineData("bfloat.safetensors", "labels")]
    [InlineData("half.parquet", null)]
    [InlineData("fixed.parquet", null)]
    [InlineData("large.arrow", null)]
    [InlineData("tensor.arrow", null)]
    [InlineData("categories.arrow", null)]
    public void Every_layout_gives_the_same_numbers(string name, string? target)
    {
        foreach (string path in (string[])[Of(name), Copy(name, $"{name}.gz")])
        {
            Table table = DataFile.Read(path, target);
            table.Features.ShouldBe(s_numbers);
            table.Targets.ShouldBe([0, 1, 2, 0, 1, 2]);
        }
    }

    [Theory]
    [InlineData("mixed.parquet")]
    [InlineData("mixed.arrow")]
    public void A_list_is_selected_by_its_name_or_by_its_columns(string name)
    {
        Read(name, new() { Target = "kind", Columns = "e" }).Columns.ShouldBe(["e1", "e2"]);
        Read(name, new() { Target = "kind", Columns = "e2" }).Features.ShouldBe([2, 4, 6]);
        Read(name, new() { Target = "e", Columns = "kind" }).Targets.ShouldBe([1, 2, 3, 4, 5, 6]);
        Read(name, new() { Target = "kind", Drop = new("tokens", "g*", "words", "a", "e1") }).Columns.ShouldBe(["a1", "e2"]);
        RawData gaps = DataFile.ReadRaw(Of(name), new() { Needed = ["gaps1"] });
        gaps.CellsOf(gaps.Find("gaps1")).ShouldBe([double.NaN, 1, 3]);
        gaps.CellsOf(gaps.Find("gaps2")).ShouldBe([double.NaN, double.NaN, 4]);
    }

    [Theory]
    [InlineData("mixed.parquet")]
    [InlineData("mixed.arrow")]
    public void Unused_lists_leave_the_numbers_of_columns_as_they_are(string name)
    {
        foreach (ColumnOptions options in (ColumnOptions[])[new() { Target = "6", Columns = "5" }, new() { Drop = new("1-4", "7") }])
        {
            Read(name, options).Features.ShouldBe([7, 8, 9]);
            Read(name, options).Targets.ShouldBe([0, 1, 0]);
        }
    }

    [Theory]
    [InlineData("kind", "tokens", "found lists of the lengths 2 and 1 (record 3) in column tokens, expected equally long lists")]
    [InlineData("kind", "gaps", "record 1: found nothing in column gaps1")]
    [InlineData("kind", "words", "in column words, expected numbers")]
    [InlineData("kind", "a", "found lists that would make a second column a1 in column a")]
    [InlineData("6", "e", "need a column's name instead of the number 6")]
    [InlineData(null, "e", "found no target beside e, expected a column label or y")]
    public void Unclear_lists_are_refused(string? target, string column, string message)
    {
        foreach (string name in (string[])["mixed.parquet", "mixed.arrow"])
            Should.Throw<InputException>(() => Read(name, new() { Target = target, Columns = column })).Message.ShouldContain(message);
    }

    [Theory]
    [InlineData("named.npz", "found arrays vectors, species, expected X and y, or embeddings and labels; problem.target")]
    [InlineData("texts.npz", "labels.npy: found texts or objects, expected numbers; np.unique(labels")]
    [InlineData("alone.safetensors", "found no target beside embeddings, expected an array labels or y")]
    [InlineData("eight.safetensors", "embeddings: found numbers of type F8_E4M3, expected F64, F32, F16, BF16")]
    public void Unclear_arrays_are_refused(string name, string message) =>
        Should.Throw<InputException>(() => DataFile.Read(Of(name))).Message.ShouldContain(message);

    [Theory]
    [InlineData("bfloat.safetensors")]
    [InlineData("half.parquet")]
    public void A_damaged_file_is_read_or_refused_in_one_line(string name)
    {
        byte[] whole = File.ReadAllBytes(Of(name));
        for (int at = 0; at < whole.Length; at += 1 + whole.Length / 300)
        {
            Should.Throw<InputException>(() => DataFile.Read(_folder.Write(name, whole[..at])));
            byte[] changed = [.. whole];
            changed[at] ^= (byte)(1 << (at % 8));
            Record.Exception(() => DataFile.Read(_folder.Write(name, changed)))?.ShouldBeOfType<InputException>($"byte {at}");
        }
    }

    [Fact]
    public void Of_two_arrays_with_usual_names_a_note_says_which_is_read()
    {
        string path = Copy("half.npz", "both.npz");
        using (ZipArchive archive = ZipFile.Open(path, ZipArchiveMode.Update))
        using (Stream embeddings = archive.GetEntry("embeddings.npy")!.Open())
        using (Stream data = archive.CreateEntry("data.npy").Open())
            embeddings.CopyTo(data);

        TableSet.Read(path, new()).Notes.ShouldHaveSingleItem().ShouldEndWith("'data' gives the features, and 'embeddings' is not read");
    }

    [Fact]
    public void Safetensors_in_a_folder_are_data_only_where_no_other_data_are()
    {
        string[] sites = [Copy("half.safetensors", "a.safetensors"), Copy("bfloat.safetensors", "b.safetensors")];
        DataSource.Find(_folder.Path).Files.ShouldBe(sites);
        string table = _folder.Write("rows.csv", "a,y\n1,2\n");
        DataSource.Find(_folder.Path).Files.ShouldBe([table]);
    }

    [Fact]
    public void Parts_of_a_table_keep_their_lists()
    {
        Directory.CreateDirectory(_folder.Of("site=1"));
        Copy("half.parquet", "site=1/part-0.parquet");
        Copy("fixed.parquet", "site=1/part-1.parquet");
        Table table = TableSet.Read(_folder.Path, new() { ClientColumn = "site", Columns = "e" }).Tables[0];
        table.Features.ShouldBe([.. s_numbers, .. s_numbers]);
    }

    [Fact]
    public void The_forecast_of_memory_counts_the_numbers_in_lists() => TableSize.Of(Of("half.parquet")).Bytes.ShouldBe(6 * 4 * 8);

    private static string Of(string name) => TestData.Of($"embeddings/{name}");

    private static Table Read(string name, ColumnOptions options) => TableSet.Read(Of(name), options).Tables[0];

    private string Copy(string name, string to) => _folder.Write(to, File.ReadAllBytes(Of(name)));
}
