using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using TorchSharp;
using static TorchSharp.torch;

namespace Gossip.Torch.Tests;

public class Loops_in_CSharp_that_join
{
    /// <summary>Each peer's rows have only one feature that is not 0, so neither can learn y = 2a − 3b alone.</summary>
    [Fact]
    public async Task Learn_what_no_peer_can_alone_and_end_with_the_same_bits()
    {
        using ReservedPort seed = new();
        CancellationToken stop = TestContext.Current.CancellationToken;
        float[][] models = await Task.WhenAll(
            Enumerable.Range(0, 2).Select(k => Task.Factory.StartNew(() => Train(k), TaskCreationOptions.LongRunning))
        );
        models[0].ShouldBe(models[1]);
        models[0].ShouldBe([2f, -3f], 0.05);

        float[] Train(int rank)
        {
            using var model = nn.Linear(2, 1, hasBias: false);
            using var sgd = optim.SGD(model.parameters(), 0.05);
            PeerOptions options = new()
            {
                Seeds = string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{seed.Number}"),
                Port = rank == 0 ? seed.Number : 0,
                Peers = 2,
                Name = $"p{rank}",
                Notice = _ => { },
            };
            Peer.Join(
                model,
                sgd,
                options,
                optimizer =>
                {
                    // The loop ends after 150 exchanges, however slow the machine is.
                    for (
                        long step = 1;
                        step / optimizer.Every < 150 && optimizer.Members.Count == 2 && !stop.IsCancellationRequested;
                        step++
                    )
                    {
                        using DisposeScope scope = NewDisposeScope();
                        optimizer.zero_grad();
                        (model.forward(eye(2)[rank]) - (rank == 0 ? 2 : -3)).square().sum().backward();
                        optimizer.step();
                    }
                },
                stop
            );
            return [.. model.weight!.data<float>()];
        }
    }

    [Fact]
    public void Need_seeds_to_wait_for_others()
    {
        using var model = nn.Linear(2, 1);
        using var sgd = optim.SGD(model.parameters(), 0.05);
        Should
            .Throw<InputException>(() => Peer.Join(model, sgd, new() { Peers = 2 }, _ => { }))
            .Message.ShouldStartWith("seeds: found nothing");
    }
}
