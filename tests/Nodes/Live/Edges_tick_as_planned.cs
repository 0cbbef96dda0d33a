using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Reports;
using MathNet.Numerics.Distributions;

namespace Gossip.Nodes.Tests;

[Collection("cluster")]
public class Edges_tick_as_planned
{
    [LongFact]
    public async Task Realised_exchanges_fit_the_planned_rates_over_a_hundred_thousand_events()
    {
        // a true plan is rejected once in a hundred runs; twice in a row once in ten thousand
        double first = await PValue(), second = first < 0.01 ? await PValue() : 1;
        Math.Max(first, second).ShouldBeGreaterThan(0.01);
    }

    private static async Task<double> PValue()
    {
        await using Hosts hosts = new("barbell:8", scale: 20);
        await hosts.Start("one", [0, 2, 4, 6]);
        await hosts.Start("two", [1, 3, 5, 7]);
        // they join when they join, do not begin at the same moment, and find the length of a unit in the first seconds
        await Exchanges(hosts, 5_000);
        (double Rate, long Count)[] before = await Count(hosts), edges;
        await Exchanges(hosts, before.Sum(e => e.Count) + 100_001);
        // both stop at one time, up to what a message takes
        foreach (LiveHost host in hosts.Running.Values) host.Hold();
        DateTime held = DateTime.UtcNow;
        for (long last = -1, now; (now = (await Count(hosts)).Sum(e => e.Count)) != last; last = now, await Task.Delay(200))
            (DateTime.UtcNow - held).ShouldBeLessThan(Effort.Patience(10), hosts.Story);
        edges = [.. (await Count(hosts)).Zip(before, (now, then) => (now.Rate, now.Count - then.Count))];
        double total = edges.Sum(e => e.Count), rates = edges.Sum(e => e.Rate);
        total.ShouldBeGreaterThan(100_000, hosts.Story);
        double statistic = edges.Sum(e => Math.Pow(e.Count - total * e.Rate / rates, 2) / (total * e.Rate / rates));
        TestContext.Current.SendDiagnosticMessage("chi-square {0} of {1} edges, {2} exchanges: {3}", statistic, edges.Length, total, string.Join(" ", edges.Select(e => $"{e.Count / (total * e.Rate / rates):F4}")));
        if (Environment.GetEnvironmentVariable("GOSSIP_STORY") is { } path) File.AppendAllText(path, $"chi-square {statistic:F1} of {edges.Length} edges, {total} exchanges: {string.Join(" ", edges.Select(e => $"{e.Count / (total * e.Rate / rates):F4}"))}\n");
        return 1 - ChiSquared.CDF(edges.Length - 1, statistic);
    }

    /// <summary>Waits until all edges together have so many exchanges, for as long as they go on.</summary>
    private static async Task Exchanges(Hosts hosts, long least)
    {
        (long Count, DateTime At) last = (-1, default);
        while (await Count(hosts) is var edges && (edges.Length < 13 || edges.Any(e => e.Count == 0) || edges.Sum(e => e.Count) < least))
        {
            if (edges.Sum(e => e.Count) is var count && count != last.Count) last = (count, DateTime.UtcNow);
            (DateTime.UtcNow - last.At).ShouldBeLessThan(Effort.Patience(30), hosts.Story);
            await Task.Delay(500);
        }
    }

    private static async Task<(double Rate, long Count)[]> Count(Hosts hosts)
    {
        ProcessReport[] reports = await Task.WhenAll(hosts.Running.Values.Select(h => h.Report(false)));
        return [.. reports.SelectMany(r => r.Nodes).SelectMany(n => n.Edges).Where(e => e.Rate > 0).Select(e => (e.Rate, e.Exchanges + e.Waiting))];
    }
}
