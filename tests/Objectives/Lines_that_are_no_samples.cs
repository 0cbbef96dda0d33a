using Gossip.Core;
using Gossip.Data.Formats;

namespace Gossip.Objectives.Tests;

/// <summary>Titles, units, totals and remarks are skipped with a note, and samples never are.</summary>
public sealed class Lines_that_are_no_samples : IDisposable
{
    private const string Rows = "1,10,3\n2,20,5\n4,25,7\n7,30,8\n9,45,2\n";
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("Trial 2025\n\na,b,y\n" + Rows, "line 1 is skipped as a title: 'Trial 2025'")]
    [InlineData("Trial,,\nYear,2025,\n,,\na,b,y\n" + Rows, "line 2 is skipped as a title")]
    [InlineData("Exported on 5 May, by the lab\na,b,y\n" + Rows, "line 1 is skipped as a title")]
    [InlineData("Inputs,,Output\na,b,y\n" + Rows, "line 1 is skipped as a title")]
    [InlineData("a,b,y\nkg,cm,%\n" + Rows, "line 2 is skipped as units or a second header: 'kg,cm,%'")]
    [InlineData("a,b,y\n,cm,\n" + Rows, "line 2 is skipped as units")]
    [InlineData("a,b,y\n1,10,3\n2,20,5\na,b,y\n4,25,7\n7,30,8\n9,45,2\n", "lines with the header again are skipped: 4")]
    [InlineData("a,b,y\n" + Rows + "\"\",,\n,,\n", "lines with only separators are skipped: 7")]
    [InlineData("a,b,y\n" + Rows + "Total,130,25\n", "line 7 is skipped as a row of totals")]
    [InlineData("a,b,y\n" + Rows + "23,130,25\n", "line 7 is skipped as a row of totals")]
    [InlineData("a,b,y\n" + Rows + ",130,25\nSource: our lab\n", "line 8 is skipped as a remark")]
    [InlineData(",a,b,y\n,1,10,3\n,2,20,5\n,4,25,7\n,7,30,8\n,9,45,2\n", "column 1 is empty")]
    public void Are_skipped_with_a_note(string text, string note)
    {
        foreach (char separator in ",;\t")
        {
            TableSet read = Read(text.Replace(',', separator));
            ShouldBeClean(read.Tables[0]);
            read.Notes.ShouldContain(said => said.Contains(note.Replace(',', separator == '\t' ? ' ' : separator)));
        }
    }

    [Theory]
    [InlineData("# a,b,y\n", ',')]
    [InlineData("# made by numpy\n# a b y\n", ' ')]
    [InlineData("#a,b,y\n", ' ')]
    public void A_header_behind_a_hash_is_a_header(string comment, char separator) =>
        ShouldBeClean(Read(comment + Rows.Replace(',', separator)).Tables[0]);

    [Fact]
    public void A_comment_of_three_words_is_no_header() => Read("# measured last week\n" + Rows).Tables[0].Columns.ShouldBe(["x1", "x2"]);

    [Fact]
    public void A_total_below_a_text_column_is_known_by_its_sum()
    {
        const string Towns = "town,a,y\nBern,1,3\nBasel,2,5\nChur,4,7\n";
        Read(Towns + "Total,7,15\n").Tables[0].Targets.ShouldBe([3, 5, 7]);
        Read(Towns + "Total,1,2\n").Tables[0].Targets.ShouldBe([3, 5, 7, 2]);
    }

    [Theory]
    [InlineData("town,y\nChur,about 10\nBern,1\nBasel,2\n")]
    [InlineData("town,y\nBern,unknown\nBern,1\nBasel,2\n")]
    public void A_sample_with_a_spoilt_number_is_no_line_of_units(string text) =>
        Should.Throw<InputException>(() => Read(text)).Message.ShouldContain("line 2: found '");

    [Fact]
    public void A_header_that_lacks_a_name_is_no_title() =>
        Should.Throw<InputException>(() => Read("a,y\n" + Rows)).Message.ShouldContain("line 2: found 3 fields, expected 2");

    [Fact]
    public void Drawn_tables_lose_no_row()
    {
        Random random = new(1);
        for (int k = 0; k < 200; k++)
        {
            int[][] rows = [.. Enumerable.Range(0, random.Next(1, 12)).Select(_ => random.GetItems([-1, 0, 0, 1, 2, 30], 3))];
            Table table = Read("a,b,y\n" + string.Concat(rows.Select(row => $"{string.Join(',', row)}\n"))).Tables[0];
            table.Targets.ShouldBe(rows.Select(row => (double)row[2]));
        }
    }

    private static void ShouldBeClean(Table table)
    {
        table.Columns.ShouldBe(["a", "b"]);
        table.Features.ShouldBe([1, 10, 2, 20, 4, 25, 7, 30, 9, 45]);
        table.Targets.ShouldBe([3, 5, 7, 8, 2]);
    }

    private TableSet Read(string text) => TableSet.Read(_folder.Write("t.csv", text), new());
}
