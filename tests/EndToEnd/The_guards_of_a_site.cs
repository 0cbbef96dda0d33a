using System.Net;
using System.Net.Sockets;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class The_guards_of_a_site : IDisposable
{
    private static readonly string[] s_dryRun = ["join", "run.gossip", "--data", "own.csv", "--name", "bern", "--dry-run"];

    private readonly Shell _shell = new();

    /// <summary>The seed of the invitation. It only shows whether somebody has called.</summary>
    private readonly TcpListener _seed = new(IPAddress.Loopback, 0);

    public The_guards_of_a_site()
    {
        _seed.Start();
        Paper.Write(_shell["run.yaml"], "problem: { data: absent.csv, target: y, loss: logistic }\ngraph: ring:3\nmethod: newton\n");
    }

    public void Dispose()
    {
        _seed.Dispose();
        _shell.Dispose();
    }

    [Theory]
    [InlineData(1, "problem.categories=1000")]
    [InlineData(2, "problem.categories=auto")]
    [InlineData(5, "problem.categories=auto")]
    [InlineData(1, "problem.categories=1000", "problem.test=0.95")]
    [InlineData(2, "problem.target=x", "problem.loss=softmax")]
    public void Refuse_ids_whatever_the_invitation_says(int visits, params string[] changes)
    {
        Invite(changes);
        WriteTable(120, row => $"P-{row / visits}");

        ShouldRefuse($"ids in column 'x': most of its {120 / visits} levels");

        DryRun("--allow-ids", "x", "--min-count", "1").Out.ShouldContain("P-");
    }

    [Theory]
    [InlineData("", "problem.missing=mean")]
    [InlineData("", "problem.missing=indicator")]
    [InlineData("NA")]
    [InlineData("n/a", "problem.not-missing=n/a")]
    public void Refuse_ids_in_a_column_that_is_mostly_empty(string gap, params string[] changes)
    {
        Invite(changes);
        WriteTable(300, row => row < 20 ? $"P-{row}" : gap);

        ShouldRefuse("ids in column 'x': most of its 20 levels");
    }

    [Theory, InlineData(1), InlineData(2), InlineData(3)]
    public void Pass_for_predictions_with_levels_that_are_rare_in_a_class_or_nearly_the_same(int seed)
    {
        Random random = new(seed);
        Invite("purpose=predictions", "method=lbfgs");
        File.WriteAllLines(_shell["own.csv"], ["age,work,job,y", .. Enumerable.Range(0, 600).Select(Draw)]);

        string told = DryRun().Out;

        told.ShouldContain("idle");
        told.ShouldNotContain("jobless");
        told.ShouldNotContain("sailor");

        string Draw(int row) =>
            $"{random.Next(20, 70)},"
            + (
                row < 40 ? "idle,"
                : row < 60 ? "sailor,"
                : $"w{Skewed()},"
            )
            + (row < 41 ? "jobless," : $"j{Skewed()},")
            + (row is >= 40 and < 60 ? row == 50 : row % 4 == 0);

        int Skewed() => (int)(-1.5 * Math.Log(1 - random.NextDouble()));
    }

    [Fact]
    public void Show_that_a_recorded_least_accuracy_is_not_masked()
    {
        const string Line = "this site's own accuracy";
        Paper.Write(_shell["run.yaml"], "problem: { data: absent.csv, target: y, loss: logistic }\nmethod: fedavg\n");
        WriteTable(40, row => $"{row % 2}");
        string[] masked = ["clients.count=3", "exchange.secure=true", "stop.time=10"];

        Invite(masked);
        DryRun().Out.ShouldNotContain(Line);
        Invite([.. masked, "record.measures=[accuracy-least]"]);
        DryRun().Out.ShouldContain(Line);
    }

    [Fact]
    public void Take_a_category_with_a_tail_of_rare_levels_for_no_ids()
    {
        Invite();
        WriteTable(300, row => row < 20 ? $"country {row}" : "home");

        ShouldRefuse("categories of 'x' with fewer than 3 rows");
        DryRun("--min-count", "1");
    }

    [Fact]
    public void Let_only_the_named_columns_leave()
    {
        Invite();
        WriteTable(40, row => $"{row % 2}");

        ShouldRefuse("the study uses 'x', expected only the columns of --columns", "--columns", "age,y");
        ShouldRefuse("the study uses 'y'", "--columns", "age,x");
        DryRun("--columns", "age,y", "--set", "problem.drop=x").Out.ShouldContain("feature columns: age\n");
    }

    [Theory]
    [InlineData("rare", "usual", "categories of 'x' with fewer than 3 rows: rare (2)")]
    [InlineData("1", "0", "the same value of 'x' in all rows but 2")]
    [InlineData("1", "2", "the same value of 'x' in all rows but 2")]
    [InlineData("true", "false", "the same value of 'x' in all rows but 2")]
    [InlineData("7", "", "only 2 values in 'x'", "problem.missing=mean")]
    [InlineData("", "7", "only 2 missing values in 'x'", "problem.missing=indicator")]
    [InlineData("", "7", "only 2 missing values in 'x'", "problem.missing=mean")]
    [InlineData("", "true", "only 2 missing values in 'x'", "problem.missing=mean", "problem.formula=y ~ age + x")]
    [InlineData("1", "0", "categories of 'x' with fewer than 3 rows: 1 (2)", "problem.target=x", "problem.drop=age")]
    [InlineData("4", "0", "the same value of 'x' in all rows but 2", "problem.target=x", "problem.loss=poisson", "problem.drop=age")]
    [InlineData("1", "0", "the same value of 'x'", "method=ad-psgd", "privacy.epsilon=1000", "stop.time=10")]
    public void Refuse_small_cells(string ofTwo, string ofOthers, string refusal, params string[] changes)
    {
        Invite(changes);
        WriteTable(40, row => row is 0 or 2 ? ofTwo : ofOthers);

        ShouldRefuse(refusal);

        DryRun("--min-count", "2");
    }

    /// <summary>The outcome y is 1 in the odd rows.</summary>
    [Theory]
    [InlineData("psychiatry", "surgery", "only 1 row with x=psychiatry and y=1")]
    [InlineData("1", "0", "only 1 row with x=1 and y=1")]
    [InlineData("1", "2", "only 1 row with x=1 and y=1", "problem.loss=poisson")]
    [InlineData("true", "false", "only 1 row with x=1 and y=1", "method=dadao", "problem.l2=0.1")]
    [InlineData("1", "0", "only 1 row with x=1 and y=1", "method=ad-psgd", "privacy.epsilon=1000", "stop.time=10")]
    [InlineData("", "7", "only 1 row with x=? and y=1", "problem.missing=indicator")]
    [InlineData("", "1", "only 1 row with x=? and y=1", "problem.missing=mean", "problem.formula=y ~ age + x")]
    [InlineData("2", "1", "only 1 row with x=2 and y=1", "problem.row-weights=x")]
    public void Take_an_indicator_by_class_for_a_cell(string ofEight, string ofOthers, string cell, params string[] changes)
    {
        Invite(changes);
        WriteTable(60, row => row == 1 || (row < 14 && row % 2 == 0) ? ofEight : ofOthers);

        ShouldRefuse(cell);
        ShouldRefuse("only 1 row with", "--min-count", "2");
    }

    [Fact]
    public void Refuse_batches_of_few_rows()
    {
        Invite("method=ad-psgd", "problem.batch=2", "stop.time=10");
        WriteTable(40, row => $"{row}");

        ShouldRefuse("problem.batch…at least 3 rows in a batch");
        DryRun("--min-count", "2");
    }

    /// <summary>The column x has the causes 0, 1 and 2 in turn, and the cause 3 in one row.</summary>
    [Theory]
    [InlineData("only 1 row that tells the models a and b apart", "I(x == 2) ~ age", "I(x >= 2) ~ age")]
    [InlineData("only 1 row that remains", "I(x == 1) ~ age", "I(x == 2) ~ age", "I(x > 0) ~ age")]
    [InlineData("only 1 row that tells the models a and b apart", "y ~ I(age > 60)", "y ~ I(age > 61)")]
    public void Compare_the_groups_of_all_models(string refusal, params string[] formulas)
    {
        Invite($"models={{ {string.Join(", ", formulas.Zip("abc", (formula, name) => $"{name}: {{ formula: {formula} }}"))} }}");
        WriteTable(60, row => row == 7 ? "3" : $"{row % 3}");

        ShouldRefuse(refusal);
        ShouldRefuse(refusal, "--min-count", "5");
    }

    [Fact]
    public void Refuse_a_mean_that_one_row_dominates()
    {
        Invite();
        WriteTable(40, row => row == 7 ? "-1000" : $"{row}");

        ShouldRefuse("one row that makes up more than half of the mean of 'x'");
    }

    [Fact]
    public void Refuse_a_mean_by_class_that_one_row_dominates_if_the_gradient_carries_it()
    {
        const string Mean = "one row that makes up more than half of the mean of 'x' among those with y=1";
        WriteTable(40, row => row == 7 ? "1000" : $"{row + (row % 2 == 0 ? 100 : 0)}");

        Invite();
        ShouldRefuse(Mean);

        // Only the first table has the sums of x itself, and it keeps them back.
        Invite("problem.formula=y ~ age + log(x)");
        DryRun("--min-count", "1").Out.ShouldMatch(@"x: 0 missing\s+in class");
        string guarded = DryRun().Out;
        guarded.ShouldMatch(@"age: 0 missing\s+in class");
        guarded.ShouldContain("x: 0 missing");
        guarded.ShouldNotMatch(@"x: 0 missing\s+in class");
    }

    /// <summary>The class y=1 has the odd rows. Two of them have their own values of x, and the even rows all differ.</summary>
    [Theory]
    [InlineData("", "only 2 values in 'x' among those with y=1", "problem.missing=mean")]
    [InlineData("", "only 2 values in 'x' among those with y=1", "problem.missing=mean", "problem.formula=y ~ age + log(x)")]
    [InlineData("0", "the same value of 'x' in all rows but 2 among those with y=1", "method=dadao", "problem.l2=0.1")]
    [InlineData("2", "the same value of 'x' in all rows but 2 among those with y=1", "problem.row-weights=x")]
    [InlineData("1", "the same value of 'x' in all rows but 2 among those with y=1", "problem.row-weights=x", "problem.formula=y ~ age")]
    public void Refuse_a_class_with_few_values_of_a_number_or_a_weight(string usual, string refusal, params string[] changes)
    {
        Invite(changes);
        // No row dominates the mean where two cancel, and a usual value need not be the least or the greatest.
        string[] own = usual switch
        {
            "0" => ["-3", "3"],
            "" => ["3", "3"],
            _ => ["0.5", "3"],
        };
        WriteTable(40, row => row % 2 == 0 ? $"{10 + row}" : own.ElementAtOrDefault(row / 2) ?? usual);

        ShouldRefuse(refusal);
        DryRun("--min-count", "2");
    }

    [Fact]
    public void Refuse_a_level_with_few_values_of_a_number_if_a_Hessian_leaves()
    {
        WriteTable(60, row => row < 30 ? "a" : "b");
        string[] formula = ["problem.formula=y ~ x + I((age > 57) * age)"];

        Invite(formula);
        ShouldRefuse("in all rows but 2 among those with x=a");
        Invite([.. formula, "method=dadao", "problem.l2=0.1"]);
        DryRun();
        Invite([.. formula, "method={ name: dadao, constants: adaptive }", "problem.whiten=true"]);
        ShouldRefuse("in all rows but 2 among those with x=a");
    }

    /// <summary>The column x is twice the age in all rows but one, so x − 2 · age marks that row.</summary>
    [Theory]
    [InlineData("problem.formula=null", "'x'")]
    [InlineData("problem.formula=y ~ I(age/7) + I(x * 1e6 + 1e9)", "'I(x")]
    public void Refuse_a_row_that_a_combination_of_columns_singles_out(string formula, string feature)
    {
        Invite(formula);
        WriteTable(40, row => $"{2 * (30 + row) + (row == 7 ? 1 : 0)}");
        ShouldRefuse($"one row that {feature}…singles out");

        WriteTable(40, row => $"{2 * (30 + row)}");
        DryRun();
        WriteTable(40, row => $"{2 * (30 + row) + (row < 6 ? 1 : 0)}");
        DryRun();
    }

    [Fact]
    public void Refuse_two_weights_whose_ratio_differs_in_few_rows()
    {
        Invite("models={ a: { formula: y ~ 1, row-weights: age }, b: { formula: y ~ 1, row-weights: x } }");
        WriteTable(40, row => row == 7 ? "5" : $"{2 * (30 + row)}");

        ShouldRefuse("the same value of 'x / age' in all rows but 1");
    }

    [Fact]
    public void Count_the_values_by_class_in_a_sparse_file()
    {
        Paper.Write(_shell["run.yaml"], "problem: { data: absent.svm, loss: logistic }\ngraph: ring:3\nmethod: lbfgs\n");
        Invite();
        IEnumerable<string> rows = Enumerable
            .Range(0, 40)
            .Select(row =>
                $"{row % 2} 1:{30 + row}"
                + (
                    row % 2 == 0 ? $" 50:{10 + row}"
                    : row < 4 ? " 50:3"
                    : ""
                )
            );
        File.WriteAllLines(_shell["own.svm"], rows);

        string[] join = ["join", "run.gossip", "--data", "own.svm", "--name", "bern", "--dry-run"];
        _shell.ShouldRefuse("in all rows but 2 among those with", _shell.Inside, join);
    }

    [Fact]
    public void Admit_models_that_differ_by_exactly_the_least_count()
    {
        Invite("models={ a: { formula: y ~ age }, b: { formula: y ~ age + x } }");
        WriteTable(40, row => row is 0 or 2 or 4 ? "" : $"{row}");

        ShouldRefuse("only 3 rows that tell the models a and b apart", "--min-count", "4");
        DryRun();
    }

    [Fact]
    public void Tell_no_rare_code_of_an_outcome_that_is_compared()
    {
        Invite("problem.target=x", "problem.formula=I(x == 2) ~ age");
        WriteTable(60, row => row < 3 ? "9" : $"{row % 3}");

        DryRun().Out.ShouldContain("the outcome's column: 0, 1, 2, others\n");
        DryRun("--min-count", "4").Out.ShouldContain("the outcome's column: 0, 1, 2, others\n");
        DryRun("--min-count", "3").Out.ShouldContain("the outcome's column: 0, 1, 2, 9\n");
    }

    /// <summary>Half of the rows are held out, so some of the 20 nodes would keep fewer than 3 of the 6.</summary>
    [Fact]
    public void Count_the_training_rows_of_every_node_that_the_site_may_get()
    {
        Invite("problem.test=0.5", "graph=ring:20");
        WriteTable(100, row => row < 6 ? "rare" : "usual");

        ShouldRefuse("categories of 'x' with fewer than 3 rows");
    }

    [Theory]
    [InlineData("ids in column 'x'")]
    [InlineData("the study uses 'x'", "--columns", "age,y")]
    [InlineData("fewer than 3 rows", "--allow-ids", "x")]
    public void Refuse_before_any_connection(string refusal, params string[] guards)
    {
        Invite();
        WriteTable(60, row => $"P-{row / 2}");

        Finished refused = Shell.Wait(_shell.Start([.. s_dryRun[..^1], "--out", "out", "--outbound-only", .. guards]));

        refused.Code.ShouldBe(2, refused.Error);
        refused.Error.ShouldContain(refusal);
        _seed.Pending().ShouldBeFalse();
        Directory.Exists(_shell["out"]).ShouldBeFalse();
    }

    [Fact]
    public void Cannot_be_promised_for_a_program()
    {
        File.WriteAllText(_shell["run.yaml"], "problem: { loss: process, command: [no-such-program] }\ngraph: ring:3\n");
        Invite();

        Finished refused = _shell.Inside([.. s_dryRun, "--allow-programs", "--min-count", "3"]);

        refused.Code.ShouldBe(2);
        refused.Error.ShouldContain("no guard can bind a program");
    }

    [Fact]
    public void Tell_nothing_of_dropped_and_held_out_rows()
    {
        Invite("problem.missing=drop");
        WriteTable(40, _ => "usual");
        File.AppendAllText(_shell["own.csv"], ",Huntington,1\n");
        Finished dropped = DryRun();
        Invite("problem.test=0.5");
        WriteTable(10, row => $"level-{row}");
        string heldOut = DryRun("--min-count", "1").Out;

        (dropped.Out + dropped.Error).ShouldNotContain("Huntington");
        dropped.Out.ShouldNotContain("missing values");
        heldOut.Split("level-").Skip(1).Select(rest => rest[0]).Distinct().Count().ShouldBe(5);
    }

    [Fact]
    public void Find_that_newton_cannot_take_so_many_columns()
    {
        Invite();
        string Line(Func<int, string> cell, string last) => string.Join(',', Enumerable.Range(0, 2001).Select(cell).Append(last));
        File.WriteAllLines(_shell["own.csv"], [Line(k => $"c{k}", "y"), Line(k => $"{k}", "0"), Line(k => $"{k + 1}", "1")]);

        ShouldRefuse("at most 2000 coefficients, not 2001", "--min-count", "1");
        DryRun("--set", "problem.drop=c0", "--min-count", "1");
    }

    private void WriteTable(int rows, Func<int, string> x) =>
        File.WriteAllLines(_shell["own.csv"], ["age,x,y", .. Enumerable.Range(0, rows).Select(row => $"{30 + row},{x(row)},{row % 2}")]);

    private void Invite(params string[] changes)
    {
        File.Delete(_shell["run.gossip"]);
        string[] set = [.. changes.SelectMany(change => (string[])["--set", change])];
        Finished invited = _shell.Inside(["invite", "run.yaml", "--seeds", $"{_seed.LocalEndpoint}", .. set]);
        invited.Code.ShouldBe(0, invited.Error);
    }

    private void ShouldRefuse(string refusal, params string[] guards) =>
        _shell.ShouldRefuse(refusal, _shell.Inside, [.. s_dryRun, .. guards]);

    private Finished DryRun(params string[] guards)
    {
        Finished dry = _shell.Inside([.. s_dryRun, .. guards]);
        dry.Code.ShouldBe(0, dry.Error);
        return dry;
    }
}
