using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Tests;

/// <summary>Made-up customers with texts and gaps, against pandas and Newton's method in NumPy (tests/data/tables), and small files that are easily misread.</summary>
public sealed class Tables_as_people_have_them : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(MissingValues.Drop, -0.0100983813071, -0.664393803899, 0.277117078664, -0.229993960638, 0.314821626265, -0.472104390862, 0.179686153663)]
    [InlineData(MissingValues.Mean, -0.00768952297, -0.568294263027, 0.174885420397, -0.177020480245, 0.227289624061, -0.443677986446, 0.221767683392)]
    [InlineData(MissingValues.Median, -0.00855535221823, -0.5603736929, 0.183517043795, -0.171266352244, 0.231586045477, -0.437176342338, 0.226631191303)]
    [InlineData(MissingValues.Indicator, -0.00772004444975, -0.571176789064, 0.179524314139, -0.183550329269, 0.233135709522, -0.441237855178, 0.216621269455, 0.207364083495, 0.163370993235)]
    public void Texts_and_gaps_give_the_fit_of_pandas_and_NumPy(MissingValues missing, params double[] expected)
    {
        foreach (string file in (string[])["people.csv", "people-excel.csv"])
        {
            Problem problem = new ProblemOptions { Data = TestData.Of($"tables/{file}"), Loss = "logistic", L2 = 0.1, Nodes = 1, Table = new() { Missing = missing } }.Build();
            for (int k = 0; k < expected.Length; k++) problem.Optimum.Point[k].ShouldBe(expected[k], 1e-9);
            problem.Features!.Columns.Take(7).ShouldBe(["age", "sex=F", "sex=M", "colour=blue", "colour=green", "colour=red", "income"]);
            problem.Features.Classes.ShouldBe(["no", "yes"]);
            problem.Features.Categories["sex"].ShouldBe(["F", "M"]);
        }
    }

    [Fact]
    public void Gaps_are_refused_with_what_cures_them() =>
        Should.Throw<InputException>(() => DataFile.Read(TestData.Of("tables/people.csv"))).Message
            .ShouldEndWith("people.csv, line 5: found nothing in column age, expected a value; problem.missing: drop, mean, median or indicator accepts gaps");

    [Fact]
    public void Shifts_and_factors_lead_from_columns_to_features()
    {
        string path = _folder.Write("t.csv", "a,b,y\n2,10,1\n4,30,2\n6,80,3\n");
        FeatureMap features = new ProblemOptions { Data = path, Loss = "least-squares", Nodes = 1, Scale = 2, Standardise = true, Bias = true }.Build().Features!;
        features.Columns.ShouldBe(["a", "b"]);
        features.HasBias.ShouldBeTrue();
        features.Shifts.ShouldBe([4, 40]);
        // deviations of 2, 4, 6 and of 10, 30, 80
        features.Factors[0].ShouldBe(1 / Math.Sqrt(8.0 / 3), 1e-14);
        features.Factors[1].ShouldBe(1 / Math.Sqrt(2600.0 / 3), 1e-14);
    }

    [Theory]
    [InlineData("0,1,2,3\n0.5,1,7,3\n0.1,2,8,3\n", "0 1 2", "problem.header")]
    [InlineData("country,2001,2002,y\nFR,3,4.5,1\nDE,3,4,2\nFR,1,2,2\n", "country=DE country=FR 2001 2002", "problem.header")]
    [InlineData(",a,b,y\n0,3,4,1\n1,5,4,2\n2,7,9,2\n", "a b", "column 1 has no name")]
    [InlineData("\uFEFFa b  y\n3 4  1\n 5 6 2\n", "a b", null)]
    [InlineData("'a';'b';'y'\n'1.234,5';'3,14';1\n'7';'0,5';2\n", "a b", null)]
    [InlineData("1,0.5,x\n2,0.7,z\n3,0.1,x\n", "x1 x2", null)]
    [InlineData("red,big\nblue,small\nred,small\nblue,big\n", "x1=blue x1=red", "x1 (2)")]
    [InlineData("colour,size\nblue,small\nred,small\nblue,big\n", "colour=blue colour=red", "colour (2)")]
    [InlineData("a,flag,y\n1,True,2\n2,False,3\n", "a flag", null)]
    [InlineData("a;b;y\n1,234;2;3\n4,567;5;6\n", "a b", "problem.decimal: point")]
    public void What_could_be_misread_is_read_rightly_or_noted(string text, string columns, string? note)
    {
        TableSet read = Read(text);
        string.Join(' ', read.Tables[0].Columns).ShouldBe(columns);
        string.Join('\n', read.Notes).ShouldContain(note ?? "");
        if (note is null) read.Notes.ShouldBeEmpty();
    }

    [Fact]
    public void Thousands_and_decimal_commas_are_numbers()
    {
        Read("a,b\n\"1,234,567.5\",1\n\"2,000\",2\n3.5,3\n").Tables[0].Features.ShouldBe([1234567.5, 2000, 3.5]);
        Read("a;b\n1.234,5;1\n3,14;2\n").Tables[0].Features.ShouldBe([1234.5, 3.14]);
        Read("a;b\n1,234;1\n3,141;2\n", new() { Decimal = DecimalMark.Point }).Tables[0].Features.ShouldBe([1234, 3141]);
        // the comma is one, and what has a point is no number then
        Should.Throw<InputException>(() => Read("a;b\n" + string.Concat(Enumerable.Repeat("3,14;2\n", 200)) + "3.14;2\n")).Message.ShouldContain("line 202: found '3.14' in column a");
    }

    [Theory]
    [InlineData("2024-01-31 2024-02-01 1970-01-01", 19753.0, 19754.0, 0.0)]
    [InlineData("31/12/1969 1/1/1970 2/1/1970", -1.0, 0.0, 1.0)]
    [InlineData("12/31/1969 1/1/1970 1/2/1970", -1.0, 0.0, 1.0)]
    [InlineData("1970-01-01T12:00:00Z 1970-01-01T12:00:00+06:00 1970-01-02", 0.5, 0.25, 1.0)]
    public void Dates_are_days_where_that_is_wanted(string dates, params double[] days) =>
        Read("when,y\n" + string.Join('\n', dates.Split(' ').Select(date => $"{date},1")), new() { Dates = DateColumns.Days }).Tables[0].Features.ShouldBe(days);

    [Fact]
    public void Dates_that_may_be_two_days_are_refused_with_the_doubt()
    {
        Should.Throw<InputException>(() => Read("when,y\n1/2/2024,1\n3/4/2024,2\n", new() { Dates = DateColumns.Days })).Message.ShouldContain("'1/2/2024', where the day or the month may come first");
        string rows = "when,y\n" + string.Concat(Enumerable.Range(1, 28).Select(day => $"2024-02-{day:00},{day}\n"));
        Should.Throw<InputException>(() => Read(rows)).Message.ShouldEndWith("fewer texts; problem.dates: days makes numbers of dates");
    }

    [Fact]
    public void Numbers_among_texts_are_texts_where_so_many_are_expected()
    {
        // the doors of the cars of the UCI repository
        const string doors = "doors,y\n2,1\n3,2\n5more,3\n3,4\n";
        Should.Throw<InputException>(() => Read(doors)).Message.ShouldContain("line 4: found '5more' in column doors, expected a number as in other rows; problem.drop: doors removes the column, problem.categories: N accepts");
        Table table = Read(doors, new() { Categories = "3" }).Tables[0];
        table.Columns.ShouldBe(["doors=2", "doors=3", "doors=5more"]);
        table.Features.ShouldBe([1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 1, 0]);
    }

    [Theory]
    [InlineData("a", null, "a")]
    [InlineData("t_*", null, "t_1 t_2")]
    [InlineData("2-3", null, "t_1 t_2")]
    [InlineData(null, "a", "t_1 t_2")]
    [InlineData(null, "t_?", "a")]
    public void Columns_are_chosen_by_name_number_range_and_pattern(string? columns, string? drop, string left) =>
        string.Join(' ', Read("a,t_1,t_2,y\n1,2,3,4\n", new() { Columns = columns, Drop = drop }).Tables[0].Columns).ShouldBe(left);

    [Fact]
    public void Texts_that_name_rows_are_refused_and_may_be_dropped()
    {
        string rows = "name,a,y\n" + string.Concat(Enumerable.Range(0, 30).Select(k => $"n{k},{k % 7},{k % 2}\n"));
        Should.Throw<InputException>(() => Read(rows)).Message.ShouldContain("found 30 different texts in column name, expected numbers, or fewer texts; problem.drop: name removes the column");
        Read(rows, new() { Drop = "name" }).Tables[0].Columns.ShouldBe(["a"]);
        Read(rows, new() { Categories = "none" }).Tables[0].Columns.ShouldBe(["a"]);
        Read(rows, new() { Categories = "30" }).Tables[0].Width.ShouldBe(31);
    }

    [Fact]
    public void A_positive_class_may_be_named()
    {
        string path = _folder.Write("t.csv", "a,y\n1,2\n2,4\n3,2\n");
        ProblemOptions options = new() { Data = path, Loss = "logistic", Nodes = 1, L2 = 1 };
        Problem larger = options.Build(), named = (options with { Table = new() { Positive = "2" } }).Build();
        larger.Features!.Classes.ShouldBe(["2", "4"]);
        named.Features!.Classes.ShouldBe(["4", "2"]);
        named.Optimum.Point[0].ShouldBe(-larger.Optimum.Point[0], 1e-12);
        Should.Throw<InputException>(() => (options with { Table = new() { Positive = "3" } }).Build()).Message.ShouldBe("positive: found '3', expected one of the labels 2, 4");
    }

    [Fact]
    public void Columns_that_should_not_be_learnt_from_are_noted()
    {
        string rows = "id,same,copy,a,y\n" + string.Concat(Enumerable.Range(0, 20).Select(k => FormattableString.Invariant($"{k + 1},7,{3 - 2 * (k * k % 11)},{Math.Sin(k)},{k * k % 11}\n")));
        string notes = string.Join('\n', new ProblemOptions { Data = _folder.Write("t.csv", rows), Loss = "least-squares", Nodes = 1 }.Build().Notes);
        notes.ShouldContain("constant features: same;");
        notes.ShouldContain("row numbers among the features: id;");
        notes.ShouldContain("features that determine the target one to one: copy;");
    }

    [Fact]
    public void Clients_may_have_names()
    {
        ProblemOptions options = new() { Data = _folder.Write("t.csv", "site,a,y\nwest,1,2\neast,3,4\nwest,5,6\n"), Loss = "least-squares", ClientColumn = "site" };
        options.ReadTables().Nodes.Select(table => $"{table.Owner} {table.Rows}").ShouldBe(["east 1", "west 2"]);
    }

    [Fact]
    public void Rows_count_the_same_on_a_graph_where_nodes_count_by_them()
    {
        string path = _folder.Write("t.csv", "site,a,b,y\n0,1,2,2\n1,3,1,4\n1,5,-2,6\n1,0,1,1\n");
        ProblemOptions options = new() { Data = path, Loss = "least-squares", L2 = 0.3, ClientColumn = "site", CountsRows = true };
        Problem nodes = options.Build(), whole = (options with { CountsRows = false, ClientColumn = null, Nodes = 1, Table = new() { Drop = "site" } }).Build();
        for (int k = 0; k < 2; k++) nodes.Optimum.Point[k].ShouldBe(whole.Optimum.Point[k], 1e-12);
        nodes.Value(Some.Point(2)).ShouldBe(whole.Value(Some.Point(2)), 1e-12);
        new Measures.ModelEvaluator(nodes).R2(whole.Optimum.Point).ShouldBe(new Measures.ModelEvaluator(whole).R2(whole.Optimum.Point), 1e-12);
    }

    [Fact]
    public void Files_without_an_ending_are_known_by_their_content()
    {
        DataFile.Read(_folder.Write("a1a", "+1 3:1 5:1\n-1 1:1\n")).Width.ShouldBe(5);
        DataFile.Read(_folder.Write("lines", "{\"a\": 1, \"s\": \"p\", \"y\": 3}\n{\"a\": 2, \"s\": \"q\", \"y\": 4}\n{\"y\": 4, \"s\": \"q\", \"a\": 5}\n")).Features.ShouldBe([1, 1, 0, 2, 0, 1, 5, 0, 1]);
        DataFile.Read(_folder.Write("table.txt", "a\tb\n1\t2\n")).Targets.ShouldBe([2]);
    }

    private TableSet Read(string text, ColumnOptions? options = null) => TableSet.Read(_folder.Write("t.csv", text), options ?? new());
}
