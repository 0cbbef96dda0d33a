using System.Globalization;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>Formulas, several models and the first table, on the three tables of examples/study. tests/data/study has R's values.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed partial class A_study_by_formulas : IDisposable
{
    private static readonly JsonNode s_r = JsonNode.Parse(File.ReadAllText(Repository.Data("study", "r.json")))!;

    private readonly Shell _shell = new();

    public A_study_by_formulas()
    {
        _shell.CopyAll(Path.Combine(Repository.Root, "examples", "study"));
        // Unlike the example's models, two of these need crp, which some rows lack.
        _shell.Write("run.yaml", _shell.Read("run.yaml").Replace("age + sex", "age + sex + log(crp)"));
        _shell.Write("one.yaml", "problem: { data: tables, loss: logistic }\ngraph: complete:3\nmethod: newton\n");
    }

    public static TheoryData<string> Formulas => [.. s_r["fits"]!.AsArray().Select(fit => (string)fit!["formula"]!)];

    public void Dispose() => _shell.Dispose();

    [Theory]
    [MemberData(nameof(Formulas))]
    public void Gives_the_fit_and_the_predictions_of_R(string formula)
    {
        JsonNode r = OfR(formula);

        Run(formula, $"problem.loss={r["loss"]}");

        ShouldEqualR("out", formula);
        if (r["first_prediction"] is not { } fitted)
            return;
        Well("score", "out", "tables/bern.csv", "--out", "new.csv");
        Dictionary<string, string> first = Rows("new.csv")[0];
        Number(first[(string)r["loss"]! == "logistic" ? "score" : "prediction"]).ShouldBe((double)fitted, 1e-5 * (double)fitted);
    }

    [Fact]
    public void Names_its_features_and_takes_another_reference()
    {
        Run("died ~ sex * log(crp) + factor(stage) + site", "problem.reference=[stage=2, site=oslo]");

        Rows("out/coefficients.csv")
            .Select(row => row["feature"])
            .ShouldBe(["(Intercept)", "sex=M", "log(crp)", "stage=1", "stage=10", "site=bern", "site=graz", "sex=M:log(crp)"]);
    }

    [Theory]
    [InlineData("dadao")]
    [InlineData("fedavg", "graph=null")]
    public void Serves_other_methods(string method, params string[] more)
    {
        const string Formula = "died ~ sex * treated + log(crp)";
        string[] common = ["problem.standardise=true", "problem.l2=0.1", "clients.weights=samples"];
        Run(Formula, common);
        JsonNode exact = Coefficients();

        Run(Formula, [.. common, $"method={method}", "stop.time=600", .. more]);

        Coefficients().AsObject().ShouldAllBe(each => Math.Abs((double)each.Value! - (double)exact[each.Key]!) < 0.02);

        JsonNode Coefficients() => JsonNode.Parse(_shell.Read("out/model.json"))!["outputs"]![0]!["coefficients"]!;
    }

    [Fact]
    public void Serves_an_online_learner()
    {
        _shell.Write("one.yaml", "problem: { stream: { file: tables/bern.csv, loss: logistic }, standardise: true }\nmethod: sea-omd\n");

        Run("died ~ sex * age");

        _shell.Read("out/model.json").ShouldContain("sex=M:age");
        Well("score", "out", "tables/graz.csv");
    }

    [Theory]
    [InlineData("died ~ age +", "character 13: found the end")]
    [InlineData("died ~ (age + sex", "')' for the bracket at character 8")]
    [InlineData("died ~ system(age)", "character 8: found 'system(age)', expected log, sqrt, exp or I")]
    [InlineData("died ~ age^2", "I(age^2) for a power")]
    [InlineData("died ~ log10(age)", "I(log(x)/log(10))")]
    [InlineData("died ~ relevel(sex, ref = \"M\")", "problem.reference")]
    [InlineData("died ~ I(sex == \"M\")", "a column of texts stands alone")]
    [InlineData("died ~ sex %in% stage", "a:b for b %in% a")]
    [InlineData("died ~ poly(age, 2)", "poly(x, 2, raw = TRUE)")]
    [InlineData("died ~ poly(age, 11, raw = TRUE)", "from 1 to 10")]
    [InlineData("died ~ cut(age, 3)", "3 to 100 different breaks")]
    [InlineData("died ~ cut(age, c(0, 60, 99), labels = FALSE)", "no other arguments")]
    [InlineData("died ~ cut(age, c(0, 60, 99))", "a column that is not dropped", "problem.drop=age")]
    [InlineData("died ~ age + strata(sex)", "factor(…) instead of strata")]
    [InlineData("Surv(months, died) ~ age * strata(sex)", "a:factor(b) + strata(b)", "problem.loss=cox")]
    [InlineData("Surv(age, months, died) ~ sex", "loss: poisson with offset(log(stop - start))", "problem.loss=cox")]
    [InlineData("cbind(died, 1 - visits) ~ age", "bern.csv, line…a count of 0 or more")]
    [InlineData("cbind(died, visits) ~ age", "problem.loss: logistic for cbind", "problem.loss=poisson")]
    [InlineData("cbind(died, visits) ~ age", "no cbind, or method: newton", "method=dadao")]
    [InlineData("died ~ age / sex", "character 12…a + a:b…arithmetic goes into I(")]
    [InlineData("died ~ ns(age, df = 3)", "Boundary.knots")]
    [InlineData("died ~ . - agee", "no column 'agee'…did you mean 'age'")]
    [InlineData("died ~ log(sex)", "character 12: found 'sex', expected a column of numbers")]
    [InlineData("died ~ log(visits)", "bern.csv, line…log(visits) is -Infinity")]
    [InlineData("died ~ age + died", "another column than the outcome")]
    [InlineData("died ~ age", "problem.bias", "problem.bias=false")]
    [InlineData("Surv(months, died) ~ age", "the baseline hazard of cox", "problem.loss=cox", "problem.bias=true")]
    [InlineData("Surv(months, sex) ~ age", "the labels F, M…problem.positive", "problem.loss=cox")]
    [InlineData("Surv(crp, died) ~ age", "column crp has gaps", "problem.loss=cox", "problem.missing=mean")]
    [InlineData("died ~ age", "column crp has gaps", "problem.row-weights=crp", "problem.missing=mean")]
    [InlineData("died ~ age", "died as in problem.formula", "problem.target=treated")]
    [InlineData("died ~ site", "no column 'site'", "problem.data=tables/bern.csv")]
    [InlineData("died ~ offset(age) + sex", "no offset, or method: newton", "method=dadao")]
    public void Or_is_refused_in_one_line(string formula, string expected, params string[] changes) =>
        _shell.ShouldRefuse(expected, _shell.Inside, Arguments(formula, changes));

    [Fact]
    public void Counts_the_values_that_it_drops_or_fills()
    {
        Run("died ~ crp").Error.ShouldContain("17 of 440 rows are not used");
        Run("died ~ log(crp)", "problem.missing=mean").Error.ShouldContain("17 missing values are filled with the mean");
        Well("score", "out", "tables").Error.ShouldNotContain("no prediction");
    }

    [Fact]
    public void Begins_with_the_first_table_of_R()
    {
        Run("died ~ age + sex + log(crp)");

        List<Dictionary<string, string>> rows = Rows("out/descriptives.csv");
        foreach (int outcome in (int[])[0, 1])
        {
            Cell("age", "", $"{outcome}", "count").ShouldBe(Expected("rows", outcome));
            Cell("age", "", $"{outcome}", "mean").ShouldBe(Expected("mean_age", outcome), 1e-9);
            Cell("age", "", $"{outcome}", "standard_deviation").ShouldBe(Expected("sd_age", outcome), 1e-9);
            Cell("sex", "M", $"{outcome}", "count").ShouldBe(Expected("men", outcome));
        }
        Cell("crp", "", "", "missing").ShouldBe(17);
        rows.Select(row => row["column"]).Distinct().ShouldBe(["died", "age", "sex", "crp"]);
        _shell.Read("out/report.html").ShouldContain("The first table");

        double Cell(string column, string level, string outcome, string name) =>
            Number(rows.Single(row => (row["column"], row["level"], row["outcome"]) == (column, level, outcome))[name]);

        static double Expected(string name, int outcome) => (double)s_r["first_table"]![name]![outcome]!;
    }

    [Fact]
    public void Names_a_site_with_another_unit_or_other_words()
    {
        Run("died ~ age + sex + site").Error.ShouldNotContain("check");
        _shell.Write("tables/graz.csv", _shell.Read("tables/graz.csv").Replace(",F,", "0,F,").Replace(",M,", "0,M,"));
        _shell.Write("tables/oslo.csv", _shell.Read("tables/oslo.csv").Replace(",F,", ",f,").Replace(",M,", ",m,"));

        string[] notes = [.. Run("died ~ age + sex").Error.Split('\n').Where(line => line.Contains("check"))];

        notes.Length.ShouldBe(2);
        notes[0].ShouldMatch(@"mean of age is 6\d\d\.?\d* at site graz");
        notes[1].ShouldContain("level of sex that site oslo has: f, m");
    }

    [Theory]
    [InlineData("crp", "at site graz, and about", "died ~ log(crp)")]
    [InlineData("treated", "treated is 1 or 2 at site graz, and 0 or 1 elsewhere", "died ~ treated")]
    [InlineData("age", "site graz loses 139 of its 140 rows, most often for a gap in age", "died ~ sex + age")]
    [InlineData("died", "there is no event at graz", "Surv(months, died) ~ age", "problem.loss=cox")]
    [InlineData("sex", "gaps are a level of their own, ?, in sex", "died ~ sex", "problem.missing=mean")]
    [InlineData("stage", "", "died ~ age + site")]
    public void Notes_what_is_odd_at_one_site(string column, string note, string formula, params string[] changes)
    {
        Run(formula, changes).Error.ShouldNotContain("graz");
        Change("graz", column, (cell, row) => column switch
            {
                "crp" => cell == "NA" ? cell : $"{cell}e-1",
                "treated" => cell == "0" ? "1" : "2",
                "age" => row == 0 ? cell : "NA",
                "sex" => row < 20 ? "" : cell,
                "stage" => $"0{cell}",
                _ => "0",
            });

        Run(formula, changes).Error.ShouldContain(note);
    }

    [Fact]
    public void Wants_a_column_site_everywhere_or_nowhere()
    {
        _shell.Write("tables/graz.csv", _shell.Read("tables/graz.csv").Replace("stage", "site"));

        _shell.ShouldRefuse("graz.csv…a column 'site', unlike bern.csv", _shell.Inside, Arguments("died ~ site", []));
    }

    [Theory]
    [InlineData("false")]
    [InlineData("true")]
    public void Takes_no_constant_weight_for_a_feature(string standardise)
    {
        foreach (string site in (string[])["bern", "graz", "oslo"])
            Change(site, "visits", (_, _) => "2");

        Run("died ~ age", "problem.row-weights=visits", $"problem.standardise={standardise}").Error.ShouldNotContain("visits");
    }

    [Fact]
    public void Numbers_its_predictions_where_rows_are_left_out()
    {
        Run("died ~ crp");

        Well("score", "out", "tables", "--out", "new.csv");

        IEnumerable<Dictionary<string, string>> all = ((string[])["bern", "graz", "oslo"]).SelectMany(site => Rows($"tables/{site}.csv"));
        Rows("new.csv")
            .Select(row => (row["row"], row["target"]))
            .ShouldBe(all.Index().Select(row => ($"{row.Index + 1}", row.Item["crp"] == "NA" ? "" : row.Item["died"])));
    }

    [Fact]
    public void Leaves_no_old_model_beside_the_new_ones()
    {
        Well("run", "run.yaml", "--out", "out", "--set", "problem.formula=died ~ age").Error.ShouldContain("problem.formula has no effect");
        _shell.Read("out/report.html").ShouldContain("adjusted, survival: 17 of 440 rows are not used");
        _shell.ShouldRefuse("one of its models…adjusted", _shell.Inside, ["score", "out", "tables"]);
        _shell.Write("out/crude/mine.txt", "kept");

        Well("run", "run.yaml", "--out", "out", "--set", "models.survival=null");
        Directory.GetFiles(_shell["out/survival"]).ShouldBeEmpty();
        _shell.Read("out/survival/earlier/coefficients.csv").ShouldContain("treated");
        Run("died ~ age").Error.ShouldContain($"are kept in {Path.Combine("out", "crude", "earlier")}");
        IEnumerable<string> ofModels = Directory.GetDirectories(_shell["out"]).Except(Directory.GetDirectories(_shell["out"], "earlier*"));
        ofModels.SelectMany(Directory.GetFiles).Select(Path.GetFileName).ShouldBe(["mine.txt"]);
    }

    [Fact]
    public void Fits_several_models_again_from_its_own_record()
    {
        Well("run", "run.yaml", "--out", "out").Out.ShouldMatch(@"model +crude +adjusted +survival");
        Well("run", "out/experiment.yaml", "--out", "again");

        foreach (string folder in (string[])["out", "again"])
        {
            ShouldEqualR($"{folder}/crude", "died ~ treated");
            ShouldEqualR($"{folder}/adjusted", "died ~ treated + age + sex + log(crp) + site");
            ShouldEqualR($"{folder}/survival", "Surv(months, died) ~ treated + age + sex + log(crp)");
        }
        _shell.Read("out/report.html").ShouldContain("side by side");
        File.Exists(_shell["out/model.json"]).ShouldBeFalse();
    }

    [Fact]
    public void Leaves_out_a_model_that_is_null()
    {
        Well("run", "run.yaml", "--set", "models.adjusted=null", "--out", "out");

        JsonNode.Parse(_shell.Read("out/summary.json"))!["models"]!.AsObject().Select(model => model.Key).ShouldBe(["crude", "survival"]);
        _shell.Read("out/experiment.yaml").ShouldNotContain("adjusted");
    }

    [Fact]
    public void Lets_a_site_guard_the_rows_that_only_some_models_use()
    {
        Well("invite", "run.yaml", "--seeds", "127.0.0.1:4053", "--out", "study.gossip");
        string[] join = ["join", "study.gossip", "--data", "tables/oslo.csv", "--name", "oslo", "--dry-run"];

        // Two rows of this site lack crp, which the crude model does not need.
        const string Cell = "only 2 rows that tell the models crude and adjusted apart (one of them drops the rows without 'crp')";
        _shell.ShouldRefuse(Cell, _shell.Inside, join);
        // They differ in a class or a level, so each is a cell of its own.
        _shell.ShouldRefuse("only 1 row that", _shell.Inside, [.. join, "--min-count", "2"]);
        Well([.. join, "--min-count", "1"]);
    }

    [Fact]
    public void Lets_no_model_take_a_column_that_a_site_drops()
    {
        const string Models = "models={ all: { target: died, missing: drop, drop: months } }";
        Well("invite", "one.yaml", "--set", Models, "--seeds", "127.0.0.1:4053", "--out", "study.gossip");

        Well("join", "study.gossip", "--data", "tables/bern.csv", "--name", "bern", "--dry-run", "--set", "problem.drop=visits")
            .Out.ShouldMatch(@"feature columns: age, sex, stage, crp, treated\r?\n");
    }

    [Theory]
    [InlineData("models={ ../up: {} }", "a new name for a folder")]
    [InlineData("models={ a: {}, A: {} }", "a new name for a folder")]
    [InlineData("models.crude.data=other.csv", "the key 'data'")]
    [InlineData("models.crude.l2=-1", "models.crude.l2")]
    [InlineData("method=dadao", "newton or lbfgs for models")]
    [InlineData("problem.reference=[sex=M]", "a factor in died ~ treated…models.crude.formula")]
    public void Refuses_models_in_one_line(string change, string expected) =>
        _shell.ShouldRefuse(expected, _shell.Inside, ["run", "run.yaml", "--set", change]);

    [Fact]
    public void Is_what_gossip_new_writes_for_newton()
    {
        Well("new", "tables", "--target", "died", "--purpose", "estimates", "--out", "new.yaml");

        Well("run", "new.yaml", "--set", "problem.drop=[months, visits]", "--out", "out");

        ShouldEqualR("out", "died ~ . - months - visits");
    }

    [Fact]
    public void Lets_a_site_guard_its_columns_its_terms_and_its_classes()
    {
        Invite("died ~ age + sex + factor(stage) + site");
        string all = Well(DryRun("--columns", "died,age,sex,stage")).Out;
        all.ShouldNotContain("visits");
        all.ShouldContain("in class 1: F (");
        // Each sex has more than 45 rows at this site, but not in each class.
        Invite("died ~ age + sex");
        _shell.ShouldRefuse("rows with sex=F and died=1", _shell.Inside, DryRun("--min-count", "45"));
        Invite("Surv(months, died) ~ cut(age, c(0, 65, Inf)) + strata(sex)", "cox");
        _shell.ShouldRefuse("the study uses 'age', 'sex'", _shell.Inside, DryRun("--columns", "months,died"));
        Well(DryRun("--columns", "months,died,age,sex")).Out.ShouldNotContain("F (");
        Invite("cbind(died, visits) ~ sex");
        _shell.ShouldRefuse("the study uses 'visits'", _shell.Inside, DryRun("--columns", "died,sex"));

        Invite("died ~ sex:I(age > 85)");
        _shell.ShouldRefuse("the same value of 'sex=M:I(age > 85)=TRUE' in all rows but", _shell.Gossip, DryRun("--min-count", "10"));

        void Invite(string formula, string loss = "logistic") =>
            Well([
                "invite",
                "one.yaml",
                "--seeds",
                "127.0.0.1:4053",
                "--out",
                "study.gossip",
                .. Arguments(formula, [$"problem.loss={loss}"])[4..],
            ]);

        static string[] DryRun(params string[] guards) =>
            ["join", "study.gossip", "--data", "tables/bern.csv", "--name", "bern", "--dry-run", .. guards];
    }

    private static JsonNode OfR(string formula) => s_r["fits"]!.AsArray().Single(fit => (string)fit!["formula"]! == formula)!;

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static string[] Arguments(string formula, string[] changes) =>
        [
            "run",
            "one.yaml",
            "--out",
            "out",
            .. changes.Append($"problem.formula='{formula}'").SelectMany(change => (string[])["--set", change]),
        ];

    private Finished Run(string formula, params string[] changes) => Well(Arguments(formula, changes));

    private Finished Well(params string[] arguments)
    {
        Finished finished = _shell.Inside(arguments);
        finished.Code.ShouldBe(0, finished.Error);
        return finished;
    }

    private void ShouldEqualR(string folder, string formula) => ShouldEqual(folder, OfR(formula));

    private void ShouldEqual(string folder, JsonNode r)
    {
        JsonNode fit = JsonNode.Parse(_shell.Read($"{folder}/summary.json"))!["fit"]!;
        JsonNode[] found = [.. fit["coefficients"]!.AsArray().OfType<JsonNode>().Where(each => each["state"] is null)];
        ((int)fit["rows"]!, found.Length).ShouldBe(((int)r["rows"]!, r["estimates"]!.AsArray().Count));
        foreach ((int k, JsonNode each) in found.Index())
        {
            double error = (double)r["errors"]![k]!;
            ((double)each["estimate"]!).ShouldBe((double)r["estimates"]![k]!, 1e-4 * error, (string)each["name"]!);
            ((double)each["standard_error"]!).ShouldBe(error, 1e-4 * error, (string)each["name"]!);
        }
    }

    /// <summary>Rewrites the cells of one column at a site, given each with the index of its row.</summary>
    private void Change(string site, string column, Func<string, int, string> by)
    {
        string[][] lines = [.. File.ReadLines(_shell[$"tables/{site}.csv"]).Select(line => line.Split(','))];
        int k = Array.IndexOf(lines[0], column);
        foreach ((int row, string[] cells) in lines.Skip(1).Index())
            cells[k] = by(cells[k], row);
        _shell.Write($"tables/{site}.csv", string.Concat(lines.Select(cells => $"{string.Join(',', cells)}\n")));
    }

    private List<Dictionary<string, string>> Rows(string file)
    {
        string[][] lines = [.. File.ReadLines(_shell[file]).Select(line => line.Split(','))];
        return [.. lines.Skip(1).Select(cells => lines[0].Zip(cells).ToDictionary())];
    }
}
