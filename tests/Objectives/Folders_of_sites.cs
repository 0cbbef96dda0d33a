using Gossip.Core;
using Gossip.Data.Formats;
using Parquet;
using Parquet.Schema;

namespace Gossip.Objectives.Tests;

/// <summary>The layouts in which the files of several sites lie on a disk.</summary>
public sealed class Folders_of_sites : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Numbered_files_are_in_natural_order_without_lock_files()
    {
        foreach (string name in (string[])["site-10.csv", "site-2.csv", "~$site-2.xlsx", "._site-2.csv"])
            _folder.Write(name, "a,y\n1,2\n");
        DataSource.Find(_folder.Path).Sites.ShouldBe(["site-2", "site-10"]);
    }

    [Theory]
    [InlineData("sites")]
    [InlineData("sites/*")]
    [InlineData("sites/*/train.csv")]
    [InlineData(@"sites\*\train.csv")]
    public void Each_site_may_have_a_folder(string data)
    {
        Write("sites/north/train.csv", "a,y\n1,2\n");
        Write("sites/south/train.csv", "a,y\n3,4\n");
        Write("sites/README", "Two sites");
        ProblemOptions options = new()
        {
            Folder = _folder.Path,
            Data = data,
            Loss = "least-squares",
            NodeNames = ["south", "north"],
        };
        options.ReadTables().Nodes.Select(table => table.Targets[0]).ShouldBe([4, 2]);
    }

    [Fact]
    public void A_test_file_in_a_sites_folder_is_never_learnt_from()
    {
        Write("north/train.csv", "a,y\n1,2\n");
        Write("north/test.csv", "a,y\n3,4\n");
        Should
            .Throw<InputException>(() => DataSource.Find(_folder.Path))
            .Message.ShouldEndWith("a path that ends in */train.csv selects it");
    }

    [Theory]
    [InlineData(null, new double[] { 1, 2 })]
    [InlineData("site", new double[] { 1, 2 })]
    [InlineData("id", new double[] { 1, 3 })]
    public async Task Partitioned_Parquet_gives_a_node_for_each_partition_or_client(string? client, double[] first)
    {
        await WriteParquet("site=a/x.parquet", 9_000_000_000_000_000_001, 1);
        await WriteParquet("site=a/y.parquet", 9_000_000_000_000_000_002, 2);
        await WriteParquet("site=b/x.parquet", 9_000_000_000_000_000_001, 3);
        _folder.Write("_SUCCESS", "");
        ProblemOptions options = new()
        {
            Data = _folder.Path,
            Loss = "least-squares",
            ClientColumn = client,
        };
        IReadOnlyList<Table> nodes = options.ReadTables().Nodes;
        nodes.Count.ShouldBe(2);
        nodes[0].Targets.ShouldBe(first);
    }

    [Fact]
    public void A_tilde_is_the_home_folder_and_a_drive_is_named()
    {
        string home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);
        ProblemOptions options = new()
        {
            Folder = _folder.Path,
            Data = "~/no-such-table.csv",
            Loss = "least-squares",
        };
        Should.Throw<InputException>(() => options.ReadTables()).Message.ShouldStartWith($"{home}/no-such-table.csv: ");
        Should.Throw<InputException>(() => (options with { Data = @"Q:\data\t.csv" }).ReadTables()).Message.ShouldContain("the drive Q:");
    }

    private void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_folder.Of(name))!);
        _folder.Write(name, text);
    }

    private async Task WriteParquet(string name, long id, double target)
    {
        Write(name, "");
        DataField[] fields = [new DataField<long>("id"), new DataField<double>("y")];
        await using FileStream file = File.Create(_folder.Of(name));
        await using ParquetWriter writer = await ParquetWriter.CreateAsync(new(fields), file);
        using ParquetRowGroupWriter group = writer.CreateRowGroup();
        await group.WriteAsync<long>(fields[0], new[] { id });
        await group.WriteAsync<double>(fields[1], new[] { target });
    }
}
