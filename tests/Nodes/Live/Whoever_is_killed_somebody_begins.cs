using Gossip.Core;

namespace Gossip.Nodes.Tests;

/// <summary>Processes are killed and started again in any order, in simulated time.</summary>
public class Whoever_is_killed_somebody_begins
{
    /// <summary>The resolver misses the dead, waits until nothing changes, and members ask each other every five seconds.</summary>
    private const double Resolved = 25;

    [Fact]
    public void And_all_are_in_one_cluster_again_where_each_knows_all() => Effort.Seeds(3000, seed => Storm(seed, All));

    [Fact]
    public void And_all_are_in_one_cluster_again_where_each_knows_the_others() => Effort.Seeds(3000, seed => Storm(seed, (process, processes) => [.. Enumerable.Range(0, processes).Where(p => p != process).Select(MemberSimulation.Address)]));

    [Fact]
    public void And_who_is_expelled_before_it_hears_of_its_admission_comes_back() => Effort.Seeds(3000, seed => Storm(seed, All, starving: 0.5));

    [Fact]
    public void And_parts_that_expelled_each_other_become_one() => Effort.Seeds(3000, seed =>
    {
        MemberSimulation run = new(seed);
        int processes = 2 + run.Below(6);
        for (int p = 0; p < processes; p++) run.Start(p, All(p, processes));
        run.Run(30 + 5 * run.Uniform());
        run.Part(1 + run.Below(processes - 1));
        run.Run(run.Now + 60);
        run.Clusters.Select(c => c.Count()).ShouldBe([processes]);
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void And_who_is_left_outside_without_a_word_begins_a_new_life(bool isIgnored) => Effort.Seeds(1000, seed =>
    {
        MemberSimulation run = new(seed);
        int processes = 3 + run.Below(4), unlucky = run.Below(processes);
        for (int p = 0; p < processes; p++) run.Start(p, All(p, processes));
        run.Run(40);
        if (isIgnored)
        {
            run.Ignoring = 1;
            run.Kill(unlucky);
            run.Start(unlucky, All(unlucky, processes));
        }
        else
        {
            run.GiveUp(unlucky);
        }
        run.Run(run.Now + 30);
        run.Ignoring = 0;
        run.Run(run.Now + 60);
        run.Clusters.Select(c => c.Count()).ShouldBe([processes]);
    });

    [Fact]
    public void And_who_is_never_answered_finds_back_from_a_cluster_of_its_own() => Effort.Seeds(1000, seed =>
    {
        MemberSimulation run = new(seed);
        int processes = 2 + run.Below(5), unlucky = run.Below(processes);
        for (int p = 0; p < processes; p++) run.Start(p, All(p, processes));
        run.Run(40);
        run.RestartUnheard(unlucky, All(unlucky, processes));
        run.Run(run.Now + 120);
        run.Clusters.Select(c => c.Count()).ShouldBe([processes]);
    });

    [Fact]
    public void But_later_seeds_leave_the_first_one_its_turn() => Effort.Seeds(1000, seed =>
    {
        MemberSimulation run = new(seed);
        for (int p = 1; p < 3; p++) run.Start(p, All(p, 3));
        run.Run(13);
        run.Clusters.ShouldBeEmpty();
        run.Run(25);
        run.Clusters.Select(c => c.Count()).ShouldBe([2]);
    });

    /// <summary>Waits of 15, 30 … 960 s fit into an hour.</summary>
    [Fact]
    public void And_a_process_that_hangs_makes_the_other_rejoin_ever_more_rarely()
    {
        MemberSimulation run = new(1) { Hanging = { MemberSimulation.Address(1) } };
        run.Start(0, All(0, 2));
        run.Run(3600);
        run.LivesBegun.ShouldBe(1 + 7);
    }

    private static string[] All(int _, int processes) => [.. Enumerable.Range(0, processes).Select(MemberSimulation.Address)];

    private static void Storm(ulong seed, Func<int, int, string[]> seeds, double starving = 0)
    {
        MemberSimulation run = new(seed) { Starving = starving };
        int processes = 2 + run.Below(4), kills = 1 + run.Below(8);
        run.Start(0);
        run.Run(6);
        for (int p = 1; p < processes; p++) run.Start(p, MemberSimulation.Address(0));
        run.Run(6 + 20 * run.Uniform());
        for (int k = 0; k < kills; k++)
        {
            int process = run.Below(processes);
            run.Kill(process);
            run.Start(process, seeds(process, processes));
            run.Run(run.Now + 8 * run.Uniform());
        }
        run.Starving = 0;
        run.Run(run.Now + 60);
        run.Clusters.Select(c => c.Count()).ShouldBe([processes]);
        run.LongestApart.ShouldBeLessThan(Resolved);
    }
}
