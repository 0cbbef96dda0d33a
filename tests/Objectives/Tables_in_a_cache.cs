using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Tests;

/// <summary>A cache lends its cells, and they are copied only for a step that changes them.</summary>
public sealed class Tables_in_a_cache : IDisposable
{
    private readonly Folder _folder = new();
    private readonly ReadOptions _cached = new() { Cache = new() };

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Are_shared_by_views_and_copied_for_changes()
    {
        string[] files = [_folder.Write("t.csv", "a,y\n1,2\n3,4\n")];
        double[] viewed = FileGroup.Read(files, new(), _cached, [])[0].Values;

        Array.Clear(FileGroup.Read(files, new(), _cached, [])[0].Owned().Values);

        FileGroup.Read(files, new(), _cached, [])[0].Values.ShouldBeSameAs(viewed);
        viewed.ShouldBe([1, 2, 3, 4]);
    }

    [Fact]
    public void Are_not_read_again_for_a_target_that_their_header_has()
    {
        string[] files = [_folder.Write("t.csv", "first,second\na,y\n1,2\n3,4\n")];
        RawData plain = FileGroup.Read(files, new(), _cached, [])[0];
        string other = plain.Names![1] == "y" ? "second" : "y";

        FileGroup.Read(files, new() { Target = plain.Names[1] }, _cached, [])[0].Values.ShouldBeSameAs(plain.Values);
        FileGroup.Read(files, new() { Target = other }, _cached, [])[0].Names![1].ShouldBe(other);
    }

    [Theory]
    [InlineData("a.csv", "a,y\nlow,1\nNone,2\nhigh,3\n", null, false)]
    [InlineData("a.csv", "a,y\nTrue,1\nfalse,2\n", "a,y\n0,1\n1,2\n", false)]
    [InlineData("a.jsonl", "{\"a\":7,\"y\":1}\n{\"a\":5,\"y\":2}\n", null, true)]
    [InlineData("a.jsonl", "{\"a\":1,\"y\":\"5\"}\n{\"a\":2,\"y\":\"7\"}\n{\"a\":3,\"y\":\"5\"}\n", null, false)]
    public void Give_the_same_cells_at_each_reading(string name, string text, string? other, bool hasCodes)
    {
        string[] files = [_folder.Write(name, text), .. other is null ? [] : (string[])[_folder.Write("b.csv", other)]];
        ColumnOptions options = new() { CodeNames = hasCodes ? ["a"] : [], HasAmounts = true };
        RawData fresh = FileGroup.Read(files, options, null, [])[0];

        for (int reading = 0; reading < 3; reading++)
        {
            RawData viewed = FileGroup.Read(files, options, _cached, [])[0];
            viewed.IsLent.ShouldBeFalse();
            viewed.Values.ShouldBe(fresh.Values);
            viewed.Words.Values.SelectMany(words => words).ShouldBe(fresh.Words.Values.SelectMany(words => words));
        }
    }
}
