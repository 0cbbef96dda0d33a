using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Hosting;
using Gossip.Hosting.Members;
using Gossip.Hosting.Pools;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Peers;

/// <summary>
/// A member of a pool that trains the network of an experiment file, with one peer for each card. Nothing is dealt: each peer draws its
/// batches from all rows, until the peers together have taken the job's number of batches.
/// </summary>
internal sealed class NetworkMember : IProcessWork
{
    private static readonly TimeSpan s_glance = TimeSpan.FromMilliseconds(250);

    /// <summary>The time between two looks at the folder of the results.</summary>
    private static readonly TimeSpan s_look = TimeSpan.FromSeconds(2);

    private readonly RunningProcess _process;
    private readonly PoolStart _start;
    private readonly PeerSetup _setup;
    private readonly PoolRun _run;
    private readonly PeerLog _log;

    private NetworkMember(RunningProcess process, PoolStart start, PeerSetup setup)
    {
        (_process, _start, _setup) = (process, start, setup);
        _run = start.Stored;
        _log = new(setup);
    }

    public Setup Setup => _setup;

    public byte[]? Agreed => _run.Result;

    public Summary? Summary { get; private set; }

    public string? Stored { get; private set; }

    /// <summary>Runs the member to its end.</summary>
    /// <exception cref="InputException">The inputs are wrong, or the folders belong to others.</exception>
    public static async Task<ProcessEnd> Run(RunningProcess process)
    {
        process.Options = process.PlannedOptions();
        PoolStart start = new(process);
        Task<PeerSetup> built = Open();
        await Task.WhenAny(built, process.Stopped);
        if (process.IsStopped)
            return new();
        PeerSetup setup = await built;
        try
        {
            return await new NetworkMember(process, start, setup).Run();
        }
        catch (OperationCanceledException) when (process.IsStopped)
        {
            return new();
        }
        finally
        {
            if (!process.Observer.EndsProcess)
                setup.FreeRows();
        }

        async Task<PeerSetup> Open()
        {
            await start.Compare();
            return await process.Platform.OnOwnThread(() => process.Observer.Show(progress => Build(process, start, progress)));
        }
    }

    /// <summary>Reads all rows, and compares what the caller's code has given with the stored run.</summary>
    private static PeerSetup Build(RunningProcess process, PoolStart start, Action<string> progress)
    {
        int nodes = NodeCount.Of(start.Plan.Experiment)!.Value;
        Experiment experiment = start.Plan.With([.. Enumerable.Range(0, nodes)], Objectives.Contracts.KeptParts.None).Experiment;
        NodeSetup.Refuse(experiment, ledger: null);
        PeerSetup setup = (PeerSetup)
            Setup.Of(
                experiment,
                new()
                {
                    Log = process.Observer.Tell,
                    Told = progress,
                    Stop = process.Stop,
                }
            );
        setup.JoinRows();
        RunIdentity identity = new([.. IdentityParts.OfInputs(experiment, process.Hashes), .. IdentityParts.OfBuilt(setup, problem: null)]);
        if (start.Stored.Conflict(identity) is { } difference)
            throw start.Stored.Inputs.Refusal(difference, start.Folders.Kept!.Path);
        start.Stored.Learn(identity, hasDiverged: false);
        start.Stored.IsConfirmed = true;
        return setup;
    }

    private async Task<ProcessEnd> Run()
    {
        foreach (string note in _setup.Warnings)
            _process.Observer.Tell($"note: {note}");
        if (_start.Plan.Options.MostNodes is not null)
            _process.Observer.Tell($"note: {_start.Plan.Options.Place("most-nodes")} has no effect, since peers are not dealt any nodes");
        _setup.PoolFacts = [new("pool", $"{_setup.Batches:0} batches", $"from all rows; a unit of time is {_setup.Nodes} batches")];
        try
        {
            if (_run.Result is null)
                return await Train();
            Stored = "this is a stored result: the run has finished before, with the same inputs";
            _process.Observer.Tell($"note: {Stored}");
            return await Publish();
        }
        finally
        {
            if (_start.Folders.Output is { } output)
                await Task.WhenAny(_start.Keeper.Try(output.Folder, () => _start.Folders.LeaveResults(_run)), _process.Delay(s_look));
        }
    }

