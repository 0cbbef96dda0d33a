using Gossip.Core;

namespace Gossip.Torch.Tests;

/// <summary>Peers on the stand-in, against the same on the CPU.</summary>
public sealed class Peers_on_a_device : OnTheStandIn
{
    private const string Peers = """
        problem: { data: rows.csv, loss: torch, model: mlp, hidden: [32], scale: 1 }
        graph: ring:4
        method: peers
        edge-rates: { local-steps: 20 }
        stop: { time: 100 }
        """;

    private const int BytesOfModel = sizeof(float) * (65 * 32 + 33 * 3);

    [Fact]
    public void Take_the_steps_of_the_CPU_on_two_devices_and_download_only_fragments()
    {
        double[] found = [];
        Counters counted = StandIn.Count(1, () => found = Train(Peers, "round-robin", "runtime=sequential").Model);

        Difference(found, Train(Peers, "cpu").Model).ShouldBeLessThan(1e-3);
        counted.Touched.ShouldBe("0 1");
        // The 400 steps need 20 models for their exchanges. The check of the device, the start and the mean take a few more.
        counted.Downloaded.ShouldBeInRange(10 * BytesOfModel, 45 * BytesOfModel);
    }

    [Fact]
    public void Repeat_by_their_seed_where_the_device_draws_its_own_dropout()
    {
        string normed = Peers.Replace("model: mlp, hidden: [32]", $"module: \"{Repository.PathOf("tests/Torch/data/normed.pt")}\"");
        StandIn.Counters.Generators = 1;
        double[] first = Train(normed, "round-robin", "runtime=sequential", "stop.time=5").Model;
        Train(normed, "round-robin", "runtime=sequential", "stop.time=5").Model.ShouldBe(first);
    }

    [Fact]
    public void Say_so_where_the_device_is_full()
    {
        StandIn.LeaveRoom(12 * BytesOfModel);
        Should.Throw<RunFailedException>(() => Train(Peers, "cuda:0")).Message.ShouldStartWith("cuda:0 is out of memory");
    }
}
