using System.Globalization;
using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.Statistics;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Jobs on the breast-cancer table whose machines keep their rows, and are never all there. A gradient or a pass takes a second on each
/// machine. All seconds are simulated. <c>benchmarks/absences.py</c> prints the figures.
/// </summary>
public sealed class Rolling_absences(ITestOutputHelper output)
{
    /// <summary>The goal of all methods. By strong convexity, it proves a relative squared error of 1e-6.</summary>
    private const double GradientNorm = 2.4e-5;

    private const double L2 = 0.01;

    /// <summary>A fit's tolerance ends it with the first pass that meets the goal.</summary>
    private static readonly Dictionary<string, Contender> s_contenders = new()
    {
        ["dadao"] = new("{ name: dadao, constants: tuned }"),
        ["lbfgs"] = new("{ name: lbfgs, tolerance: 0.003 }", "whiten: true"),
        ["unwhitened"] = new("{ name: lbfgs, tolerance: 0.005 }"),
        ["newton"] = new("{ name: newton, tolerance: 0.01 }"),
    };

    private static readonly string s_table = Repository.PathOf("examples/data/breast_cancer.csv");

    [Theory(SkipUnless = nameof(Effort.IsLong), SkipType = typeof(Effort), Skip = "only with ./test.sh --long")]
    [InlineData(Mishap.Kill)]
    [InlineData(Mishap.Freeze)]
    public async Task Of_three_in_sixteen_cost_tuned_DADAO_at_most_three_times_its_quiet_time(Mishap mishap)
    {
        double ratio = await Median(async seed =>
            (await Play(seed, "dadao", 16, 3, mishap)).Seconds / (await Play(seed, "dadao", 16, 0, mishap)).Seconds
        );

        output.WriteLine($"figure: {mishap}, tuned DADAO over its quiet time: {ratio:0.00}");
        ratio.ShouldBeLessThanOrEqualTo(3);
    }

    [Theory(SkipUnless = nameof(Effort.IsLong), SkipType = typeof(Effort), Skip = "only with ./test.sh --long")]
    [InlineData(Mishap.Kill)]
    [InlineData(Mishap.Freeze)]
    public async Task Of_three_in_sixteen_cost_lbfgs_little_more_than_waiting_for_each(Mishap mishap)
    {
        double ratio = await Median(async seed =>
        {
            Played played = await Play(seed, "lbfgs", 16, 3, mishap);
            return played.Seconds / played.LeastSeconds();
        });

        output.WriteLine($"figure: {mishap}, lbfgs over the time of its passes with free sums: {ratio:0.00}");
        ratio.ShouldBeLessThanOrEqualTo(1.5);
    }

    /// <summary><c>GOSSIP_JOB</c> names another job by its contender, machines, absent ones, mishap and seed.</summary>
    [LongFact]
    public async Task Leave_a_result_with_all_rows()
    {
        string[] job = (Environment.GetEnvironmentVariable("GOSSIP_JOB") ?? "newton 16 3 Freeze 1").Split(' ');

        Played played = await Play((ulong)Number(job[4]), job[0], Number(job[1]), Number(job[2]), Enum.Parse<Mishap>(job[3]));

        output.WriteLine($"{string.Join(' ', job)}, figure: seconds: {played.Seconds:0}");

        static int Number(string word) => int.Parse(word, CultureInfo.InvariantCulture);
    }

    private static async Task<double> Median(Func<ulong, Task<double>> figure)
    {
        List<double> figures = [];
        foreach (ulong seed in World.Seeds(5))
            figures.Add(await figure(seed));
        return figures.Median();
    }

    private static async Task<Played> Play(ulong seed, string method, int machines, int away, Mishap mishap)
    {
        Played played = null!;
        await World.With(seed, async world => played = await Play(world, s_contenders[method], machines, away, mishap));
        return played;
    }

