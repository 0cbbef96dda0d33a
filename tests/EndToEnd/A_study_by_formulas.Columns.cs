using System.Globalization;
using System.Text.Json.Nodes;
using Parquet.Serialization;

namespace Gossip.EndToEnd.Tests;

/// <summary>What the columns of a study mean: truth values, levels, strata, clusters, weights, and the codes of the outcome.</summary>
public sealed partial class A_study_by_formulas
{
    private const string Slopes = "log(crp) ~ treated + treated:age";
    private static readonly string[] s_sites = ["bern", "graz", "oslo"];
    private static readonly string[] s_pooledCox = ["problem.data=all.csv", "problem.loss=cox"];

    [Theory]
    [InlineData("slopes", Slopes)]
    [InlineData("means", "log(crp) ~ 0 + factor(treated) + age")]
    [InlineData("outcome", "I(1 - treated) ~ age")]
    [InlineData("relevelled", "age ~ treated", "problem.reference=[treated=true]")]
    public async Task Takes_true_and_false_for_a_factor_in_every_format(string fit, string formula, params string[] changes)
    {
        Patient[] all = [.. s_sites.SelectMany(site => Rows($"tables/{site}.csv")).Select(Patient.Of)];
        _shell.Write("all.csv", Csv(all, "TRUE", "FALSE"));
        _shell.Write("all.jsonl", string.Concat(all.Select(row => $"{System.Text.Json.JsonSerializer.Serialize(row)}\n")));
        await ParquetSerializer.SerializeAsync(all, _shell["all.parquet"], cancellationToken: TestContext.Current.CancellationToken);
        _shell.Write("mixed/a.csv", Csv(all[..100], "1", "0"));
        _shell.Write("mixed/b.csv", Csv(all[100..200], "True", "False"));
        _shell.Write("mixed/c.csv", Csv(all[200..], "true", "false"));

        foreach (string data in (string[])["all.csv", "all.jsonl", "all.parquet", "mixed"])
        {
            Run(formula, ["problem.loss=least-squares", $"problem.data={data}", .. changes]);
            ShouldEqual("out", s_r["pooled"]![fit]!);
        }
        string[] predictions = [.. ((string[])["all.csv", "all.jsonl", "all.parquet", "mixed"]).Select(Predictions)];
        predictions.Distinct().ShouldHaveSingleItem();

        static string Csv(Patient[] rows, string yes, string no) =>
            "age,crp,treated\n"
            + string.Concat(rows.Select(row => FormattableString.Invariant($"{row.age},{row.crp},{(row.treated ? yes : no)}\n")));
    }

    [Fact]
    public void Compares_the_numbers_of_a_factor_by_value_unless_they_are_codes()
    {
        foreach (string site in s_sites)
            Change(site, "stage", (cell, _) => (Number(cell) / 2).ToString(site == "graz" ? "F1" : "G", CultureInfo.InvariantCulture));
        _shell.Write("new.csv", "stage\n1\n1.0\n1e0\n");

        Run("age ~ factor(stage)", "problem.loss=least-squares", "problem.reference=[stage=0.50]");
        ShouldEqual("out", s_r["pooled"]!["doses"]!);
        Predictions("new.csv").Split('\n')[1..4].Distinct().ShouldHaveSingleItem();
        Run("age ~ factor(stage)", "problem.loss=least-squares", "problem.codes=stage");
        Rows("out/coefficients.csv").Count.ShouldBe(5);
        Predictions("new.csv").Split('\n')[1..4].Distinct().Count().ShouldBe(3);
    }

    [Fact]
    public void Keeps_clusters_whole_across_strata_and_ties_near_times()
    {
        WritePooledTable();
        const string Formula = "Surv(months, died) ~ treated + age";
        string[] clustered = [.. s_pooledCox, "method={ name: newton, cluster: id }"];

        Run($"{Formula} + strata(stage)", clustered);

        ShouldEqual("out", s_r["pooled"]!["clustered"]!);
        string[] cut = [.. clustered, "problem.client-column=stage"];
        _shell.ShouldRefuse("clusters of 'id'…strata(stage) in problem.formula", _shell.Inside, Arguments(Formula, cut));
        Run("died ~ age", "method={ name: newton, cluster: months }").Out.ShouldContain("clusters stay within sites");
    }

    [Fact]
    public void Keeps_the_reference_of_a_Cox_model_without_an_intercept()
    {
        WritePooledTable();

        Run("Surv(months, died) ~ 0 + factor(stage)", [.. s_pooledCox, "problem.reference=[stage=2]"]);

        ShouldEqual("out", s_r["pooled"]!["reference"]!);
        Well("score", "out", "all.csv");
    }

