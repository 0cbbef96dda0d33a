using Gossip.Core;
using Gossip.Experiments.Inspection;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Runs.Resolving;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>The file of <c>gossip new</c> depends on the pooled rows, and not on how they lie in the files of sites.</summary>
public sealed class Sites_give_one_file : IDisposable
{
    private const int Sites = 4;
    private const int Rows = 240;

    private static readonly string[] s_columns = ["a", "id", "grade", "dose", "note", "y"];

    private readonly Bench _bench = new("");
    private int _folders;

    public void Dispose() => _bench.Dispose();

    /// <summary>A null loss stands for a question.</summary>
    [Theory]
    [InlineData("amounts", "least-squares"), InlineData("prices", "least-squares"), InlineData("rare", "logistic")]
    [InlineData("words", "softmax"), InlineData("five codes", null), InlineData("twelve codes", null), InlineData("counts", null)]
    public void However_they_share_the_rows_and_whatever_their_order(string target, string? loss)
    {
        foreach (int seed in Enumerable.Range(1, Effort.Of(1, 10)))
        {
            Dice dice = new(seed);
            string[][] rows = [.. Enumerable.Range(0, Rows).Select(row => Row(dice, row, target))];
            string[][][] orders =
            [
                rows,
                [.. rows.OrderBy(row => row[^1], StringComparer.Ordinal)],
                [.. rows.OrderByDescending(row => row[^1], StringComparer.Ordinal)],
                [.. rows.OrderBy(row => row[3] == "" ? 1 : 0).ThenBy(row => row[4] == "unknown" ? 1 : 0)],
                [.. rows.OrderBy(_ => dice.Normal())],
            ];
            string[] folders = [.. orders.Select(order => WriteSites(dice, order))];

            if (loss is null)
            {
                string question = folders.Select(Question).Distinct().ShouldHaveSingleItem();
                question.ShouldContain(
                    "for classes: --set problem.loss=softmax; for amounts: --set problem.loss=least-squares; for counts: "
                );
            }
            string[] keys = ["problem.drop=note", .. loss is null ? ["problem.loss=softmax"] : (string[])[]];
            string file = folders.Select(folder => New(folder, keys)).Distinct().ShouldHaveSingleItem();

            file.ShouldContain($"loss: {loss ?? "softmax"}");
            file.ShouldContain("problem.drop: [id]");
        }
    }

    [Theory]
    [InlineData("label", 12, false), InlineData("y", 10, true), InlineData("y", 3, true), InlineData("rings", 30, true)]
    public void Where_only_a_name_is_evidence_of_classes(string name, int classes, bool asks)
    {
        _bench.Write("t/rows.csv", $"a,{name}\n" + string.Concat(Enumerable.Range(0, 300).Select(k => $"{k % 7}.5,{k % classes}\n")));

        (Asked(First("rows.csv"), "t") is not null).ShouldBe(asks);
    }

    /// <summary>Of 250 rows, the first has a code of its own.</summary>
    [Theory]
    [InlineData("label", 150, 6, true), InlineData("class_id", 150, 6, true), InlineData("price", 150, 6, false)]
    [InlineData("label", 100, 1, false), InlineData("y", 100, 1, true)]
    public void Or_a_question_where_many_rare_numbers_may_be_classes(string name, int codes, int gap, bool asks)
    {
        IEnumerable<int> targets = Enumerable.Range(0, 249).Select(k => gap * (1 + k % (codes - 1))).Prepend(0);
        _bench.Write("t/rows.csv", $"a,{name}\n" + string.Concat(targets.Select((y, k) => $"{k % 7}.5,{y}\n")));

        (Asked(First("rows.csv"), "t") is not null).ShouldBe(asks);
    }

    /// <summary>The target has a number of different numbers, each in eight rows, in some format.</summary>
    [Theory]
    [InlineData("{0}%", 30, "for amounts, save plain numbers"), InlineData("${0}", 30, "for amounts, save plain numbers")]
    [InlineData("{0}07", 150, "for classes: --set problem.loss=softmax"), InlineData("C{0}", 30, null)]
    [InlineData("checked", 30, "only 'checked' in the target y"), InlineData("7", 30, "only 7 in the target y")]
    public void Or_a_refusal_where_the_target_has_a_unit_repeated_codes_or_one_value(string format, int values, string? advice)
    {
        IEnumerable<string> rows = Enumerable.Range(0, 8 * values).Select(k => $"{k % 7}.5,{format.Replace("{0}", $"{1 + k % values}")}\n");
        _bench.Write("t/sites", $"a,y\n{string.Concat(rows)}");

        if (advice is null)
            New("t", []).ShouldContain("loss: softmax");
        else
            Question("t").ShouldContain(advice);
    }

