using Gossip.Core;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Topology;

namespace Gossip.Nodes.Tests.Agreements;

public class A_study_in_simulated_time
{
    private const ulong Schedules = 1000;

    private static readonly string[] s_names = ["bern", "graz", "lyon", "oslo", "riga"];

    public static TheoryData<Phase> Phases => [.. Enum.GetValues<Phase>()];

    [Theory, MemberData(nameof(Phases))]
    public void A_site_that_is_killed_and_restarted_ends_with_the_result_of_all(Phase phase) => Effort.Seeds(Schedules, seed =>
        {
            (SimulatedNetwork network, SimulatedMember[] sites) = Begin(seed, 3);
            SimulatedMember victim = sites[seed % 3];
            victim.KillIn(phase, network.Random.Next(8), () => network.After(20 * network.Random.NextDouble(), victim.Start));

            network.RunUntil(() => sites.All(site => site.IsOver), 1000);

            victim.WasKilled.ShouldBeTrue();
            TheOne(sites, site => site.SetUps).ShouldBe("0:1 1:2 2:3");
            TheOne(sites, site => site.Results).ShouldStartWith("1+2+3 without []");
        });

    [Theory, InlineData(Phase.SetUp), InlineData(Phase.Training)]
    public void The_others_finish_without_a_site_that_stays_away_and_name_it(Phase phase) => Effort.Seeds(Schedules, seed =>
        {
            (SimulatedNetwork network, SimulatedMember[] sites) = Begin(seed, 3);
            SimulatedMember victim = sites[seed % 3];
            SimulatedMember[] others = [.. sites.Where(site => site != victim)];
            victim.KillIn(phase, network.Random.Next(6), () => { });

            network.RunUntil(() => others.All(site => site.IsOver), 1000);

            TheOne(others, site => site.Results).ShouldStartWith($"{others[0].Number}+{others[1].Number} without [{victim.Name}]");
        });

    [Fact]
    public void One_finished_site_hands_the_result_to_a_latecomer() => Effort.Seeds(Schedules, seed =>
        {
            (SimulatedNetwork network, SimulatedMember[] sites) = Begin(seed, 5);
            (SimulatedMember late, SimulatedMember finished) = (sites[seed % 5], sites[(seed + 1) % 5]);
            late.KillIn(Phase.Training, network.Random.Next(6), () => { });
            network.RunUntil(() => sites.Count(site => site.IsOver) == 4, 1000);

            network.After(30, late.Start);
            network.After(60, finished.Start);
            network.RunUntil(() => late.IsOver, 2000);

            late.Told.ShouldContain(line => line.Contains("may have finished"));
            TheOne(sites, site => site.Results).ShouldContain($"without [{late.Name}]");
        });

    [Fact]
    public void Sites_never_differ_whatever_crashes_or_parts() => Effort.Seeds(Schedules, seed =>
        {
            (SimulatedNetwork network, SimulatedMember[] sites) = Begin(seed, 5, waitForReturn: 5);
            Random random = network.Random;
            foreach (SimulatedMember site in sites)
                site.KillIn((Phase)random.Next(4), random.Next(12), () => network.After(40 * random.NextDouble(), site.Start));
            for (int cut = 0; cut < 6; cut++)
            {
                string[] apart = [.. s_names.Where(_ => random.Next(2) == 0)];
                network.After(120 * random.NextDouble(), () => network.Rewire((a, b) => apart.Contains(a) == apart.Contains(b)));
            }
            network.After(121, () => network.Rewire((_, _) => true));
            // A site that comes back after the others have left waits in vain.
            network.After(300, () => { });

            network.RunUntil(() => network.Now >= 300 || sites.All(site => site.IsOver), 1000);

            sites.SelectMany(site => site.SetUps).Distinct().Count().ShouldBe(1);
            sites.SelectMany(site => site.Results).Distinct().Count().ShouldBe(1);
        });

    [Fact]
    public void A_site_that_never_comes_is_awaited_for_the_longer_time()
    {
        (SimulatedNetwork network, SimulatedMember[] sites) = Begin(1, 3, arriving: 2);

        network.RunUntil(() => sites.All(site => site.IsOver), 5000);

        network.Now.ShouldBeInRange(3600, 3800);
        TheOne(sites, site => site.Results).ShouldStartWith("1+2 without [node 2]");
    }

    [Fact]
    public void A_minority_gives_up_without_a_result()
    {
        (SimulatedNetwork network, SimulatedMember[] sites) = Begin(1, 4, arriving: 2);

        network.RunUntil(() => network.Now > 20 && sites[0].Running.IsCompleted, 10_000);

        sites[0].Running.Exception!.InnerException.ShouldBeOfType<RunFailedException>().Message.ShouldContain("of 4 nodes are present");
        sites.ShouldAllBe(site => site.Results.Count == 0);
    }

    [Fact]
    public void The_others_hear_why_a_table_does_not_fit_and_wait_until_it_is_mended()
    {
        (SimulatedNetwork network, SimulatedMember[] sites) = Begin(1, 3);
        sites[1].Number = -2;
        network.RunUntil(() => network.Now > 600, 1000);
        sites[1].Running.Exception!.InnerException.ShouldBeOfType<InputException>().Message.ShouldBe("graz does not fit");
        sites[2].Told.ShouldContain("graz does not fit");

        sites[1].Number = 2;
        sites[1].Start();
        network.RunUntil(() => sites.All(site => site.IsOver), 1000);

        TheOne(sites, site => site.Results).ShouldStartWith("1+2+3 without []");
    }

    [Fact]
    public void Sites_take_the_nodes_of_their_names_and_else_go_by_the_order_of_names()
    {
        Roster.Of(["site-10", "site-2", "oslo"], [], 3).ShouldBe([new("oslo", 0), new("site-2", 1), new("site-10", 2)], ignoreOrder: true);
        Roster
            .Of(["zug", "oslo", "lyon"], ["oslo", "bern", "graz"], 3)
            .ShouldBe([new("oslo", 0), new("lyon", 1), new("zug", 2)], ignoreOrder: true);
    }

    private static (SimulatedNetwork, SimulatedMember[]) Begin(ulong seed, int nodes, int? arriving = null, double waitForReturn = 60)
    {
        SimulatedNetwork network = new(seed, loss: 0.05);
        AbsencePolicy policy = new(AbsenceMode.Majority) { WaitForReturn = waitForReturn };
        AgreementPlan plan = new(nodes, GraphSpec.Parse($"ring:{nodes}", 1), policy) { WantsResult = true };
        SimulatedMember[] sites = [.. s_names.Take(arriving ?? nodes).Select((name, k) => new SimulatedMember(network, plan, name, k + 1))];
        foreach (SimulatedMember site in sites)
            network.After(10 * network.Random.NextDouble(), site.Start);
        return (network, sites);
    }

    /// <summary>The value that every site has, and no other beside it.</summary>
    private static string TheOne(SimulatedMember[] sites, Func<SimulatedMember, HashSet<string>> values) =>
        sites.Select(site => values(site).ShouldHaveSingleItem()).Distinct().ShouldHaveSingleItem();
}