    [Theory]
    [InlineData("site", "", "problem.data=tables")]
    [InlineData("site and sex", " + strata(sex)", "problem.data=tables")]
    [InlineData("stage", "", "problem.client-column=stage")]
    [InlineData("none", "")]
    [InlineData("stage", " + strata(stage)", "problem.regulariser.l1=0.001")]
    public void Names_the_strata_of_every_Cox_table(string strata, string term, params string[] changes)
    {
        WritePooledTable();

        string said = Run($"Surv(months, died) ~ age{term}", [.. s_pooledCox, .. changes]).Out;

        said.ShouldContain($"Strata: {strata} (");
        said.ShouldContain(strata == "none" ? "the pooled fit in" : $"the pooled fit, stratified by {strata}, in");
        _shell.Read("out/report.html").ShouldContain($"Strata</th><td><span class=\"value\">{strata}<");
        Rows("out/coefficients.csv").ShouldHaveSingleItem()["strata"].ShouldBe(strata);
    }

    [Theory]
    [InlineData("0", "1", "1", "2", "died ~ age")]
    [InlineData("0", "1", "1", "2", "died ~ age", "problem.positive=1")]
    [InlineData("0", "1", "1", "2", "died ~ age", "problem.positive=1", "method=dadao")]
    [InlineData("0", "1", "1", "2", "died ~ age", "problem.loss=softmax")]
    [InlineData("0", "1", "1", "2", "Surv(months, died == 1) ~ age", "problem.loss=cox")]
    [InlineData("0", "1", "1", "2", "I(died > 0) ~ age")]
    [InlineData("no", "yes", "No", "Yes", "died ~ age", "problem.positive=yes")]
    public void Stops_a_site_that_codes_the_outcome_differently(
        string no,
        string yes,
        string otherNo,
        string otherYes,
        string formula,
        params string[] changes
    )
    {
        foreach (string site in s_sites)
            Change(site, "died", (cell, _) => site == "graz" ? (cell == "0" ? otherNo : otherYes) : (cell == "0" ? no : yes));

        string classes = $"{no}, {yes} at bern, oslo; {otherNo}, {otherYes} at graz";
        _shell.ShouldRefuse($"column 'died' ({classes})…recode the column at graz", _shell.Inside, Arguments(formula, changes));
    }

    /// <summary>The rows take their codes in turn. At graz, the rows from the sixth on first take one stray code each.</summary>
    [Theory]
    [InlineData("0 1 2", "1 2 3", "", "0, 1, 2 at bern, oslo; 1, 2, 3 at graz")]
    [InlineData("0 1 2", "1 2 3", "99", "0, 1, 2 at bern, oslo; 1, 2, 3, others at graz")]
    [InlineData("0 1 2", "1 2 3", "0", "1, 2, 3, others at graz")]
    [InlineData("0 1 2", "1 2 3", "1.5", "1, 2, 3, others at graz")]
    [InlineData("0 1", "1 2", "11 12 13 14 15 16 17 18 19 20", "0, 1 at bern, oslo; 1, 2, others at graz")]
    [InlineData("0 1 2 9", "1 2 3 9", "", "1, 2, 3, 9 at graz")]
    [InlineData("0 0.5 1", "1 1.5 2", "", "0, 0.5, 1 at bern, oslo; 1, 1.5, 2 at graz")]
    [InlineData("0 1 2 3 4 5 6 7 8 9 10 11", "1 2 3 4 5 6 7 8 9 10 11 12", "", "at bern, oslo; 1, 2, 3")]
    [InlineData("0 1 2 3 4 5 6 7 8 9 10 11", "1 2 3 4 5 6 7 8 9 10 11 12", "", "at bern, oslo; 1, 2, 3", "method=dadao")]
    public void Stops_a_site_that_counts_its_codes_from_one(string usual, string own, string strays, string told, params string[] changes)
    {
        string[] rare = strays.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        foreach (string site in s_sites)
        {
            string[] codes = (site == "graz" ? own : usual).Split(' ');
            Change(site, "died", (_, row) => (site == "graz" ? rare.ElementAtOrDefault(row - 5) : null) ?? codes[row % codes.Length]);
        }

        _shell.ShouldRefuse($"{told}…recode the column at graz", _shell.Inside, Arguments("I(died == 1) ~ age", changes));
    }

