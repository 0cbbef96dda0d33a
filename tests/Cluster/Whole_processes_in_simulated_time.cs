using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;

namespace Gossip.Cluster.Tests;

/// <summary>Jobs of several processes in a <see cref="World"/>.</summary>
public sealed class Whole_processes_in_simulated_time : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Theory]
    [InlineData("method=dadao")]
    [InlineData("graph=null", "method={ name: fedavg, local: { step-size: 0.05, steps: 1 } }")]
    public Task End_at_the_optimum_of_all_although_one_is_killed_and_returns(params string[] changes) => World.Each(20, async world =>
        {
            Process[] all = await TrainWithKill(world, changes);

            all.ShouldAllBe(process => process.Code == 0);
            Lab.Distance(all.Select(process => process.Model), Enumerable.Range(0, Lab.Nodes)).ShouldBeLessThan(1e-7);
            all.Select(process => File.ReadAllText(process["out/model.json"])).Distinct().ShouldHaveSingleItem();
        });

    [Fact]
    public async Task Repeat_all_their_lines_and_times_for_one_seed()
    {
        (await StoryOf(seed: 7)).ShouldBe(await StoryOf(seed: 7));

        async Task<string> StoryOf(ulong seed)
        {
            using World world = new(seed);
            await TrainWithKill(world, []);
            return world.Story;
        }
    }

    [Theory]
    [InlineData(4, "all 8 nodes are here")]
    [InlineData(2, "membership: 8 of 8")]
    public Task Measure_their_start_and_keep_their_end_although_one_is_lost_as_they_begin(int processes, string line) =>
        World.Each(40, async world =>
        {
            world.CableOf = (_, _) => new(Delay: 0.05);
            Process[] all = Start(world, processes, ["stop={ time: 3 }"]);
            await all[0].Tells(line);
            await world.Run(Math.Pow(world.Random.NextDouble(), 2));

            await KillAndReturn(world, all, world.Random.Next(all.Length));

            all.ShouldAllBe(process => process.Code == 0);
            // The first columns are the time, the gradients, the exchanges and the consensus distance. A killed process may lack that row.
            all.Select(process => File.ReadLines(process["out/metrics.csv"]).ElementAt(1))
                .Where(row => row.StartsWith("0,", StringComparison.Ordinal))
                .Distinct()
                .ShouldHaveSingleItem()
                .ShouldStartWith("0,0,0,0,");
            all[0].Time!.Value.ShouldBe(3);
        });

    private static async Task KillAndReturn(World world, Process[] all, int victim)
    {
        all[victim].Kill();
        await world.Run(20 * world.Random.NextDouble());
        all[victim] = all[victim].StartAgain(options => options with { Seeds = $"{world.AddressOf($"p{(victim + 1) % all.Length}")}" });
        await world.Codes(all);
    }

    private async Task<Process[]> TrainWithKill(World world, string[] changes)
    {
        Process[] all = Start(world, processes: 4, ["stop={ time: 300 }", .. changes]);
        int victim = world.Random.Next(all.Length);
        await world.Until(() => all[victim].Time > 30);
        await KillAndReturn(world, all, victim);
        return all;
    }

    private Process[] Start(World world, int processes, string[] changes)
    {
        int each = Lab.Nodes / processes;
        Experiment experiment = _lab.Read(changes);
        return
        [
            .. Enumerable
                .Range(0, processes)
                .Select(p =>
                    world.Start(
                        experiment,
                        new()
                        {
                            Name = $"p{p}",
                            Nodes = [.. Enumerable.Range(each * p, each)],
                            Folder = "out",
                        }
                    )
                ),
        ];
    }
}
