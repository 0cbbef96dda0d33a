using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Tests;

namespace Gossip.Objectives.Tests;

/// <summary>Workbooks with several sheets, titles, and numbers that were typed as text.</summary>
public sealed class Sheets_of_workbooks : IDisposable
{
    private const string Data = "a|y\n1|2\n3|4";
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_hidden_sheet_is_passed_over() => Read(null, ("Old", true, "a|y\n9|9"), ("Data", false, Data)).Targets.ShouldBe([2, 4]);

    [Theory]
    [InlineData("data")]
    [InlineData("2")]
    public void A_key_chooses_the_sheet(string sheet) =>
        Read(sheet, ("Notes", false, "Read me"), ("Data", false, Data)).Targets.ShouldBe([2, 4]);

    [Theory]
    [InlineData(null, "the sheet 'Notes' is read; problem.sheet selects another: Data")]
    [InlineData("Date", "found no sheet 'Date', expected one of Notes, Data")]
    public void An_unfit_sheet_lists_the_others(string? sheet, string message) =>
        Should
            .Throw<InputException>(() => Read(sheet, ("Notes", false, "Read me\nfirst"), ("Data", false, Data)))
            .Message.ShouldEndWith(message);

    [Theory]
    [InlineData("a|y\n'1.5|2\n3.25|'4")]
    [InlineData("a|y\n'1,5|2\n3.25|4")]
    [InlineData("|Our trial\n\n|a|y\n||kg\n|1.5|2\n|3.25|4\n|Total|6")]
    public void Numbers_are_those_that_people_see(string rows)
    {
        Table table = Read(null, ("Data", false, rows));
        table.Features.ShouldBe([1.5, 3.25]);
        table.Targets.ShouldBe([2, 4]);
    }

    [Fact]
    public void A_sheet_that_does_not_suit_the_loss_lists_the_others()
    {
        string path = _folder.Write(
            "t.xlsx",
            Sheets.Workbook(("Legend", false, "Column|Meaning\na|dose\ny|effect"), ("Data", false, Data))
        );
        ProblemOptions options = new()
        {
            Data = path,
            Loss = "least-squares",
            Nodes = 1,
        };
        Should.Throw<InputException>(() => options.ReadTables()).Message.ShouldEndWith("problem.sheet selects another: Data");
    }

    [Theory]
    [InlineData("a|y\n1|2\n3|4", "sheet 'z")]
    [InlineData("sheet 'a|y\n|2\n|4", "y")]
    public void The_other_sheets_are_listed_once_whatever_a_column_is_called(string rows, string target)
    {
        ProblemOptions options = new()
        {
            Data = _folder.Write("t.xlsx", Sheets.Workbook(("First", false, rows), ("Data", false, Data))),
            Target = target,
            Loss = "least-squares",
            Nodes = 1,
        };
        Should.Throw<InputException>(() => options.ReadTables()).Message.Split("problem.sheet selects another").Length.ShouldBe(2);
    }

    [Fact]
    public void A_sheet_of_another_file_is_refused() =>
        Should
            .Throw<InputException>(() => TableSet.Read(_folder.Write("t.csv", "a,y\n1,2\n"), new() { Sheet = "Data" }))
            .Message.ShouldBe("problem.sheet does not apply: t.csv is not a workbook");

    private Table Read(string? sheet, params (string, bool, string)[] sheets) =>
        TableSet.Read(_folder.Write("t.xlsx", Sheets.Workbook(sheets)), new() { Sheet = sheet }).Tables[0];
}