    /// <summary>Plays a job with absences from its third second on, and checks that its result has all rows.</summary>
    private static async Task<Played> Play(World world, Contender contender, int machines, int away, Mishap mishap)
    {
        (world.WorkSeconds, world.ChargesPasses) = (_ => 1, true);
        string text = string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            problem: { loss: logistic, l2: {{L2}}, data: '{{s_table}}', standardise: true, {{contender.Problem}} }
            clients: { weights: samples }
            graph: exponential:{{machines}}
            method: {{contender.Method}}
            stop: { gradient-norm: {{GradientNorm:0.0e0}}, time: 100000 }
            """
        );
        Experiment experiment = Experiment.Parse(Paper.Of(text), "job.yaml");
        string seeds = string.Join(',', Enumerable.Range(0, machines).Select(p => world.AddressOf($"p{p}")));
        Process[] all = [.. Enumerable.Range(0, machines).Select(StartAt)];
        Turns turns = new(world, all)
        {
            Away = away,
            Mishaps = [mishap],
            Seconds = 100,
        };
        while (all[0].Time is null)
            await world.Run(0.25);
        double began = world.Now;
        await world.Run(2);
        Process? done;
        for (; (done = Array.Find(all, process => File.Exists(process["out/summary.json"]))) is null; await world.Run(1))
        {
            (world.Now - began).ShouldBeLessThan(6000, "the job has no result");
            turns.Follow();
        }

        JsonNode summary = JsonNode.Parse(File.ReadAllText(done["out/summary.json"]))!;
        ((summary["fit"] ?? summary)["lacks_data_of"]?.AsArray() ?? []).ShouldBeEmpty();
        PooledGradientNorm(done["out/model.json"]).ShouldBeLessThan(1.001 * GradientNorm);
        return new(began, world.Now - began, (int)(double)summary["time"]! + 1, turns);

        Process StartAt(int p) =>
            world.Start(
                experiment,
                new()
                {
                    Name = $"p{p}",
                    Nodes = [p],
                    Seeds = seeds,
                    Folder = "out",
                }
            );
    }

    private static double PooledGradientNorm(string model)
    {
        string[] lines = File.ReadAllLines(s_table);
        Matrix<double> table = Matrix<double>.Build.DenseOfRows(
            lines.Skip(1).Select(line => line.Split(',').Select(cell => double.Parse(cell, CultureInfo.InvariantCulture)))
        );
        Vector<double>[] columns = [.. table.EnumerateColumns().SkipLast(1)];
        Vector<double> signs = 2 * table.Column(columns.Length) - 1;
        Matrix<double> a = Matrix<double>.Build.DenseOfColumnVectors(
            columns.Select(column => ((column - column.Mean()) / column.PopulationStandardDeviation()).PointwiseMultiply(signs))
        );
        JsonNode saved = JsonNode.Parse(File.ReadAllText(model))!["outputs"]![0]!["coefficients"]!;
        Vector<double> x = Vector<double>.Build.DenseOfEnumerable(
            lines[0].Split(',').Zip(columns, (name, column) => (double)saved[name]! * column.PopulationStandardDeviation())
        );
        return (L2 * x - a.TransposeThisAndMultiply(1 / (1 + (a * x).PointwiseExp())) / a.RowCount).L2Norm();
    }

    private sealed record Contender(string Method, string Problem = "");

    private sealed record Played(double Began, double Seconds, int Passes, Turns Turns)
    {
        /// <summary>The seconds of its passes if sums were free: a pass ends once each machine has been there for a second.</summary>
        public double LeastSeconds()
        {
            double now = Began - 1;
            for (int pass = 0; pass < Passes; pass++)
                now = Turns.Absences.GroupBy(each => each.Machine).Select(DoneAt).Append(now + 1).Max();
            return now - Began;

            double DoneAt(IEnumerable<(int Machine, double From, double Until)> absences) =>
                absences.Aggregate(now + 1, (done, away) =>
                    away.Until > now && away.From < done ? done + away.Until - Math.Max(away.From, now) : done
                );
        }
    }
}