    [Fact]
    public void Or_a_question_where_the_target_has_a_text_among_its_numbers()
    {
        _bench.Write(
            "t/sites",
            "a,y\n" + string.Concat(Enumerable.Range(0, 40).Select(k => $"{k % 7}.5,{(k % 4 == 3 ? "5more" : k % 4)}\n"))
        );

        Question("t").ShouldMatch("line 5: found '5more'.*for classes: --set problem.codes=y");

        New("t", ["problem.codes=y"]).ShouldContain("loss: softmax");
    }

    [Theory, InlineData(null), InlineData("sea-omd"), InlineData("dadao"), InlineData("fedavg")]
    public void With_each_answer_that_it_is_offered(string? method)
    {
        Dice dice = new(1);
        string folder = WriteSites(dice, [.. Enumerable.Range(0, Rows).Select(row => Row(dice, row, "counts"))]);
        FirstExperiment first = First("sites") with { Method = method };

        DataQuestion question = Asked(first, folder).ShouldNotBeNull();

        question.Answers.Length.ShouldBe(3);
        foreach (DataQuestion.Answer answer in question.Answers)
            (first with { Changes = [answer.Change, "problem.drop=note"] })
                .Text(_bench[$"{folder}/new.yaml"], new())
                .ShouldContain(answer.Change.Split('=')[1]);
    }

    [Theory, InlineData("first"), InlineData("last")]
    public void That_runs_although_a_site_has_never_measured_a_column(string lacking)
    {
        foreach ((int site, string name) in ((string[])["first", "inner", "later", "last"]).Index())
        {
            IEnumerable<string> rows =
                from k in Enumerable.Range(10 * site, 10)
                select $"{k % 7}.5,{(name == lacking ? "" : k % 5)},{k % 11}.25\n";
            _bench.Write($"t/sites/{name}.csv", $"a,b,y\n{string.Concat(rows)}");
        }

        string text = New("t", []);

        text.ShouldContain("missing: mean");
        Setup.Of(Experiment.Parse(text, _bench["t/new.yaml"])).Dispose();
    }

    [Fact]
    public void Whose_dropped_columns_are_those_that_an_inspection_calls_unusable()
    {
        Dice dice = new(1);
        IEnumerable<string[]> rows = Enumerable.Range(0, Rows).Select(row => Row(dice, row, "rare")).Reverse().Prepend(s_columns);
        _bench.Write("t/rows.csv", string.Join('\n', rows.Select(row => string.Join(',', row))));

        DataInspection inspection = DataInspection.Of(_bench["t/rows.csv"], [], new());

        inspection.Columns.Where(column => !column.IsUsable).Select(column => column.Name).ShouldBe(["id", "note"]);
    }

    [Theory]
    [InlineData("a,y|1,\"2\u00A0976,46\"|2.5,\"1\u00A0200,5\"|3,\"17,25\"", "a,y|4,\"8,5\"|5.5,\"9,75\"|7.5,\"1,5\"")]
    [InlineData("a,b|1,2.5|2,3.5|4,1.5", "b,a|2.5,1|3.5,7|0.5,3")]
    public void And_each_answer_to_a_question_settles_it(string first, string second)
    {
        _bench.Write("t/sites/0.csv", first.Replace('|', '\n'));
        _bench.Write("t/sites/1.csv", second.Replace('|', '\n'));

        DataQuestion? question = Asked(First("sites"), "t");

        foreach (DataQuestion.Answer answer in question?.Answers ?? [])
            Asked(First("sites", answer.Change), "t").ShouldBeNull(answer.Change);
        if (question is null)
            Experiment.Parse("problem: { data: sites }", _bench["t/new.yaml"]).Problem.Loss.ShouldBe("least-squares");
    }

