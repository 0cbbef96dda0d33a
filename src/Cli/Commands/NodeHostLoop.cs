using System.Runtime.InteropServices;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Trust;
using Gossip.Nodes.Federated.Live;
using Gossip.Nodes.Live;
using Gossip.Nodes.Virtual;
using Gossip.Nodes.Vitals;
using Gossip.Nodes.Wire;

namespace Gossip.Cli.Commands;

/// <summary>
/// The lives of a process of a cluster: one as a rule, and one more each time that another number of processes gives it other nodes. It
/// leaves with the nodes that it had before it comes back with those that it has then, at the same address.
/// </summary>
internal sealed class NodeHostLoop
{
    private static readonly TimeSpan EndPatience = TimeSpan.FromSeconds(10), MovePatience = TimeSpan.FromSeconds(60);

    /// <summary>Makes the experiment ready for the nodes of a layout, or for those that were given where there is none.</summary>
    public required Func<NodeAssignment?, NodeSetup> Setup { get; init; }

    /// <summary>The experiment, which says what executes it.</summary>
    public required Experiment Experiment { get; init; }

    /// <summary>All but the nodes.</summary>
    public required HostOptions Options { get; init; }

    /// <summary>Records a federated run, or null.</summary>
    public required FederatedRecording? Updates { get; init; }

    public required Health Health { get; init; }

    /// <summary>Counts the privacy that its nodes spend, or null.</summary>
    public required Ledger? Ledger { get; init; }

    /// <summary>Shows a process that has begun on its page; null where there is none.</summary>
    public required Func<NodeSetup, HostOptions, PeerAddress, IAsyncDisposable>? Watch { get; init; }

    public required Signals Signals { get; init; }

    /// <summary>Whether it ends when standard input does.</summary>
    public required bool WithParent { get; init; }

    public required Action<string> Tell { get; init; }

    /// <summary>Lives, and answers with the exit code.</summary>
    public async Task<int> Run()
    {
        Task parent = WithParent ? Task.Factory.StartNew(EndOfInput, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default) : Task.Delay(Timeout.Infinite, Signals.Token);
        HostOptions options = Options;
        for (bool isFirst = true; ; isFirst = false)
        {
            if (options.Layout is { } layout && layout.Replica >= layout.Replicas)
            {
                string line = $"process {layout.Replica} of {layout.Replicas} has no nodes; standing by";
                Health.StandBy(line);
                Tell(line);
                await Task.WhenAny(parent, Signals.First).ConfigureAwait(false);
                return CodeOf(null);
            }
            Task<NodeSetup> reading = Task.Run(() => Setup(options.Layout));
            await Task.WhenAny(reading, parent, Signals.First).ConfigureAwait(false);
            if (!reading.IsCompletedSuccessfully && (parent.IsCompleted || Signals.First.IsCompleted)) return CodeOf(null);
            NodeSetup setup = await reading.ConfigureAwait(false);
            // a parent has told them all
            if (isFirst && !WithParent)
                foreach (string warning in setup.Warnings) Tell($"note: {warning}");
            ClusterHost host = await Begin(setup, options with { Nodes = setup.OwnNodes, NameOf = setup.NameOf }).ConfigureAwait(false);
            if (host is ProcessHost live) Health.Watch(live);
            else Health.Trust();
            Ledger?.Exhausted = () => ((ProcessHost)host).Hold(Ledger.Spent);
            if (isFirst) Console.Out.WriteLine(new NodeReady(options.Name, Environment.ProcessId, host.Address.ToString(), host.Lane.ToString()).ToJson());
            await Console.Out.FlushAsync().ConfigureAwait(false);
            await using IAsyncDisposable? watching = Watch?.Invoke(setup, options, host.Lane);
            await Task.WhenAny(host.Ended, parent, Signals.First).ConfigureAwait(false);

            HostExit? end = host.Ended.IsCompletedSuccessfully ? host.Ended.Result : null;
            int code = CodeOf(end);
            if (code is not (ExitCode.Done or ExitCode.Interrupted)) Console.Error.WriteLine($"error: {end!.Line.ReplaceLineEndings(" ")}");
            Health.Wait(end?.Next is null ? "it is leaving" : "it is switching to other nodes");
            Task ending = end?.Next is not null ? host.DisposeAsync().AsTask() : host.Stop(withAll: parent.IsCompletedSuccessfully);
            await Task.WhenAny(ending, Task.Delay(end?.Next is null ? EndPatience : MovePatience, CancellationToken.None)).ConfigureAwait(false);
            setup.Release();
            if (code == ExitCode.Done && end?.Next is { } next && !Signals.Token.IsCancellationRequested)
            {
                options = options with { Layout = next, Known = host.Known, Port = host.Address.Port, LanePort = host.Lane.Port };
                continue;
            }
            if (code is ExitCode.Done or ExitCode.Interrupted) Tell("left");
            return code;
        }
    }

    /// <summary>What the system frees when the process ends is left to it.</summary>
    private async Task<ClusterHost> Begin(NodeSetup setup, HostOptions options) =>
        setup.Federated is { } federation ? await FederatedHost.Start(federation, setup.OwnNodes, options, Updates).ConfigureAwait(false)
        : setup.Virtual is { } all ? await VirtualHost.Start(all, setup.Own, options, new(Experiment.Runtime.ThreadsEach(all.Nodes), Experiment.Actors.NodesPerActor ?? 0)).ConfigureAwait(false)
        : await LiveHost.Start(setup.Live!, setup.Own, options).ConfigureAwait(false);

    private int CodeOf(HostExit? end) => end is { Code: not ExitCode.Done } ? end.Code
        : Signals.First is { IsCompletedSuccessfully: true, Result: PosixSignal.SIGINT } ? ExitCode.Interrupted : ExitCode.Done;

    private static void EndOfInput()
    {
        while (Console.In.Read() >= 0) { }
    }
}
