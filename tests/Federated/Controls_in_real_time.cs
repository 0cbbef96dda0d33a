using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Proximal;

namespace Gossip.Federated.Tests;

/// <summary>SCAFFOLD on processes whose clocks, network and deaths are simulated. Five local steps would leave a bias of 0.1 without the controls.</summary>
public sealed class Controls_in_real_time
{
    private static readonly LocalUpdate s_local = new()
    {
        Steps = 5,
        Rate = 0.01,
        Correction = new Scaffold().With(0),
    };

    private static readonly ClientDurations s_times = new([1, .9, .7, .5, .4], new FixedTime(), 0.1);

    [Fact]
    public void Reach_the_optimum_after_servers_and_clients_have_died_with_their_controls() => Effort.Seeds(100, seed =>
        {
            using LiveSimulation run = new(Method(seed), s_times, processes: 5, seed, bits: seed % 5 == 4 ? 4 : null);
            for (int turn = 0; turn < 2; turn++)
            {
                run.Run(run.Now + 5);
                run.KillHolder();
                run.Suspect();
                run.Run(run.Now + 1 + seed % 4);
                run.Restart();
                run.Run(run.Now + 6);
                run.Split();
                run.Run(run.Now + 10);
            }
            run.Run(run.Now + 150);
            run.Server!.State.Model[..2].ToArray().ShouldBe(Toy.Different.Optimum, 1e-7);
        });

    [Fact]
    public void Reach_the_lasso_of_the_clients_that_remain()
    {
        Coefficients two = new(["a", "b"], ["a", "b"], 1, "", _ => []);
        using LiveSimulation run = new(FederatedMethod.FedAvg(s_local) with { Term = new Lasso(2).On(two) }, s_times, 5, seed: 1);
        run.Run(10);
        run.KillHolder();
        run.Run(200);

        // Without client 0, the mean curvature is 14/4 and the centre (−12/14, 25/14). The penalty moves the centre by 2/(14/4).
        run.Server!.State.Model[..2].ToArray().ShouldBe([-4.0 / 14, 17.0 / 14], 1e-9);
    }

    private static FederatedMethod Method(ulong seed) =>
        (seed % 4) switch
        {
            0 => FederatedMethod.FedAvg(s_local),
            1 => FederatedMethod.FedAvg(s_local, new(SamplingKind.Uniform, 3)),
            2 => FederatedMethod.FedFix(s_local, 0.5),
            _ => FederatedMethod.FedBuff(s_local, 3),
        };
}
