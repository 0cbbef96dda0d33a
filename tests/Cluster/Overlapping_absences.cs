using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Jobs with the file of <c>gossip new</c>, whose machines are away at the same time, some for longer than the others wait.
/// Each result must be the optimum of exactly the nodes that it claims. All seconds are simulated.
/// </summary>
public sealed class Overlapping_absences
{
    [Fact]
    public Task Lose_no_node_that_is_away_while_another_is_given_up() => World.With(1, async world =>
        {
            TableJob job = await TableJob.Start(world, new(1), sites: 5, waitForReturn: 20);

            int[] lacking = await job.Play([(1, new(Mishap.Kill, 1, double.PositiveInfinity)), (19, new(Mishap.Kill, 3, 18))]);

            lacking.ShouldBe([1]);
        });

    /// <summary>The nodes have met, but the members have not: they must not wait for a first arrival once the register gives up.</summary>
    [Fact]
    public Task Give_up_a_node_that_is_lost_before_the_first_roll_call() => World.Each(20, async world =>
        {
            world.CableOf = (_, _) => new(Delay: 0.05);
            Fleet fleet = new(world, "graph: ring:4\nmethod: dadao\nstop: { time: 20 }\ncluster: { wait-for-return: 8 }", 4, isJob: true);
            await fleet.All[0].Tells("membership: 4 of 4");

            fleet.All[3].Kill();

            await fleet.Ends(seconds: 60);
        });

    [Fact]
    public Task Say_that_a_node_is_not_awaited_once_it_is_given_up() => World.With(1, async world =>
        {
            Fleet fleet = new(world, "graph: ring:4\nmethod: dadao\nstop: { time: 200 }\ncluster: { wait-for-return: 8 }", 4, isJob: true)
            {
                GradientSeconds = _ => 0.2,
            };
            await world.Until(() => fleet.All[0].Time >= 5);

            fleet.All[3].Kill();

            await fleet.Ends();
            fleet.All[0].Said.Split('\n').Last(line => line.Contains("waiting for")).ShouldContain("no longer waiting for node 3");
        });

    [Fact]
    public async Task Leave_the_optimum_of_the_nodes_that_the_result_claims()
    {
        foreach (ulong seed in World.Seeds(Drawn_accidents.Count))
            await World.With(seed, async world =>
            {
                Random random = world.RandomFor("schedule");
                int sites = random.Next(4, 6);
                double wait = 8 + 8 * random.NextDouble();
                TableJob job = await TableJob.Start(world, random, sites, wait);
                int[] victims = [.. Enumerable.Range(0, sites).OrderBy(_ => random.Next())];
                double first = 3 * random.NextDouble();
                Accident longest =
                    random.Next(3) > 0 ? new(Mishap.Kill, victims[0], double.PositiveInfinity) : Drawn(victims[0], wait + 30);
                // The second accident comes at about the time at which the first victim is given up, and a third one at any time.
                (double, Accident) second = (first + wait - 6 * random.NextDouble(), Drawn(victims[1], wait + 8));
                (double, Accident) third = ((first + wait + 10) * random.NextDouble(), Drawn(victims[2], wait + 8));

                await job.Play(random.Next(2) == 0 ? [(first, longest), second] : [(first, longest), second, third]);

                Accident Drawn(int victim, double most) =>
                    new(random.GetItems(Enum.GetValues<Mishap>(), 1)[0], victim, 2 + most * random.NextDouble());
            });
    }

    /// <summary>In every third schedule, a further machine is lost for good.</summary>
    [Fact]
    public async Task That_never_leave_all_present_leave_the_optimum_of_the_nodes_that_the_result_claims()
    {
        foreach (ulong seed in World.Seeds(Drawn_accidents.Count))
            await World.With(seed, async world =>
            {
                Random random = world.RandomFor("schedule");
                int[] lost = random.Next(3) == 0 ? [random.Next(5)] : [];
                string[] method = random.GetItems([TableJob.Tuned, TableJob.Tuned, TableJob.Lbfgs, TableJob.Newton], 1)[0];
                TableJob job = await TableJob.Start(world, random, sites: lost is [] ? random.Next(4, 6) : 5, waitForReturn: 60, method);
                await world.Run(random.NextDouble());
                job.Turns = new(world, job.All)
                {
                    Away = 1,
                    Mishaps = [Mishap.Kill, Mishap.Term, Mishap.Freeze, Mishap.Isolate],
                    Seconds = 12 + 8 * random.NextDouble(),
                    Spared = lost,
                };

                int[] lacking = await job.Play(
                    lost.Select(victim => (20 * random.NextDouble(), new Accident(Mishap.Kill, victim, double.PositiveInfinity)))
                );

                lacking.ShouldBeSubsetOf(lost);
            });
    }
}
