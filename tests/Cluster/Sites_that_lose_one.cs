using System.Globalization;
using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>Sites count by their rows, and one of them dies in the training. The fit of the remaining rows is found by bisection.</summary>
public class Sites_that_lose_one
{
    private const double L2 = 0.2;

    private const string OnGraph = "graph: complete:3\nclients: { weights: samples }";
    private const string WithServer = "method: fedavg\nclients: { count: 3, weights: samples }";

    [FullTheory]
    [InlineData(OnGraph, 200, 0), LongData(OnGraph, 200, 0.1), InlineData(OnGraph, 5, 0.1), InlineData(WithServer, 200, 0.1)]
    public Task End_with_the_pooled_fit_of_the_remaining_rows(string method, int lostRows, double l1) => World.Each(10, async world =>
        {
            Study sites = new(world);
            (double X, int Y)[][] tables = [Rows(20, threshold: 4), Rows(40, threshold: 2), Rows(lostRows, threshold: 1)];
            foreach ((string name, (double X, int Y)[] rows) in SiteFolders.Names.Zip(tables))
            {
                string text =
                    "x,y\n" + string.Concat(rows.Select(row => string.Create(CultureInfo.InvariantCulture, $"{row.X},{row.Y}\n")));
                File.WriteAllText(sites[$"tables/{name}.csv"], text);
                File.WriteAllText(sites[$"{name}/patients.csv"], text);
            }
            string term = l1 > 0 ? string.Create(CultureInfo.InvariantCulture, $", regulariser: {{ kind: l1, l1: {l1} }}") : "";
            sites.Invite(
                string.Create(CultureInfo.InvariantCulture, $"problem: {{ data: tables, target: y, loss: logistic, l2: {L2}{term} }}\n")
                    + $"{method}\nstop: {{ error: 1.0e-8 }}\ncluster: {{ wait-for-return: 1, min-time-scale: 0.03 }}\n"
            );
            // A site of five rows has a class of two.
            Process[] all = sites.JoinAll(new() { MinCount = 1 });
            await world.Until(() => File.Exists(sites["oslo/out/metrics.csv"]));
            all[2].Kill();

            await world.ShouldAllEndWithout("oslo", all[..2]);
            (double X, int Y)[] pooled = [.. tables[0], .. tables[1]];
            double best = Fit(pooled, l1);
            JsonNode model = JsonNode.Parse(sites.TheModel("bern", "graz"))!;
            model["lacks_data_of"]!.ToJsonString().ShouldBe("""["oslo"]""");
            double found = (double)model["outputs"]![0]!["coefficients"]!["x"]!;
            JsonNode summary = sites.Json("bern/out/summary.json");
            // The start is 0, so the error is this square. The bound must hold for it.
            Math.Pow(found / best - 1, 2).ShouldBeLessThanOrEqualTo((double)summary["error_bound"]! + 1e-20);
            ((double)summary["error_bound"]!).ShouldBeLessThanOrEqualTo(1e-8);
            ((double)summary["loss"]!).ShouldBe(Loss(pooled, best, l1), 1e-7);
        });

    private static (double X, int Y)[] Rows(int count, int threshold) =>
        [.. Enumerable.Range(0, count).Select(k => ((k % 10 - 4.5) / 3, k % 10 > threshold ? 1 : 0))];

    private static double Loss((double X, int Y)[] rows, double w, double l1) =>
        rows.Average(row => Math.Log(1 + Math.Exp(w * row.X)) - row.Y * w * row.X) + L2 / 2 * w * w + l1 * w;

    /// <summary>The positive coefficient at which the slope of the loss is zero.</summary>
    private static double Fit((double X, int Y)[] rows, double l1)
    {
        (double low, double high) = (0, 20);
        for (int k = 0; k < 60; k++)
        {
            double w = (low + high) / 2;
            double slope = rows.Average(row => row.X * (1 / (1 + Math.Exp(-w * row.X)) - row.Y)) + L2 * w + l1;
            (low, high) = slope < 0 ? (w, high) : (low, w);
        }
        return low;
    }
}
