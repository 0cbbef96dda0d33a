using Gossip.Methods.Federated;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Federated.Tests;

/// <summary>Processes are killed, frozen, cut off from each other and started again in any order, in simulated time.</summary>
public class A_term_has_one_holder
{
    [Fact]
    public void Where_promises_are_written_down_there_are_never_two_of_a_number() => Effort.Seeds(1000, seed => Storm(seed, remember: true).ShouldBeUnique());

    [Fact]
    public void Where_all_is_forgotten_there_are_never_two_of_a_name() => Effort.Seeds(1000, seed => Storm(seed, remember: false).ShouldBeUnique());

    /// <summary>The numbers, or names, of all terms.</summary>
    private static IEnumerable<ulong> Storm(ulong seed, bool remember)
    {
        using LiveSimulation run = new(FederatedMethod.FedAvg(new() { Steps = 1, Rate = 0.1 }), ClientDurations.Spread(5, 80), processes: 5, seed);
        run.Run(1);
        for (int k = 0; k < 12; k++)
        {
            Action trouble = run.Below(6) switch
            {
                0 when run.Processes > 1 => run.KillHolder,
                1 when run.Processes > 1 => run.KillAny,
                2 => run.Split,
                3 => run.Freeze,
                4 => run.Suspect,
                _ => () => run.Restart(remember),
            };
            trouble();
            run.Run(run.Now + 0.5 * run.Below(6));
        }
        return remember ? run.Terms.Select(Terms.Number) : run.Terms;
    }
}
