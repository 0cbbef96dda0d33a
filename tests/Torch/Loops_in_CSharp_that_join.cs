using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Launch;
using TorchSharp;
using TorchSharp.Modules;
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
    public void Go_on_from_the_snapshot_in_a_folder_and_give_a_late_one_the_final_weights()
    {
        using Lab lab = new();
        CancellationToken stop = TestContext.Current.CancellationToken;
        Should.Throw<TimeoutException>(() => Join(1, (peer, step, adam) =>
            {
                ((Adam.Options)adam.state_dict().Options[0]).beta1 = 0.5;
                for (; Directory.GetFiles(lab["pool"], "*.gossip-snapshot") is []; Thread.Sleep(10))
                    step();
                throw new TimeoutException("the machine is lost");
            }));

        float[] final = Join(1, (peer, step, adam) =>
        {
            peer.IsOver.ShouldBeFalse();
            peer.Steps.ShouldBeGreaterThan(0);
            ((Adam.Options)adam.state_dict().Options[0]).beta1.ShouldBe(0.9);
            // The optimizer is copied some steps after the weights.
            ((Adam.State)adam.state_dict().State[0]).step.ShouldBeInRange(peer.Steps, peer.Steps + 50);
            for (long end = peer.Steps + 500; peer.Steps < end; )
                step();
        });

        final.ShouldBe([2f, -3f], 0.05);
        Join(1, (peer, _, _) => peer.IsOver.ShouldBeTrue()).ShouldBe(final);
        Should.Throw<InputException>(() => Join(1, (_, step, _) => step())).Message.ShouldContain("a step in a job that is over");
        Should.Throw<InputException>(() => Join(2, (_, _, _) => { })).Message.ShouldContain("model: found different contents");

        float[] Join(int outputs, Action<Peer, Action, Adam> loop)
        {
            using var model = nn.Linear(2, outputs, hasBias: false);
            using Adam adam = optim.Adam(model.parameters(), 0.05);
            Peer.Join(model, adam, new() { Folder = lab["pool"], Notice = _ => { } }, peer => loop(peer, () => Step(peer), adam), stop);
            return [.. model.weight!.data<float>()];

            void Step(Peer peer)
            {
                using DisposeScope scope = NewDisposeScope();
                peer.zero_grad();
                (model.forward(eye(2)).flatten() - tensor([2f, -3f])).square().sum().backward();
                peer.step();
            }
        }
    }

    [FullFact]
    public async Task Find_each_other_through_a_folder_and_count_the_steps_of_both()
    {
        using Lab lab = new();
        CancellationToken stop = TestContext.Current.CancellationToken;
        (float[] Model, long Own, long Clock)[] ends = await Task.WhenAll(
            Enumerable.Range(0, 2).Select(k => Task.Factory.StartNew(() => Train(k), TaskCreationOptions.LongRunning))
        );

        ends[0].Model.ShouldBe(ends[1].Model);
        ends.ShouldAllBe(end => end.Own > 0 && end.Clock >= 400);
        ends.Sum(end => end.Own).ShouldBeInRange(400, 500);

        (float[], long, long) Train(int rank)
        {
            using var model = nn.Linear(2, 1, hasBias: false);
            using var sgd = optim.SGD(model.parameters(), 0.05);
            (long own, long clock) = (0, 0);
            Peer.Join(
                model,
                sgd,
                new()
                {
                    Folder = lab["pool"],
                    Peers = 2,
                    Name = $"p{rank}",
                    Notice = _ => { },
                },
                Loop,
                stop
            );
            return ([.. model.weight!.data<float>()], own, clock);

            void Loop(Peer peer)
            {
                for (; (clock = peer.Steps) < 400; own++)
                {
                    using DisposeScope scope = NewDisposeScope();
                    peer.zero_grad();
                    (model.forward(eye(2)).flatten() - tensor([2f, -3f])).square().sum().backward();
                    peer.step();
                    Thread.Sleep(20);
                }
            }
        }
    }

    [Fact]
    public async Task Need_no_loop_of_their_own_in_a_pool_of_nodes_with_a_module_and_rows()
    {
        using Lab lab = new();
        const string Job = """
            problem: { data: given, loss: torch, module: given }
            graph: complete:4
            method: { name: peers, step-size: 0.01 }
            stop: { time: 50 }
            """;
        Paper.Write(lab["job.yaml"], Job);

        TrainingResult trained = await Run(hidden: 8);
        TrainingResult stored = await Run(hidden: 8);

        trained.Summary.Gradients.ShouldBe(200);
        // Each node has only one class, so the one peer has drawn from the rows of all.
        trained.Summary.Accuracy.ShouldBe(1);
        stored.Parameters.ShouldBe(trained.Parameters);
        stored.Warnings[0].ShouldStartWith("this is a stored result");
        (await Should.ThrowAsync<InputException>(() => Run(hidden: 9))).Message.ShouldContain("the pool's run");

        async Task<TrainingResult> Run(int hidden)
        {
            GossipNodeOptions options = new()
            {
                AnyNodes = true,
                Folder = lab["out"],
                RowsOf = node =>
                    new(
                        [.. Enumerable.Range(0, 8).Select(row => (double[])[node / 2, node % 2, row])],
                        [.. Enumerable.Repeat<double>(node, 8)]
                    ),
                Module = () => nn.Sequential(nn.Linear(3, hidden), nn.BatchNorm1d(hidden), nn.Linear(hidden, 4)),
            };
            await using GossipNode node = new(Experiment.Read(lab["job.yaml"]), options);
            return await node.RunAsync(TestContext.Current.CancellationToken);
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
