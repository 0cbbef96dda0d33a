using Gossip.Core;
using Gossip.Data.Formats;

namespace Gossip.Objectives.Tests;

/// <summary>Every site exports its table in its own way.</summary>
public sealed class Files_of_several_sites : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Have_their_columns_matched_by_name()
    {
        _folder.Write("north.csv", "a,kind,b,price\n1,p,2,3\n");
        _folder.Write("south.csv", "price,b,a,kind\n6,5,4,q\n");
        IReadOnlyList<Table> tables = DataSource.Find(_folder.Path).Read();
        tables[1].Columns.ShouldBe(["a", "kind=p", "kind=q", "b"]);
        tables[1].Features.ShouldBe([4, 0, 1, 5]);
        tables[1].Targets.ShouldBe([6]);
    }

    [Fact]
    public void Follow_an_order_that_other_sites_gave()
    {
        string path = _folder.Write("south.csv", "price,b,a\n6,5,4\n");
        Table table = TableSet.Read(path, new() { Order = ["a", "b"] }).Tables[0];
        table.Columns.ShouldBe(["a", "b"]);
        table.Features.ShouldBe([4, 5]);
        table.Targets.ShouldBe([6]);
    }

    [Theory]
    [InlineData("a,y\n1,2\n", "found no column 'b', expected the columns of north.csv")]
    [InlineData("a,b,c,y\n1,2,3,4\n", "found a column 'c', expected only the columns of north.csv")]
    public void Name_the_column_in_which_they_differ(string south, string message)
    {
        _folder.Write("north.csv", "a,b,y\n1,2,3\n");
        _folder.Write("south.csv", south);
        Should.Throw<InputException>(() => DataSource.Find(_folder.Path).Read()).Message.ShouldContain(message);
    }
}