    [Fact]
    public void Compares_the_codes_of_the_others_beside_a_site_with_measurements()
    {
        const string Formula = "I(died > 0.5) ~ age";
        Change("oslo", "died", (_, row) => FormattableString.Invariant($"{row / 100.0}"));
        Run(Formula).Error.ShouldContain("0, 1 at bern, graz; many or rare values at oslo");

        Change("graz", "died", (cell, _) => cell == "0" ? "1" : "2");
        _shell.ShouldRefuse("0, 1 at bern; 1, 2 at graz…recode the column at graz", _shell.Inside, Arguments(Formula, []));
    }

    /// <summary>All sites have the counts 0 to 3. The outer ones have 6 rows where they are told, and 4 where they are not.</summary>
    [Fact]
    public void Takes_counts_whose_rare_ends_differ_for_one_coding()
    {
        foreach (string site in s_sites)
            Change(site, "died", (_, row) => row is < 1 or > 10 ? $"{1 + row % 2}"
                : row <= (site == "graz" ? 4 : 6) ? "0"
                : "3");

        Run("I(died > 1) ~ age").Error.ShouldContain("0, 1, 2, others at bern, oslo; 1, 2, 3, others at graz");
    }

    [Theory]
    [InlineData("mean")]
    [InlineData("median")]
    public void Makes_a_level_of_the_gaps_beside_true_and_false(string missing)
    {
        // The means of the three levels are 2, 5 and 11.
        _shell.Write("gaps.csv", "x,y\nFALSE,1\nFALSE,3\nTRUE,4\nTRUE,5\nTRUE,6\nNA,10\nNA,12\n");

        Finished fit = Run("y ~ x", "problem.data=gaps.csv", "problem.loss=least-squares", $"problem.missing={missing}");

        fit.Error.ShouldContain("gaps are a level of their own, ?, in x");
        fit.Error.ShouldNotContain("are filled");
        Rows("out/coefficients.csv").Select(line => Number(line["coefficient"])).ShouldBe([2, 3, 9], 1e-6);
        Number(Predictions("gaps.csv").Split('\n')[7].Split(',')[0]).ShouldBe(11, 1e-6);
    }

    [Fact]
    public void Scores_near_times_as_tied()
    {
        Run("Surv(months, died) ~ age", "problem.loss=cox");
        _shell.Write("new.csv", "age,months,died\n70,1,1\n80,1.000000000001,1\n60,2,1\n");

        ((double)JsonNode.Parse(Well("score", "out", "new.csv", "--json").Out)!["concordance"]!).ShouldBe(1, 1e-9);
    }

    [Fact]
    public void Lets_a_site_lack_a_class_that_another_has_beside_all_others()
    {
        Change("graz", "died", (cell, row) => row % 9 == 0 && cell == "0" ? "2" : cell);

        _shell.ShouldRefuse("0, 1, 2 at graz…if each means the same at all sites", _shell.Inside, Arguments("died ~ treated", []));
        Run("died ~ treated", "problem.positive=1").Error.ShouldContain("0, 1 at bern, oslo; 0, 1, 2 at graz");

        ShouldEqualR("out", "died ~ treated");
    }

    [Fact]
    public void Fits_each_model_to_the_sites_that_have_measured_its_columns()
    {
        Change("graz", "crp", (_, _) => "NA");

        Finished all = Well("run", "run.yaml", "--out", "all");
        File.Delete(_shell["tables/graz.csv"]);
        Well("run", "run.yaml", "--set", "graph=complete:2", "--out", "two");

        all.Error.ShouldContain("adjusted: there is no complete row at graz");
        all.Out.ShouldMatch(@"strata +site");
        ShouldEqualR("all/crude", "died ~ treated");
        foreach (string file in (string[])["adjusted/coefficients.csv", "survival/coefficients.csv"])
            Rows($"all/{file}").Select(Estimate).ShouldBe(Rows($"two/{file}").Select(Estimate), 1e-9);

        static double Estimate(Dictionary<string, string> line) => Number(line["coefficient"]);
    }

    [Fact]
    public void Weighs_its_first_table_as_if_rows_were_repeated()
    {
        Run("died ~ age + sex", "problem.row-weights=visits");

        List<Dictionary<string, string>> rows = Rows("out/descriptives.csv");
        JsonNode r = s_r["weighted"]!;
        Dictionary<string, string> age = rows.First(row => row["column"] == "age");
        (Number(age["count"]), age["rows"]).ShouldBe(((double)r["count"]!, "440"));
        Number(age["mean"]).ShouldBe((double)r["mean_age"]!, 1e-9);
        Number(age["standard_deviation"]).ShouldBe((double)r["sd_age"]!, 1e-9);
        Number(rows[0]["mean"]).ShouldBe((double)r["died"]!, 1e-9);
        Number(rows.Single(row => (row["level"], row["outcome"]) == ("M", "1"))["count"]).ShouldBe((double)r["men_died"]!);
    }

