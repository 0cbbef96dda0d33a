using System.Numerics;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Problems;
using Gossip.Runs.Families.Fits;
using Gossip.Sites;

namespace Gossip.EndToEnd.Tests;

/// <summary>
/// Plays a curious site, which subtracts the sums that another would send: its first tables, gradients and Hessians. Row r has the value
/// 1 + 2^(−1−r) in the column x, so each sum of x spells out its rows.
/// </summary>
public sealed class No_difference_of_sums_has_few_rows : IDisposable
{
    private const int Rows = 36,
        Least = 3;

    private static readonly string[] s_outcomes = ["status == 1", "status == 2", "status > 0", "status >= 2"];
    private static readonly string[] s_terms = ["sex", "sex + ward", "ward", "I(age > 0)", "I(age > 1)", "sex + lab"];

    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void In_a_study_that_the_guard_admits()
    {
        Random random = new(65);
        (int admitted, int leaking) = (0, 0);
        for (int trial = 0; trial < Effort.Of(150, 3000); trial++)
        {
            string table = _shell[_shell.Write("own.csv", TableOf(random))];
            IEnumerable<string> models = "abc"[..random.Next(2, 4)]
                .Select(name =>
                    $"  {name}: {{ formula: I({random.GetItems(s_outcomes, 1)[0]}) ~ 0 + x + {random.GetItems(s_terms, 1)[0]} }}\n"
                );
            string text = $"problem: {{ data: own.csv, loss: logistic }}\ngraph: path:2\nmethod: newton\nmodels:\n{string.Concat(models)}";
            Experiment study = Experiment.Read(_shell[_shell.Write("run.yaml", text)]);

            int fewest = FewestRows(study, table);
            bool isAdmitted = SiteTable.Describe(study, "bern", table, new() { MinCount = Least }, null).Refusal is null;

            (isAdmitted && fewest < Least).ShouldBeFalse($"{fewest} rows in trial {trial}:\n{text}{_shell.Read("own.csv")}");
            (admitted, leaking) = (admitted + (isAdmitted ? 1 : 0), leaking + (fewest < Least ? 1 : 0));
        }
        admitted.ShouldBeGreaterThan(15);
        leaking.ShouldBeGreaterThan(15);
    }

    /// <summary>A balanced table, in which some rows then get another value or lose one.</summary>
    private static string TableOf(Random random)
    {
        string[][] rows =
        [
            .. from row in Enumerable.Range(0, Rows)
            select (string[])
                [
                    $"{1 + Math.ScaleB(1, -1 - row):R}",
                    $"{row % 3}",
                    $"{"FM"[row / 3 % 2]}",
                    $"{"ab"[row / 6 % 2]}",
                    $"{row / 18 * 2}",
                    $"{row}",
                ],
        ];
        for (int change = random.Next(4); change > 0; change--)
        {
            (int column, string value) = random.GetItems<(int, string)>([(1, "3"), (1, "0"), (2, "M"), (3, "c"), (4, "1"), (5, "")], 1)[0];
            for (int count = random.Next(1, 7); count > 0; count--)
                rows[random.Next(Rows)][column] = value;
        }
        return string.Concat(rows.Prepend(["x", "status", "sex", "ward", "age", "lab"]).Select(row => $"{string.Join(',', row)}\n"));
    }

    /// <summary>The smallest group that a count names, or that remains of one, two or three sums of x.</summary>
    private static int FewestRows(Experiment study, string table)
    {
        (List<long> classes, List<long> indicators, List<long> counts) = ([], [], []);
        List<(string Cell, long Count, long Rows)> cells = [];
        foreach (Experiment model in study.EachModel)
        {
            FirstTable first = new(SiteTable.Describe(model, "bern", table, new() { MinCount = 1 }, null).Rows!.Described!);
            classes.AddRange(first.Classes.Select(label => first.Of("x", label)!).Append(first.Columns["x"]).Select(RowsOf));
            foreach (string label in first.Classes)
            foreach ((string column, ColumnSums _) in first.Columns)
            foreach ((string level, long count) in first.Of(column, label)?.Texts ?? new Dictionary<string, long>())
                cells.Add(($"{column}={level}", count, RowsOf(first.Of("x", label)!)));
            AddSumsOfFit(model, indicators, counts);
        }
        long[] groups = [.. classes.Concat(indicators).Distinct()];
        IEnumerable<long> ofTwo = from a in groups from b in groups select a ^ b;
        IEnumerable<long> ofThree = from a in classes from b in classes from c in classes select (a ^ b ^ c) | (b & c);
        // Where the rows of one class are among those of another, the difference of two counts is a count too.
        IEnumerable<long> ofCells =
            from a in cells
            from b in cells
            where a.Cell == b.Cell && !a.Cell.StartsWith("status", StringComparison.Ordinal) && (b.Rows & ~a.Rows) == 0
            select a.Count - b.Count;
        IEnumerable<long> sizes = groups.Concat(ofTwo).Concat(ofThree).Select(rows => (long)BitOperations.PopCount((ulong)rows));
        return (int)sizes.Concat(counts).Concat(cells.Select(cell => cell.Count)).Concat(ofCells).Where(size => size > 0).Min();
    }

    /// <summary>At 0, the Hessian is Σ aaᵀ/4 and the gradient Σ (1/2 − y) a. The feature x is the first, and lab is no indicator.</summary>
    private static void AddSumsOfFit(Experiment model, List<long> indicators, List<long> counts)
    {
        FitParts fit = FitSetup.Of(model, null).Parts;
        SumRequest request = new(new double[fit.Columns.Kept.Length], Wanted.Gradient | Wanted.Hessian);
        RowTotals totals = new(new(request.X.Length, 1, 2), request.Wanted, FitParts.Total(fit.Answers(request, 1)));
        int[] levels =
        [
            .. Enumerable.Range(0, request.X.Length).Where(k => fit.Columns.Features.Columns[fit.Columns.Kept[k]].Contains('=')),
        ];
        foreach (int k in levels)
        {
            long rows = (long)Math.Round(Product(k, k));
            long events = (long)Math.Round(rows / 2.0 - totals.Gradient[k]);
            indicators.Add(RowsOf(new(rows, Product(k, 0) / Math.Max(1, rows), 0, null)));
            counts.AddRange([events, rows - events, .. levels.Where(j => j < k).Select(j => (long)Math.Round(Product(k, j)))]);
        }

        double Product(int i, int j) => 4 * totals.Hessian[(int)RowTotals.Triangle(i) + j];
    }

    /// <summary>The rows behind a mean of x, as a bit for each.</summary>
    private static long RowsOf(ColumnSums x)
    {
        long rows = (long)Math.Round(Math.ScaleB(x.Count * (x.Mean - 1), Rows));
        ((long)BitOperations.PopCount((ulong)rows)).ShouldBe(x.Count);
        return rows;
    }
}
