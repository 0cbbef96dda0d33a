using System.Text;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives.Problems;

namespace Gossip.Objectives.Tests;

/// <summary>Names stay apart, texts that look the same are one, and no default goes against the file.</summary>
public sealed class Texts_in_tables : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("9000000000000000002 9000000000000000001", "9000000000000000001 9000000000000000002")]
    [InlineData("1.10 1.1 1.05", "1.05 1.1 1.10")]
    [InlineData("site-10 site-2 7", "7 site-2 site-10")]
    [InlineData("10.0 2.0", "2 10")]
    [InlineData("NA EU", "EU NA")]
    public void Clients_are_names_in_natural_order(string found, string expected)
    {
        string rows = string.Concat(found.Split(' ').Select(id => $"{id},1,2\n"));
        Read("id,a,y\n" + rows, new() { ClientColumn = "id" }).Tables.Select(table => table.Owner).ShouldBe(expected.Split(' '));
    }

    [Fact]
    public void Accents_and_blanks_make_no_further_category()
    {
        TableSet read = Read(
            "town,y\nS\u00E3o Paulo,1\nSa\u0303o\u00A0Paulo,2\n\" S\u00E3o Paulo\u200B \",3\n\uD55C,4\n\u1112\u1161\u11AB,5\n"
        );
        read.Categories["town"].ShouldBe(["S\u00E3o Paulo", "\uD55C"]);
    }

    [Fact]
    public void Spellings_that_differ_by_case_get_a_note() =>
        Read("sex,y\nmale,1\nMale,2\n")
            .Notes.ShouldContain("'Male' and 'male' in column sex differ only by letter case, and are kept apart");

    [Theory]
    [InlineData("two.csv", "a,y\n3,FALSE\n4,TRUE\n")]
    [InlineData("two.jsonl", "{\"a\":3,\"y\":false}\n{\"a\":4,\"y\":true}\n")]
    public void True_is_one_label_in_every_spelling(string name, string text)
    {
        _folder.Write("one.csv", "a,y\n1,True\n2,False\n5,true\n");
        _folder.Write(name, text);
        PreparedTables read = new ProblemOptions { Data = _folder.Path, Loss = "logistic" }.ReadTables();
        read.Nodes.SelectMany(table => table.Targets).ShouldBe([1, -1, 1, -1, 1]);
    }

    [Fact]
    public void None_is_a_category_among_texts_and_NA_unless_gaps_are_expected()
    {
        const string Text = "pain,y\nMild,1\nNone,2\n";
        Read(Text).Tables[0].Features.ShouldBe([1, 0, 0, 1]);
        Read(Text, new() { Missing = MissingValues.Drop }).Categories["pain"].ShouldBe(["Mild", "None"]);
        Read(Text, new() { Missing = MissingValues.Drop, NotMissing = new() }).Categories["pain"].ShouldBe(["Mild"]);
        Read(Text, new() { Missing = MissingValues.Drop, NotMissing = "None" }).Categories["pain"].ShouldBe(["Mild", "None"]);
        Read(Text.Replace("None", "NA"), new() { Missing = MissingValues.Drop })
            .Notes.ShouldContain(note => note.StartsWith("'NA' in column pain is read as a missing value"));
    }

    [Fact]
    public void Codes_that_are_one_number_stay_apart_in_categories_and_labels()
    {
        TableSet read = Read("code,y\n250.1,038\n250.10,38\n038,V45\n38,38\nV45,038\n", new() { Categories = "10" });

        read.Categories["code"].ShouldBe(["038", "250.1", "250.10", "38", "V45"]);
        read.Tables[0].Texts.ShouldBe(["038", "38", "V45"]);
        read.Tables[0].Targets.ShouldBe([0, 1, 2, 1, 0]);
    }

    [Theory]
    [InlineData("038,38,401,038", "auto", "038,38,401")]
    [InlineData("250.1,250.10,401.9,250.1", "10", "250.1,250.10,401.9")]
    [InlineData("00,01,02,00", "auto", "0,1,2")]
    [InlineData("1,1.0,2,3", "auto", "1,2,3")]
    public void Labels_are_codes_where_their_spelling_matters(string labels, string categories, string classes)
    {
        // far down, rows are parsed in blocks
        string text = "a,y\n" + string.Concat(Enumerable.Repeat($"1,{labels.Split(',')[2]}\n", 30_000));
        string path = _folder.Write("t.csv", text + string.Concat(labels.Split(',').Select(label => $"1,{label}\n")) + text[4..]);
        ProblemOptions options = new()
        {
            Data = path,
            Loss = "softmax",
            Nodes = 1,
            Table = new() { Categories = categories },
        };

        options.ReadTables().Features.Classes.ShouldBe(classes.Split(','));
    }

    [Fact]
    public void Codes_that_are_all_numbers_get_a_note()
    {
        const string Text = "code,a,y\n038,0.5,1\n38,0,2\n250.1,1,3\n";

        Read(Text, new()).Notes.ShouldContain(note => note.Contains("038 is 38: code;"));
        Read(Text, new() { Drop = "code" }).Notes.ShouldNotContain(note => note.Contains("leading zeros"));
        Read(Text + "V45,2,4\n", new() { Categories = "10" }).Notes.ShouldNotContain(note => note.Contains("leading zeros"));
    }

    [Fact]
    public void Quoted_codes_that_merge_get_a_note()
    {
        Read("code,y\n\"250.1\",1\n\"250.10\",2\n").Notes.ShouldContain(note => note.Contains("38: code; problem.codes"));
        Read("dose,y\n\"0.25\",\"1\"\n\"0.50\",\"2\"\n").Notes.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("b.csv", "code,y\n250.10,1\n038,2\n", "038 2 250.1 250.10 V45")]
    [InlineData("b.csv", "code;y\n250,10;1,5\n250,1;2\n", "2 250.1 250.10 V45")]
    [InlineData("b.csv", "code,y\n2.0,1\n3.0,2\nNone,3\n", "2 250.1 3 V45")]
    [InlineData("b.jsonl", "{\"code\": \"250.10\", \"y\": 1}\n{\"code\": 2, \"y\": 1}\n", "2 250.1 250.10 V45")]
    [InlineData("b.jsonl", "{\"code\": 250.1, \"y\": 1}\n", "2 250.1 V45")]
    public void Named_codes_and_factors_are_levels_in_every_file(string name, string text, string levels)
    {
        _folder.Write("a.csv", "code,y\n250.1,1\nV45,2\n2,3\n");
        _folder.Write(name, text);
        ColumnOptions plain = new() { Missing = MissingValues.Drop };

        foreach (
            var options in (ColumnOptions[])[plain with { CodeNames = ["code"] }, plain with { Formula = new("y ~ factor(code)", "f") }]
        )
        {
            TableSet read = TableSet.Read(
                new([Path.Combine(_folder.Path, "a.csv"), Path.Combine(_folder.Path, name)], true, ""),
                null,
                options,
                null
            );

            read.Categories["code"].ShouldBe(levels.Split(' '));
            read.Notes.Any(note => note.StartsWith("250.1 and 250.10 in column code are one number")).ShouldBe(levels.Contains("250.10"));
        }
    }

    [Theory]
    [InlineData("250.10 250.1 2 V45", "3 2 1 0", "V45")]
    [InlineData("250.100 2", "0 1", "250.100")]
    [InlineData("2.0 7.0", "1 0", "7")]
    public void New_rows_are_spelt_as_the_codes_of_training(string codes, string predictions, string unseen)
    {
        // far down, rows are parsed in blocks
        string many = string.Concat(Enumerable.Repeat("2,1\n", 10_000));
        ProblemOptions options = new()
        {
            Data = _folder.Write("t.csv", $"code,y\n{many}250.1,2\n250.10,3\n{many}"),
            Loss = "least-squares",
            Nodes = 1,
            Table = new() { CodeNames = ["code"] },
        };
        var trained = Models.TrainedModel.Of(RowsLoss.Named("least-squares"), options.ReadTables().Features, [1, 2, 3]);
        Models.TrainedModel model = Models.ModelFile.Read(_folder.Write("model.json", Models.ModelFile.ToJson(trained)));

        var read = Models.ModelRows.Read(_folder.Write("new.csv", $"code,y\n{codes.Replace(" ", ",0\n")},0\n"), model);

        string.Join(' ', model.Predict(read.Rows).Select(found => found[0])).ShouldBe(predictions);
        read.Notes.ShouldHaveSingleItem().ShouldContain($"training did not: {unseen};");
    }

    [Fact]
    public void Clusters_are_told_apart_by_their_spelling()
    {
        const string Text = "id,a,y\n1.1,1,1\n1.10,2,2\n9000000000000000001,3,3\n9000000000000000002,4,4\n1.1,5,5\n";

        Read(Text, new() { Cluster = "id" }).Tables[0].Keys.Clusters!.CountBy(key => key).Select(each => each.Value).ShouldBe([2, 1, 1, 1]);
    }

    [Fact]
    public void Codes_keep_their_spelling_across_files()
    {
        _folder.Write("a.csv", "code,y\n038,1\nV45,2\n");
        _folder.Write("b.csv", "code,y\n38,1\n250.10,2\n");

        TableSet
            .Read(DataSource.Find(_folder.Path), null, new() { Categories = "10" }, null)
            .Categories["code"]
            .ShouldBe(["038", "250.10", "38", "V45"]);
    }

    [Fact]
    public void New_rows_with_many_categories_stay_sparse()
    {
        const int Rows = 2000;
        string path = _folder.Write(
            "t.csv",
            "a,shop,y\n" + string.Concat(Enumerable.Range(0, Rows).Select(r => $"{r},s{r % 1000:000},0\n"))
        );
        ProblemOptions options = new()
        {
            Data = path,
            Loss = "least-squares",
            Nodes = 1,
            Table = new() { Categories = "1000" },
        };
        double[] x = [0.5, .. Enumerable.Range(0, 1000).Select(k => (double)k)];
        var model = Models.TrainedModel.Of(RowsLoss.Named("least-squares"), options.ReadTables().Features, x);

        Table rows = Models.ModelRows.Read(path, model).Rows;

        model.Predict(rows).Select(found => found[0]).ShouldBe(Enumerable.Range(0, Rows).Select(r => 0.5 * r + r % 1000));
        rows.Sparse!.Values.Length.ShouldBe(2 * Rows);
    }

    [Fact]
    public void A_model_tells_codes_apart_in_new_rows_that_have_only_numbers()
    {
        string path = _folder.Write("t.csv", "code,y\n038,1\n38,2\nV45,3\n");
        ProblemOptions options = new()
        {
            Data = path,
            Loss = "least-squares",
            Nodes = 1,
            Table = new() { Categories = "10" },
        };
        var model = Models.TrainedModel.Of(RowsLoss.Named("least-squares"), options.ReadTables().Features, [1, 2, 3]);

        Models.ModelRows.Read(_folder.Write("new.csv", "code,y\n38,2\n038,1\n"), model).Rows.Features.ShouldBe([0, 1, 0, 1, 0, 0]);
    }

    [Theory]
    [InlineData("a,y\n1,1\nNA,2\n", "line 3: found 'NA', a missing value, in column a")]
    [InlineData("a,y\nTrue,1\nNone,2\n", "line 3: found 'None', a missing value, in column a")]
    public void A_word_that_was_taken_for_a_gap_is_quoted(string text, string message) =>
        Should.Throw<InputException>(() => Read(text)).Message.ShouldContain(message);

    [Theory]
    [InlineData("label,p,q", 1, "the target is column label, not q")]
    [InlineData("p,Target,q", 2, "the target is column Target, not q")]
    [InlineData("x,y,label", 2, "the target is column y, not label")]
    [InlineData("X,Y,kind", 3, "the target is column kind, not Y")]
    public void A_column_with_the_name_of_a_target_wins_or_is_mentioned(string header, double target, string note)
    {
        TableSet read = Read($"{header}\n1,2,3\n");
        read.Tables[0].Targets.ShouldBe([target]);
        read.Notes.ShouldHaveSingleItem().ShouldStartWith(note);
    }

    [Theory]
    [InlineData("31/12/24", "'31/12/24', whose year has two digits")]
    [InlineData("soon", "'soon', which is no date")]
    public void Days_are_refused_with_the_date_that_prevents_them(string date, string message)
    {
        string text = $"when,y\n30/12/2024,1\n29/12/2024,2\n{date},3\n";
        Should.Throw<InputException>(() => Read(text, new() { Dates = DateColumns.Days })).Message.ShouldContain(message);
    }

    [Fact]
    public void Options_at_their_defaults_have_the_text_that_files_of_sums_store() =>
        $"{new ColumnOptions()}".ShouldBe(
            "ColumnOptions { Target = , ClientColumn = , Columns = , Drop = , Header = , Decimal = Auto, Dates = Text, Categories = auto, Missing = Refuse, Positive =  }"
        );

    private TableSet Read(string text, ColumnOptions? options = null) => TableSet.Read(_folder.Write("t.csv", text), options ?? new());
}