    private async Task<ProcessEnd> Train()
    {
        _process.Health.StandBy("it is looking for its pool");
        using CardPeers peers = await _process.Platform.OnOwnThread(() =>
            new CardPeers(_setup, _start.Plan.Name, _process.Notice, _process.Platform)
        );
        if (_run.State.Read(PoolParts.Progress) is { } measurements)
            _log.Restore(measurements);
        else
            _log.Begin(await _process.Platform.OnOwnThread(() => _setup.Score(peers.First, _process.Stop)));
        PeerPool pool = new(_start.Folders, _start.Keeper, _run, peers.First.Fragments, _process.Platform)
        {
            CheckpointEvery = _setup.Experiment.Cluster.CheckpointEvery,
            StepsInUnit = _setup.Nodes,
            Measurements = _log.ToBytes,
        };
        if (_run.Time > 0)
            _process.Notice($"pool: the folder has a snapshot of time {NumberFormat.Number(_run.Time)}");
        _process.Options = _process.PlannedOptions() with { Ownership = pool };
        PeerHost host = await peers.Start(_process.Options, Digest(), pool);
        using CancellationTokenSource leaving = new();
        try
        {
            _process.Announce(host);
            _start.Folders.Output?.Begin(_setup);
            ResultRelay relay = new(host);
            Task trouble = Task.WhenAny(pool.Refused, FollowResults(leaving.Token), AwaitHang(leaving.Token)).Unwrap();
            await Follow(peers, host, Task.WhenAny(peers.Ended, host.Ended, trouble, _process.Stopped));
            if (trouble.IsFaulted)
                await trouble;
            if (host.Ended is { IsCompleted: true, Result: { Code: not 0 } failure })
            {
                _process.Observer.Fail(failure);
                return new(failure);
            }
            if (peers.Ended.IsCompleted)
                return await Conclude(peers, pool, relay, host);
            Task saving = pool.Save();
            if (await Task.WhenAny(saving, _process.Delay(Timeouts.LastSnapshot)) != saving)
                _process.Notice(
                    $"warning: the last snapshot has taken over {Timeouts.LastSnapshot.TotalSeconds:0} s, "
                        + "so this member leaves without it; "
                        + "the job goes on from a living peer, or from the snapshot before"
                );
            return new();
        }
        finally
        {
            _process.Health.Wait("it is leaving");
            await leaving.CancelAsync();
            peers.Stop();
            await Task.WhenAny(
                Task.WhenAll(host.Stop(withAll: _run.Result is not null), pool.End()),
                _process.Delay(Timeouts.LastSnapshot)
            );
            if (!_process.Observer.EndsProcess)
                await host.DisposeAsync();
        }
    }

    /// <summary>What living members know each other by. Rows and a module from the caller's code show only in the built nodes.</summary>
    private byte[] Digest()
    {
        if (_setup.Experiment.Given is { Rows: null, Module: null })
            return _run.Inputs.Digest;
        IdentityPart[] parts = [.. _run.Identity.Parts.OrderBy(part => part.Name, StringComparer.Ordinal)];
        return SharedDigest.OfPool(_run.Inputs.Digest, files: ValuesOf(PartKind.Contents), others: ValuesOf(PartKind.Built), end: "");

        string ValuesOf(PartKind kind) => string.Join('\n', parts.Where(part => part.Kind == kind).Select(part => part.Value));
    }

    /// <summary>Records and shows the progress of the job, until something ends the training.</summary>
    private async Task Follow(CardPeers peers, PeerHost host, Task ended)
    {
        double before = _process.Platform.Seconds();
        do
        {
            await Task.WhenAny(ended, _process.Delay(s_glance));
            double now = _process.Platform.Seconds();
            double seconds = now - before;
            before = now;
            (PeerCounts counts, bool hasBegun) = host.Ask(node => (node.Counts!.Total, node.Index is not null));
            if (!hasBegun)
                continue;
            _process.Health.Trust();
            _log.Reach(Math.Floor(counts.Steps / _setup.Nodes), counts, seconds);
            host.Measured = _log.Last.Cells();
            Show(host.Progress().Members, counts);
        } while (!ended.IsCompleted);
        if (peers.Ended.IsFaulted)
            await peers.Ended;
    }

