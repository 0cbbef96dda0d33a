using Gossip.Data.Formats;

namespace Gossip.Objectives.Tests;

/// <summary>The forms in which json.dumps, pandas and LEAF store a table.</summary>
public sealed class Json_as_Python_writes_it : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("""{"a":{"0":1.5,"1":2},"y":{"0":3,"1":4}}""")]
    [InlineData("""{"0":{"a":1.5,"y":3},"1":{"a":2,"y":4}}""")]
    [InlineData("""{"columns":["a","y"],"index":[0,1],"data":[[1.5,3],[2,4]]}""")]
    [InlineData("""{"schema":{},"data":[{"index":0,"a":1.5,"y":3},{"index":1,"a":2,"y":4}]}""")]
    [InlineData("""[[1.5,3],[2,4]]""")]
    [InlineData("{\n  \"a\": [1.5, 2],\n  \"y\": [3, 4]\n}")]
    [InlineData("\n[\n {\"a\": \"1.5\", \"y\": 3},\n {\"y\": 4, \"a\": 2}\n]")]
    public void Every_orientation_gives_the_same_table(string json)
    {
        Table table = DataFile.Read(_folder.Write("t.json", json));
        table.Features.ShouldBe([1.5, 2]);
        table.Targets.ShouldBe([3, 4]);
    }

    [Fact]
    public void Missing_keys_NaN_and_null_are_gaps()
    {
        const string Lines = """
            {"a": 1, "price": 1}
            {"a": NaN, "b": 2, "price": 2}
            {"a": 3, "b": null, "price": 3}
            {"a": 4, "b": 5, "price": 6, "note": "is NaN"}
            """;
        ColumnOptions columns = new() { Missing = MissingValues.Drop, Drop = "note" };
        Table table = new ProblemOptions
        {
            Data = _folder.Write("t.jsonl", Lines),
            Loss = "least-squares",
            Nodes = 1,
            Table = columns,
        }
            .ReadTables()
            .Nodes[0];
        table.Columns.ShouldBe(["a", "b"]);
        table.Features.ShouldBe([4, 5]);
        table.Targets.ShouldBe([6]);
    }

    [Fact]
    public void Long_ids_stay_apart()
    {
        string path = _folder.Write(
            "t.jsonl",
            "{\"id\":9000000000000000001,\"a\":1,\"y\":2}\n{\"id\":9000000000000000002,\"a\":1,\"y\":2}\n"
        );
        TableSet.Read(path, new() { ClientColumn = "id" }).Tables.Count.ShouldBe(2);
    }

    [Fact]
    public void The_users_of_LEAF_are_clients_also_across_its_parts()
    {
        _folder.Write("all_0.json", """{"users":["u10"],"user_data":{"u10":{"y":[1,0],"x":[[1,2],[3,4]]}}}""");
        _folder.Write("all_1.json", """{"users":["u2"],"user_data":{"u2":{"x":[[5,6]],"y":[7]}}}""");
        IReadOnlyList<Table> nodes = new ProblemOptions
        {
            Data = _folder.Path,
            Loss = "least-squares",
            ClientColumn = "user",
        }
            .ReadTables()
            .Nodes;
        nodes.Select(table => table.Owner).ShouldBe(["u2", "u10"]);
        nodes[1].Features.ShouldBe([1, 2, 3, 4]);
        nodes[1].Targets.ShouldBe([1, 0]);
    }
}