    [Theory]
    [InlineData("died ~ age", "loss")]
    [InlineData("log(1 + died) ~ age", "rmse", "problem.loss=least-squares")]
    [InlineData("Surv(months, died) ~ age", "concordance", "problem.loss=cox")]
    public void Predicts_rows_without_an_outcome_and_measures_the_others(string formula, string measure, params string[] changes)
    {
        Run(formula, changes);
        double ofBern = (double)Score("tables/bern.csv")[measure]!;
        string[] before = [.. Predictions("tables").Split('\n').Select(line => line.Split(',')[0])];
        Change("graz", "died", (_, row) => row % 2 == 0 ? "" : "NA");
        _shell.Write("tables/oslo.csv", _shell.Read("tables/oslo.csv").Replace("died", "other"));

        JsonNode score = Score("tables");

        ((int)score["rows"]!, (int)score["measured_rows"]!, (double)score[measure]!).ShouldBe((440, 180, ofBern));
        Predictions("tables").Split('\n').Select(line => line.Split(',')[0]).ShouldBe(before);
        Rows("predicted.csv").Count(row => row["target"] == "").ShouldBe(260);
        Score("tables/graz.csv").AsObject().Select(each => each.Key).ShouldNotContain(measure);

        JsonNode Score(string data) => JsonNode.Parse(Well("score", "out", data, "--json").Out)!;
    }

    [Theory]
    [InlineData("died ~ age + `1`")]
    [InlineData("Surv(months, died) ~ age + age:log(months)", "problem.loss=cox")]
    public void Predicts_with_a_column_that_is_named_by_a_number_or_is_also_the_time(string formula, params string[] changes)
    {
        foreach (string file in s_sites.Select(site => $"tables/{site}.csv"))
            _shell.Write(file, _shell.Read(file).Replace("visits", "1"));

        Run(formula, changes);

        Predictions("tables").Count(letter => letter == '\n').ShouldBe(1 + 440);
    }

    [Theory]
    [InlineData(" ", "")]
    [InlineData("\t", "patient ")]
    [InlineData(",", "a, ")]
    public void Reads_the_tables_of_write_table_with_their_row_names(string separator, string name)
    {
        foreach (string file in s_sites.Select(site => $"tables/{site}.csv"))
        {
            IEnumerable<string> lines = File.ReadAllLines(_shell[file])
                .Select(line =>
                    string.Join(separator, line.Split(',').Select(cell => cell != "NA" && char.IsLetter(cell[0]) ? $"\"{cell}\"" : cell))
                )
                .Select((line, row) => row == 0 ? line : $"\"{name}{row}\"{separator}{line}");
            File.WriteAllLines(_shell[file], lines);
        }

        Run("died ~ . - months - visits").Error.ShouldContain("R's row names");

        ShouldEqualR("out", "died ~ . - months - visits");
    }

    [Fact]
    public void Moves_a_result_aside_that_somebody_has_edited()
    {
        Run("died ~ age");
        Run("died ~ age").Error.ShouldNotContain("earlier");
        File.AppendAllText(_shell["out/coefficients.csv"], "my remark\n");
        File.SetLastWriteTimeUtc(_shell["out/coefficients.csv"], DateTime.UtcNow.AddMinutes(1));

        Run("died ~ age");

        _shell.Read("out/earlier/coefficients.csv").ShouldEndWith("my remark\n");
    }

    private string Predictions(string data)
    {
        Well("score", "out", data, "--out", "predicted.csv");
        return _shell.Read("predicted.csv");
    }

    /// <summary>The table that tests/data/study/make.R calls <c>one</c>.</summary>
    private void WritePooledTable()
    {
        IEnumerable<string> lines =
            from each in s_sites.SelectMany(site => Rows($"tables/{site}.csv")).Index()
            let row = each.Item
            let months = Number(row["age"]) * 1.37 + Number(row["months"]) / 12 - Number(row["age"]) * 1.37
            select FormattableString.Invariant(
                $"{each.Index / 3},{row["age"]},{row["stage"]},{row["treated"] == "1"},{months},{row["died"]}"
            );
        File.WriteAllLines(_shell["all.csv"], lines.Prepend("id,age,stage,treated,months,died"));
    }

    /// <summary>A row whose properties are named as the columns are.</summary>
    private sealed class Patient
    {
        public double age { get; set; }

        public double? crp { get; set; }

        public bool treated { get; set; }

        public static Patient Of(Dictionary<string, string> row) =>
            new()
            {
                age = Number(row["age"]),
                crp = row["crp"] == "NA" ? null : Number(row["crp"]),
                treated = row["treated"] == "1",
            };
    }
}