    private void Show(IReadOnlyList<string> members, PeerCounts counts)
    {
        Row last = _log.Last;
        double loss = last[PeerSetup.TrainingLoss];
        string time = $"time {NumberFormat.Number(_log.Time)} of {NumberFormat.Number(_setup.Experiment.Stop.Time!.Value)}";
        string measured = double.IsNaN(loss) ? "" : $", training loss {NumberFormat.Number(loss)}";
        _process.Observer.Progress($"{time}{measured}, {members.Count} {(members.Count == 1 ? "peer" : "peers")}");
        _process.Observer.Members(members);
        _process.Observer.Measured?.Invoke(new(_setup, new(_setup.Words, last.Time, last["loss"], counts.Steps / _log.Seconds, null), []));
        Row[] rows = _log.Rows;
        _start.Folders.Output?.Show(last.Time, () => _setup.Columns.Lines(rows));
    }

    private async Task FollowResults(CancellationToken leaving)
    {
        while (_start.Folders.Output is { } output && _run.Result is null && !leaving.IsCancellationRequested)
        {
            await _start.Keeper.Try(output.Folder, () => _start.Folders.FollowResults(_run, isLast: false));
            _start.Keeper.Trust(output.Folder);
            await _process.Delay(s_look);
        }
        await Background.Never;
    }

    private async Task AwaitHang(CancellationToken leaving)
    {
        await _run.Finished;
        await Task.Delay(Timeouts.HungLoop, _process.Platform, leaving);
        throw new RunFailedException($"{_start.Plan.Name}: its work still hangs, and the other members have finished without it");
    }

    /// <summary>Takes the result from the folder or from an older member, or else scores the final mean. Then it stores that.</summary>
    private async Task<ProcessEnd> Conclude(CardPeers peers, PeerPool pool, ResultRelay relay, PeerHost host)
    {
        _process.Observer.Progress("writing the results");
        await pool.LookForResult(_process.Stopped);
        float[] mean = peers.HaveMean ? peers.First.Read() : [];
        byte[] hash = SHA256.HashData(MemoryMarshal.AsBytes(mean.AsSpan()));
        PeerResult? told = await relay.Fetch(hash, _process.Stop);
        if (_run.Result is null)
        {
            PeerResult result = told ?? await _process.Platform.OnOwnThread(() => Measure(peers));
            bool hasDiverged = result.Reason == StopReason.Diverged;
            _run.Learn(_run.Built, hasDiverged);
            pool.Decide((result with { Model = hasDiverged ? [] : mean }).ToBytes(), mayGoOn: true);
        }
        // A later machine must find the result before it finds the files, or it would train on.
        await Task.WhenAny(pool.StoreResult(_process.Stopped), _process.Delay(Timeouts.HungLoop / 2));
        ProcessEnd end = await Publish();
        end.OfRun?.TellVisitors(host.Wire);
        await relay.Offer(PeerResult.Parse(_run.Result!), _process.Stopped);
        return end;
    }

    private PeerResult Measure(CardPeers peers)
    {
        PeerScore? score = peers.HaveMean ? _setup.Score(peers.First, _process.Stop) : null;
        double[][] rows = _log.Close(score);
        return new(_log.Verdict(rows, score, StopReason.Time), rows, Lacking: [], _log.Seconds) { Confusion = score?.Confusion };
    }

    /// <summary>Writes the files of the result, however long that takes. A member that is stopped before that has no result.</summary>
    private async Task<ProcessEnd> Publish()
    {
        while (_start.Folders.Output is { } output)
        {
            Task<bool> attempt = _start.Keeper.Try(output.Folder, () => Summary = _start.Folders.Publish(_run, _setup));
            if (await Task.WhenAny(attempt, _process.Stopped) != attempt)
                await Task.WhenAny(attempt, _process.Delay(Timeouts.LastSnapshot));
            if (attempt.IsCompleted && await attempt)
                break;
            if (await Task.WhenAny(_process.Stopped, _process.Delay(s_look)) == _process.Stopped)
                return new();
        }
        return new(Work: this);
    }
}