    [Theory]
    [InlineData(null, "problem.loss=poisson", "problem.missing=median", "problem.test=0.3", "seed=5")]
    [InlineData(
        "dadao",
        "problem.loss=softmax",
        "method.falling-mu=false",
        "stop.error=1e-3",
        "graph.link-failure=0.1",
        "graph.draws=9",
        "graph.every=1"
    )]
    [InlineData("extra", "problem.loss=least-squares", "method.step-size=0.01", "problem.test=null", "problem.l2=0.5")]
    [InlineData("sea-omd", "problem.stream.loss=least-squares", "method.domain.ball=7", "problem.stream.passes=2")]
    public void That_has_the_keys_which_the_user_sets(string? method, params string[] changes)
    {
        Dice dice = new(1);
        string path = _bench[$"{WriteSites(dice, [.. Enumerable.Range(0, Rows).Select(row => Row(dice, row, "counts"))])}/new.yaml"];

        string text = (First("sites", [.. changes, "problem.drop=note"]) with { Method = method }).Text(path, new());

        Experiment.Parse(text, path).Settings().ShouldBe(Experiment.Parse(text, path, changes).Settings());
    }

    [Fact]
    public void Or_a_refusal_with_the_cell_of_a_stray_text()
    {
        Dice dice = new(1);

        string folder = WriteSites(dice, [.. Enumerable.Range(0, Rows).Select(row => Row(dice, row, "rare"))]);

        Question(folder).ShouldMatch(@"\.csv, line \d+: found 'unknown' in column note");
    }

    /// <summary>A small site has as many grades as rows, and only few rows have a gap or a text.</summary>
    private static string[] Row(Dice dice, int row, string target)
    {
        string y = target switch
        {
            "amounts" => Key.Text(Math.Round(dice.Normal(), 2)),
            "prices" => $"{dice.Between(1000, 90_000)}",
            "rare" => row % 20 == 7 ? "1" : "0",
            "words" => dice.Pick("cat", "dog", "eel"),
            "five codes" => $"{row % 5}",
            "twelve codes" => $"{row % 12}",
            _ => $"{(row % 20 == 0 ? 4 + row / 20 % 3 : dice.Between(0, 3))}",
        };
        string dose = row % 50 == 49 ? "" : Key.Text(dice.Scale(1, 9));
        return [Key.Text(dice.Normal()), $"{1000 + row}", $"g{row % 17}", dose, row == 200 ? "unknown" : Key.Text(dice.Normal()), y];
    }

    private static FirstExperiment First(string data, params string[] changes) => new(data, null, Time: 100) { Changes = changes };

    /// <summary>Cuts the rows into a small site and three others, and gives each a drawn name and its own order of columns.</summary>
    private string WriteSites(Dice dice, string[][] rows)
    {
        string folder = $"split-{_folders++}";
        int[] cuts = [0, dice.Between(12, 18), dice.Between(60, 100), dice.Between(140, 200), Rows];
        int[] names = [.. Enumerable.Range(0, Sites).OrderBy(_ => dice.Normal())];
        for (int site = 0; site < Sites; site++)
        {
            int[] order = [.. Enumerable.Range(0, s_columns.Length).OrderBy(_ => dice.Normal())];
            IEnumerable<string[]> lines = rows[cuts[site]..cuts[site + 1]].Prepend(s_columns);
            _bench.Write(
                $"{folder}/sites/{names[site]}.csv",
                string.Join('\n', lines.Select(row => string.Join(',', order.Select(k => row[k]))))
            );
        }
        return folder;
    }

    /// <summary>The file without its first line, which has its path.</summary>
    private string New(string folder, string[] changes) =>
        First("sites", changes).Text(_bench[$"{folder}/new.yaml"], new()).Split('\n', 2)[1];

    /// <summary>The question that the rows leave open; null for none, whether or not they have other mistakes.</summary>
    private DataQuestion? Asked(FirstExperiment first, string folder)
    {
        Survey survey = new();
        Record.Exception(() => first.Write(_bench[$"{folder}/new.yaml"], survey))?.ShouldBeOfType<InputException>();
        return survey.OpenQuestion;
    }

    private string Question(string folder) => Should.Throw<InputException>(() => New(folder, [])).Message;
}
