using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>Three sites have prices of 300,000 + 80,000 · rooms, in some unit.</summary>
public class Secure_FedAvg_at_sites
{
    private const string Prices = """
        problem: { data: tables, target: price, loss: least-squares, bias: true }
        method: { name: fedavg, local: { steps: 1, step-size: 0.25 } }
        clients: { count: 3 }
        exchange: { secure: true }
        stop: { rounds: 160 }

        """;

    [Theory]
    [InlineData(1), InlineData(1e-30), InlineData(1e20)]
    public Task Finds_the_prices_in_any_unit(double unit) => World.Each(1, async world =>
        {
            Study sites = WithPrices(world, unit);
            sites.Invite(Prices);

            await world.ShouldAllEndWell(sites.JoinAll());

            JsonNode output = JsonNode.Parse(sites.TheModel(SiteFolders.Names))!["outputs"]![0]!;
            ((double)output["intercept"]! / unit).ShouldBe(300_000, 1e-6);
            ((double)output["coefficients"]!["rooms"]! / unit).ShouldBe(80_000, 1e-6);
        });

    [Fact]
    public Task Fails_with_an_update_that_does_not_fit() => World.Each(1, async world =>
        {
            Study sites = WithPrices(world, unit: 1e60);
            sites.Invite(Prices);
            Process[] all = sites.JoinAll();

            (await world.Codes(all)).ShouldBe([1, 1, 1]);

            string.Concat(all.Select(site => site.Said)).ShouldContain("too large for secure aggregation");
            File.Exists(sites["bern/out/model.json"]).ShouldBeFalse();
        });

    private static Study WithPrices(World world, double unit)
    {
        Study sites = new(world);
        foreach (string name in SiteFolders.Names)
        {
            IEnumerable<string> rows =
                from row in Enumerable.Range(0, 30)
                let rooms = row % 3 - 1
                select FormattableString.Invariant($"{rooms},{unit * (300_000 + 80_000 * rooms):R}");
            File.WriteAllLines(sites[$"{name}/{sites.Data}"], rows.Prepend("rooms,price"));
        }
        return sites;
    }
}
