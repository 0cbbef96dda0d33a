using Akka.Actor;
using Akka.Event;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Objectives;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Tests;

[Collection("cluster")]
public sealed class No_actor_fails_in_silence : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-actors-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_gradient_that_throws_ends_its_process_with_code_1_and_its_cause()
    {
        await using Hosts hosts = new("path:2");
        LiveHost host = await hosts.Start("one", [0, 1], objective: new Faulty(() => true));
        HostExit end = await host.Ended.WaitAsync(Effort.Patience(30), TestContext.Current.CancellationToken);
        (end.Code, end.IsFault).ShouldBe((1, true));
        end.Line.ShouldMatch("^node [01]: its gradient failed: InvalidOperationException: a mistake$");
    }

    /// <summary>The gossip actor calls the recorder in the middle of an exchange.</summary>
    [Fact]
    public async Task A_gossip_actor_that_throws_ends_its_process_and_leaves_a_good_checkpoint()
    {
        bool throws = false;
        await using Hosts hosts = new("path:2");
        LiveHost host = await hosts.Start("one", [0, 1], change: options =>
            options with
            {
                CheckpointFolder = _folder,
                CheckpointEvery = 0.05,
                Record = _ => new Faulty(() => Volatile.Read(ref throws)).Gradient([], 0, []),
            }
        );
        await hosts.Reach(1e-3, [0, 1]);
        while (!NodeCheckpoint.IsIn(_folder, 0) || !NodeCheckpoint.IsIn(_folder, 1))
            await Task.Delay(20, TestContext.Current.CancellationToken);
        Volatile.Write(ref throws, true);
        HostExit end = await host.Ended.WaitAsync(Effort.Patience(30), TestContext.Current.CancellationToken);
        end.Line.ShouldMatch("^the actor 'node-[01]' failed: InvalidOperationException: a mistake$");
        await hosts.Stop();
        await hosts.Start("again", [0, 1], change: options => options with { CheckpointFolder = _folder });
        await hosts.Tell("node 1 resumes from its checkpoint");
        await hosts.Reach(1e-3, [0, 1]);
    }

    [Fact]
    public async Task An_actor_that_cannot_start_and_an_error_of_Akka_are_told()
    {
        using Switchboard board = new(new() { Identity = "own" });
        using ActorSystem system = new AkkaCluster(new() { Name = "own", Nodes = [0] }, new([0], 1), board).System;
        TaskCompletionSource<ActorFailure> failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        TaskCompletionSource<string> told = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Supervision.Of(system)!.ReportTo(failure => failed.TrySetResult(failure), line => told.TrySetResult(line));
        system.Log.Error(new IOException("a cause"), "an error");
        (await told.Task.WaitAsync(Effort.Patience(10), TestContext.Current.CancellationToken)).ShouldBe(
            "warning: Akka reports: an error: a cause"
        );
        system.ActorOf(Props.Create(() => new Stillborn()), "stillborn");
        ActorFailure first = await failed.Task.WaitAsync(Effort.Patience(10), TestContext.Current.CancellationToken);
        first.Line.ShouldBe("the actor 'stillborn' could not start: InvalidOperationException: a mistake");
    }

    private sealed class Stillborn : UntypedActor
    {
        public Stillborn() => throw new InvalidOperationException("a mistake");

        protected override void OnReceive(object message) { }
    }

    private sealed class Faulty(Func<bool> throws) : IObjective
    {
        public int Dimension => 3;

        public double Mu => 1;

        public double L => 1;

        public double Value(ReadOnlySpan<double> x) => 0;

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            if (throws())
                throw new InvalidOperationException("a mistake");
        }
    }
}
