namespace Gossip.Core.Tests;

/// <summary>The rows that <c>./test.sh</c> tries of a long table.</summary>
public sealed class The_sample_of_a_table
{
    [Fact]
    public void Has_every_value_of_every_column_about_equally_often()
    {
        for (int conditions = 2; conditions <= 16; conditions++)
        for (int methods = 2; methods <= 9; methods++)
        {
            (int Condition, int Method)[] rows = [.. Enumerable.Range(0, conditions * methods).Select(k => Math.DivRem(k, methods))];
            (int Condition, int Method)[] some = [.. TableSample.Of(rows)];

            some.Length.ShouldBe(Math.Max((rows.Length + 2) / 3, Math.Max(conditions, methods)));
            some.ShouldBe(some.Distinct().Order());
            ShouldBeEven(some.Select(row => row.Condition), conditions);
            ShouldBeEven(some.Select(row => row.Method), methods);
        }
    }

    [Fact]
    public void Has_a_rare_value_but_not_every_result()
    {
        Dictionary<string, string>[] rows =
        [
            .. Enumerable
                .Range(0, 12)
                .Select(k => new Dictionary<string, string> { ["method"] = k == 10 ? "rare" : "usual", ["loss"] = $"{k}" }),
        ];
        TableSample.Of(rows).Select(row => row["method"]).ShouldBe(["usual", "usual", "usual", "rare"]);
    }

    [Fact]
    public void Is_every_third_entry_of_a_list()
    {
        TableSample.Of([.. "abcdefg"]).ShouldBe(['a', 'd', 'g']);
        TableSample.Of<(int, int)>([]).ShouldBeEmpty();
    }

    private static void ShouldBeEven(IEnumerable<int> column, int values)
    {
        int[] counts = [.. column.CountBy(value => value).Select(pair => pair.Value)];
        counts.Length.ShouldBe(values);
        (counts.Max() - counts.Min()).ShouldBeLessThanOrEqualTo(2);
    }
}
