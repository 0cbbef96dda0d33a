using System.Globalization;
using Gossip.Cluster.Tests.Simulated;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Cluster.Tests;

/// <summary>A patient of oslo stands out, and bern tries to compute that patient's age and cost from all that it holds.</summary>
public class A_planted_row
{
    private const double Age = 47.625,
        Cost = 7654.32;

    /// <summary>
    /// The column x of the patient, and of all others; the formula's term of x; the feature that marks the patient. Of the others,
    /// {0} is the number of the row, and {1} is 1 for half of the women.
    /// </summary>
    public static TheoryData<string, string, string, string> Marks =>
        new()
        {
            { "isolation", "east", "x", "x=isolation" },
            { "1", "0", "x", "x" },
            { "2.5", "0", "x", "x" },
            { "99", "{0}", "I(x > 90)", "I(x > 90)=TRUE" },
            { "1", "{1}", "sex * x", "sex=M:x" },
        };

    [Theory]
    [MemberData(nameof(Marks))]
    public Task Is_given_away_only_if_its_site_lowers_the_least_count(string own, string usual, string term, string feature) =>
        World.Each(1, async world =>
        {
            Study sites = Invite(world, own, usual, term, sharers: 0);
            (Process bern, Process graz, Process oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

            (await oslo.Ends()).ShouldBe(2, oslo.Said);
            oslo.Said.ShouldMatch(@"found .*\bx\b.*, expected groups of at least 3 rows.*merge rare levels.*--min-count");
            await world.Run(30);
            AllOf(bern, sites).ShouldNotContain("oslo");

            await world.ShouldAllEndWell(bern, graz, sites.Join("oslo", new() { MinCount = 1 }));
            Recovered(sites, feature).ShouldBe([Age, Cost], 1e-4);
        });

    [Theory]
    [MemberData(nameof(Marks))]
    public Task Hides_among_two_others_with_its_mark(string own, string usual, string term, string feature) => World.Each(1, async world =>
        {
            Study sites = Invite(world, own, usual, term, sharers: 2);
            Process[] all = sites.JoinAll();

            await world.ShouldAllEndWell(all);

            Recovered(sites, feature).ShouldBe([(Age + 60 + 61) / 3, (Cost + 3000 + 3001) / 3], 1e-4);
            AllOf(all[0], sites).ShouldNotMatch(@"\b(47\.625|7654\.3)");
        });

    /// <summary>The gap gets the mean of all sites, which differs from the one value of the other patients of oslo.</summary>
    [Fact]
    public Task Is_not_marked_by_a_gap_that_is_filled() => World.Each(1, async world =>
        {
            Study sites = Invite(world, own: "NA", usual: "7", "x", sharers: 0);

            Process oslo = sites.Join("oslo");

            (await oslo.Ends()).ShouldBe(2, oslo.Said);
            oslo.Said.ShouldContain("only 1 missing values in 'x'");
        });

    [Fact]
    public Task Keeps_no_finished_study_from_writing_its_model_again() => World.Each(1, async world =>
        {
            Study sites = Invite(world, "isolation", "east", "x", sharers: 0);
            await world.ShouldAllEndWell(sites.JoinAll(new() { MinCount = 1 }));
            File.Delete(sites["oslo/out/model.json"]);

            await world.ShouldAllEndWell(sites.Join("oslo"));

            sites.TheModel(SiteFolders.Names);
        });

    private static Study Invite(World world, string own, string usual, string term, int sharers)
    {
        Study sites = new(world);
        Random random = new(1);
        foreach (string name in SiteFolders.Names)
        {
            List<string> lines = ["age,sex,x,cost"];
            for (int row = 0; row < 60; row++)
            {
                string x = string.Format(null, usual, row, row % 4 == 0 ? 1 : 0);
                lines.Add($"{random.Next(30, 80)},{"FM"[row % 2]},{x},{random.Next(2000, 5000)}");
            }
            if (name == "oslo")
            {
                lines.Add(FormattableString.Invariant($"{Age},M,{own},{Cost}"));
                lines.AddRange(Enumerable.Range(0, sharers).Select(k => $"{60 + k},M,{own},{3000 + k}"));
            }
            File.WriteAllLines(sites[$"{name}/{sites.Data}"], lines);
        }
        sites.Invite(
            $$"""
            problem: { data: tables, loss: least-squares, formula: "cost ~ age + sex + {{term}}", missing: mean }
            graph: complete:3
            method: newton
            exchange: { secure: true }
            """
        );
        return sites;
    }

    /// <summary>What bern has printed, and all its results and checkpoints.</summary>
    private static string AllOf(Process bern, Study sites)
    {
        IEnumerable<string> files = Directory.Exists(sites["bern/out"])
            ? Directory.GetFiles(sites["bern/out"], "*", SearchOption.AllDirectories).Where(file => Path.GetExtension(file) != ".lock")
            : [];
        return bern.Said + string.Concat(files.Select(File.ReadAllText));
    }

    /// <summary>
    /// The mean age and cost of the rows with a feature. The inverse covariance is a multiple of XᵀX, and the normal equations give Xᵀy.
    /// </summary>
    private static double[] Recovered(Study sites, string feature)
    {
        string[][] covariance = Cells(sites["bern/out/covariance.csv"]);
        string[] terms = covariance[0][1..];
        Matrix<double> products = Matrix<double>.Build.DenseOfRows(covariance[1..].Select(row => row[1..].Select(Number))).Inverse();
        string[][] estimates = Cells(sites["bern/out/coefficients.csv"]);
        int column = Array.IndexOf(estimates[0], "coefficient");
        IEnumerable<double> β = terms.Select(name => Number(estimates.Single(row => row[0] == name)[column]));

        terms.ShouldContain(feature);
        Vector<double> sums = products.Row(Array.IndexOf(terms, feature));
        Vector<double> means = sums / sums[0];
        return [means[Array.IndexOf(terms, "age")], means * Vector<double>.Build.DenseOfEnumerable(β)];

        static string[][] Cells(string file) => [.. File.ReadLines(file).Select(line => line.Split(','))];

        static double Number(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);
    }
}
