using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Sites under a drawn schedule of crashes, interruptions, sleeps and cut cables. Each accident is undone long before the others give
/// a site up, so all must end with one model: that of the pooled rows. <c>GOSSIP_SEED</c> repeats one schedule.
/// </summary>
public class Sites_under_accidents
{
    private const string Problem = "problem: { data: tables, target: benign, loss: logistic, l2: 0.3, standardise: true, bias: true }\n";
    private const string Pace = "stop: { error: 1.0e-8 }\ncluster: { min-time-scale: 0.05, wait-for-return: 3000 }\n";
    private const string Dadao = "graph: complete:3\nmethod: dadao\nclients: { weights: samples }\n";
    private const string FedAvg =
        "method: { name: fedavg, local: { steps: 1, step-size: 0.2 } }\nclients: { count: 3, weights: samples }\n";

    private enum Accident
    {
        Crash,
        Interruption,
        Sleep,
        CutCables,
    }

    [Theory]
    [InlineData(Dadao), InlineData(FedAvg)]
    public Task End_with_the_model_of_the_pooled_rows(string method) => World.Each(40, async world =>
        {
            Study sites = new(world);
            Paper.Write(sites["pooled.yaml"], Problem + "graph: complete:3\nmethod: newton\n");
            sites.Run("run pooled.yaml --out pooled");
            sites.Invite(Problem + Pace + method);
            Process[] all = sites.JoinAll();
            await all[0].Measures();

            for (int k = 0; k < 3; k++)
            {
                int victim = world.Random.Next(all.Length);
                // Below 5 s nobody misses a site, and above 10 s the others expel it.
                double seconds = 0.5 + 12 * world.Random.NextDouble();
                all[victim] = await Suffer(world, all[victim], (Accident)world.Random.Next(4), seconds);
                await world.Run(4 * world.Random.NextDouble());
            }

            await world.ShouldAllEndWell(all);
            sites.TheModel(SiteFolders.Names).ShouldNotContain("lacks");
            sites.Distance("bern/out", "pooled").ShouldBeLessThan(2e-8);
        });

    /// <summary>Returns the site's process after the accident.</summary>
    private static async Task<Process> Suffer(World world, Process site, Accident accident, double seconds)
    {
        switch (accident)
        {
            case Accident.Crash:
                site.Kill();
                break;
            case Accident.Interruption:
                site.Interrupt();
                await site.Ends();
                break;
            case Accident.Sleep:
                site.Stop(seconds);
                break;
            case Accident.CutCables:
                world.Note(site.Name, "(cut off)");
                world.Connects = (one, other) => (one == site.Name) == (other == site.Name);
                break;
        }
        await world.Run(seconds);
        world.Connects = (_, _) => true;
        return accident is Accident.Crash or Accident.Interruption ? site.StartAgain() : site;
    }
}
