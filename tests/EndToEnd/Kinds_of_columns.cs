using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>A model reads new rows as it has read those of its training. The targets are exact functions of the columns.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Kinds_of_columns : IDisposable
{
    private const string DayFirst = "dd/MM/yyyy";
    private const string MonthFirst = "MM/dd/yyyy";

    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    /// <summary>The target counts the days since the start of 2023. A dash stands for a row without a prediction.</summary>
    [Theory]
    [InlineData(DayFirst, "01/03/2023|12/03/2023", "59 70", null)]
    [InlineData(MonthFirst, "01/03/2023|12/03/2023", "2 336", null)]
    [InlineData(DayFirst, "01/03/2023|soon|2023-01-05|02/13/2023|31/02/2023", "59 - 4 - -", "sold (3)")]
    [InlineData(DayFirst, "01/03/2023|01/13/2023|01/14/2023", "2 12 13", "column sold begin with the month")]
    [InlineData(DayFirst, "44930|04/01/2023", "- 3", "numbers in column sold are no dates")]
    [InlineData("yyyy-MM-dd", "2023-01-04|01/03/2023|02/02/2023", "3 - 32", "sold (1)")]
    public void Dates_keep_their_order_and_a_bad_one_costs_its_row(string format, string cells, string days, string? note)
    {
        TrainOnDates(format);

        (string[] predictions, string notes) = Score($"sold,other\n{string.Concat(cells.Split('|').Select(cell => $"{cell},1\n"))}");

        Rounded(predictions).ShouldBe(days);
        notes.ShouldContain(note ?? "nothing is measured");
    }

    [Fact]
    public void Numbers_are_no_dates_and_dates_are_no_numbers()
    {
        TrainOnDates(DayFirst);
        _shell.Write("new.csv", "sold\n44930\n44931\n");
        Command("score out new.csv").Error.ShouldContain("new.csv, line 2: found '44930' in column sold, expected a date");

        Train("sold,y\n44927,0\n44930,3\n44931,4\n", "loss: least-squares");
        _shell.Write("new.csv", "sold\n2023-01-04\n");
        Command("score out new.csv").Error.ShouldContain("found '2023-01-04' in column sold, expected a number");
    }

    [Fact]
    public void A_model_without_kinds_still_takes_dates_and_days()
    {
        TrainOnDates(DayFirst);
        JsonNode model = JsonNode.Parse(_shell.Read("out/model.json"))!;
        model["preparation"]!.AsObject().Remove("kinds").ShouldBeTrue();
        _shell.Write("out/model.json", model.ToJsonString());

        Rounded(Score("sold\n01/13/2023\n01/03/2023\n").Predictions).ShouldBe("12 2");
        Rounded(Score("sold\n19360\n").Predictions).ShouldBe("2");
    }

    [Fact]
    public void A_first_experiment_makes_days_of_dates_that_it_would_drop()
    {
        _shell.Write("t.csv", $"a,sold,y\n{string.Concat(Enumerable.Range(0, 40).Select(k => $"{k % 3},{Date(k, DayFirst)},{k}.5\n"))}");

        string file = Well("new t.csv").Out;

        file.ShouldContain("dates: days");
        file.ShouldNotContain("drop: [");
    }

    [Fact]
    public void A_bad_truth_value_costs_its_row()
    {
        Train("paid,y\nTrue,7\nFalse,2\nTrue,7\n", "loss: least-squares, bias: true");

        Rounded(Score("paid\nTRUE\nmaybe\nfalse\n").Predictions).ShouldBe("7 - 2");
        Rounded(Score("paid\ntrue\n0\n1\n2\n").Predictions).ShouldBe("7 2 7 -");
    }

    [Theory]
    [InlineData("a,b,id\n1,1,p\n,,\n3,1,q\n,,\n", "mean", "2 4 6 4")]
    [InlineData(",,\na;b;id\n1;1;p\n;;\n3;1;q\n", "refuse", "2 - 6")]
    [InlineData("a\n1\n\"\"\n\n# a remark\n3\n\n", "refuse", "2 - - 6")]
    public void A_row_of_only_gaps_keeps_its_line(string rows, string missing, string expected)
    {
        Train("a,y\n1,2\n2,4\n3,6\n", $"loss: least-squares, missing: {missing}");

        Rounded(Score(rows, "--keep a").Predictions).ShouldBe(expected);
    }

    [Fact]
    public void A_name_with_an_at_sign_is_kept_as_any_other()
    {
        Train("a,y\n1,2\n2,4\n", "loss: least-squares");

        Rounded(Score("a,@timestamp\n3,1700000059\n", "--keep @timestamp").Predictions).ShouldBe("6");

        _shell.Read("p.csv").ShouldEndWith(",1700000059\n");
    }

    [Theory]
    [InlineData("01 02 10"), InlineData("0.0 1.0"), InlineData("+1 -1"), InlineData("TRUE FALSE"), InlineData("3 7 12")]
    public void Labels_come_back_as_they_are_spelt(string spelt)
    {
        string[] labels = spelt.Split(' ');
        string rows = $"a,y\n{string.Concat(labels.Index().Select(label => $"{label.Index},{label.Item}\n"))}";
        Train(rows, $"loss: {(labels.Length == 2 ? "logistic" : "softmax")}, bias: true, l2: 1.0e-4");

        Score(rows).Predictions.ShouldBe(labels);
        _shell.Read("p.csv").Split('\n')[1..^1].Select(line => line.Split(',')[^1]).ShouldBe(labels);
    }

    [Fact]
    public void Rows_go_by_their_names_if_the_model_knows_one_of_them()
    {
        Train("1,0,2\n0,1,5\n1,1,7\n", "loss: least-squares");

        Rounded(Score("x2,x1\n1,0\n").Predictions).ShouldBe("5");
        Score("p,q\n1,0\n").Notes.ShouldContain("columns are taken in their order");
        _shell.Write("new.csv", "x2,q\n1,0\n");
        Command("score out new.csv").Error.ShouldContain("no column 'x1'");
    }

    [FullFact]
    public void Too_many_rows_or_links_for_the_memory_are_refused()
    {
        Train("a,y\n1,2\n2,4\n", "loss: least-squares");
        _shell.Write("rows.csv", $"a\n{string.Concat(Enumerable.Repeat("1\n", 1_500_000))}");
        _shell.Write("half.csv", string.Concat(Enumerable.Range(0, 3000).Select(HalfRow)));

        foreach (
            (string command, string found) in (ReadOnlySpan<(string, string)>)
                [("score out rows.csv", "1,500,000 rows"), ("graph half.csv", "a matrix")]
        )
        {
            using Process process = _shell.StartIn("DOTNET_GCHeapHardLimit=0x8000000 exec \"$@\"", command.Split(' '));
            Finished refused = Shell.Wait(process);
            refused.Code.ShouldBe(2, refused.Error);
            refused.Error.ShouldContain($".csv: found {found}");
        }

        static string HalfRow(int row) => $"{string.Concat(Enumerable.Repeat("5,", row))}0{new string(',', 2999 - row)}\n";
    }

    private static string Date(int day, string format) =>
        new DateTime(2023, 1, 1).AddDays(day).ToString(format, CultureInfo.InvariantCulture);

    private static string Rounded(string[] predictions) =>
        string.Join(' ', predictions.Select(cell => cell == "" ? "-" : $"{(int)Math.Round(Reference.Number(cell))}"));

    private void TrainOnDates(string format) =>
        Train(
            $"sold,y\n{string.Concat(Enumerable.Range(0, 40).Select(k => $"{Date(9 * k, format)},{9 * k}\n"))}",
            "loss: least-squares, dates: days, standardise: true, bias: true"
        );

    private void Train(string rows, string keys)
    {
        _shell.Write("t.csv", rows);
        _shell.Write("t.yaml", $"problem: {{ data: t.csv, {keys} }}\ngraph: path:2\nmethod: newton");
        Well("run t.yaml --out out");
    }

    private (string[] Predictions, string Notes) Score(string rows, string options = "")
    {
        _shell.Write("new.csv", rows);
        string notes = Well($"score out new.csv --out p.csv {options}").Error;
        return ([.. File.ReadLines(_shell["p.csv"]).Skip(1).Select(line => line.Split(',')[0])], notes);
    }

    private Finished Command(string line) => _shell.Inside(line.Split(' ', StringSplitOptions.RemoveEmptyEntries));

    private Finished Well(string line)
    {
        Finished finished = Command(line);
        finished.Code.ShouldBe(0, $"{line}: {finished.Error}");
        return finished;
    }
}
