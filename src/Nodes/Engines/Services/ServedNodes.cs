using System.Diagnostics;
using System.Globalization;
using Gossip.Core;

namespace Gossip.Nodes.Engines.Services;

/// <summary>
/// The services of a process, where its requests find them. On a cluster, a thread looks after them: it saves them, and it learns the rows
/// that their gradient actors leave waiting, as these do while the process is cut off.
/// </summary>
internal sealed class ServedNodes
{
    private const string Mark = "gossip service 1";

    private static readonly TimeSpan s_beat = TimeSpan.FromMilliseconds(250);

    /// <summary>A node without a model waits so long for a neighbour's. Then it serves its start.</summary>
    private static readonly TimeSpan s_modelPatience = TimeSpan.FromSeconds(15);

    /// <summary>A process that leaves gossips so long after its last label.</summary>
    private static readonly TimeSpan s_lastGossip = TimeSpan.FromSeconds(1);

    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile IReadOnlyList<LearnerService> _services = [];
    private volatile string? _starting = "the service is starting";
    private (string Folder, double Seconds)? _checkpoints;
    private (Task Tending, CancellationTokenSource Stop)? _running;
    private bool _hasSavingFailed;

    /// <summary>Told what an operator should know.</summary>
    public Action<string> Notice { get; set; } = _ => { };

    /// <summary>The services of the process's nodes; empty before they exist.</summary>
    public IReadOnlyList<LearnerService> All => _services;

    /// <summary>Done when requests are first answered.</summary>
    public Task Ready => _ready.Task;

    /// <summary>Why clients should turn elsewhere at present; null where they need not.</summary>
    public string? Unavailable => _starting ?? (_services[0].IsClosed ? "the service is leaving" : null);

    /// <summary>The service of a node, or of the process's first one.</summary>
    /// <exception cref="ServiceRefusal">The services have not started.</exception>
    /// <exception cref="InputException">The node is not here.</exception>
    public LearnerService Find(int? node)
    {
        if (_starting is { } why)
            throw new ServiceRefusal(RefusalKind.Unavailable, $"{why}; send this request again in a moment");
        IReadOnlyList<LearnerService> services = _services;
        return node is null
            ? services[0]
            : services.FirstOrDefault(service => service.Node == node)
                ?? throw InputException.At(
                    "node",
                    $"{node}",
                    $"a node of this process: {WordList.Of([.. services.Select(each => $"{each.Node}")])}"
                );
    }

    /// <summary>Lets requests reach services that somebody else looks after.</summary>
    public void Open(IReadOnlyList<LearnerService> services)
    {
        (_services, _starting) = (services, null);
        _ready.TrySetResult();
    }

    /// <summary>Has checkpoints kept in a folder, one every so many seconds.</summary>
    public void Keep(string folder, double seconds) => _checkpoints = (folder, seconds);

    /// <summary>Makes a service ready to gossip, from its checkpoint if it has one.</summary>
    /// <exception cref="InputException">The checkpoint is damaged, or of another kind of model.</exception>
    public SharedService Resume(LearnerService service)
    {
        service.Reader.Notice = line => Notice(line);
        if (PathOf(service) is not { } path || !(File.Exists(path) || File.Exists(Previous(path))))
            return new(service, isResumed: false);
        const string Cure = "remove it, or name another folder, to start this node anew";
        string whole = ChecksummedFile.Newest(path, Previous(path))
            ?? throw InputException.At(path, "a damaged checkpoint", $"an intact one; {Cure}");
        using BinaryReader from = ChecksummedFile.Open(whole);
        if (from.ReadString() != Mark)
            throw InputException.At(whole, "a checkpoint of another version", $"a '{Mark}'");
        if (from.ReadString() is var kind && kind != service.Kind)
            throw InputException.At(whole, $"a model of {kind}", $"one of {service.Kind}; {Cure}");
        service.Load(from);
        Notice(
            string.Create(
                CultureInfo.InvariantCulture,
                $"node {service.Node} resumes from its checkpoint after {service.Figures.Rows} rows"
            )
        );
        return new(service, isResumed: true);
    }

    /// <summary>Looks after the nodes of a cluster until <see cref="Stop"/>. Requests reach them once they have models.</summary>
    public void Start(IReadOnlyList<SharedService> nodes)
    {
        if (nodes.Count == 0)
            return;
        (_starting, _services) = ("the service waits for a neighbour's model", [.. nodes.Select(node => node.Service)]);
        CancellationTokenSource stop = new();
        TaskCreationOptions ownThread = TaskCreationOptions.LongRunning;
        _running = (Task.Factory.StartNew(() => Tend(nodes, stop.Token), CancellationToken.None, ownThread, TaskScheduler.Default), stop);
    }

    /// <summary>Closes the services, saves all that they have accepted, and gives them a moment to pass it on.</summary>
    /// <exception cref="RunFailedException">The last checkpoints could not be written.</exception>
    public async Task Stop()
    {
        if (_running is not var (tending, stop))
            return;
        _running = null;
        using (stop)
        {
            await stop.CancelAsync().ConfigureAwait(false);
            await tending.ConfigureAwait(false);
        }
    }

    private void Tend(IReadOnlyList<SharedService> nodes, CancellationToken stop)
    {
        long began = Stopwatch.GetTimestamp();
        long[] merges = new long[nodes.Count];
        SaveClock[] clocks = [.. nodes.Select(node => new SaveClock(node.Service, _checkpoints?.Seconds ?? double.PositiveInfinity))];
        do
        {
            if (_starting is not null && (nodes.All(node => node.HasModel) || Stopwatch.GetElapsedTime(began) > s_modelPatience))
                Open(_services);
            foreach ((int k, SharedService node) in nodes.Index())
            {
                if (node.Merges == merges[k])
                    node.Service.LearnWaiting();
                merges[k] = node.Merges;
                // A start that was saved would count as a model in the next life.
                if (_starting is null && clocks[k].IsDue)
                    clocks[k].Time(() => TrySave(node.Service));
            }
        } while (!stop.WaitHandle.WaitOne(s_beat));
        Finish(nodes);
    }

    private void Finish(IReadOnlyList<SharedService> nodes)
    {
        foreach (SharedService node in nodes)
            node.Service.Close();
        if (_starting is not null)
            return;
        bool[] areSaved = [.. nodes.Select(node => TrySave(node.Service))];
        if (nodes.Any(node => node.Merges > 0))
            Thread.Sleep(s_lastGossip);
        if (areSaved.Contains(false))
            throw new RunFailedException(
                $"the last checkpoint could not be written to {_checkpoints?.Folder}, so the latest labels may be lost"
            );
    }

    /// <summary>A disk that is full or gone does not end the service. That is told once, and the next checkpoint is tried again.</summary>
    private bool TrySave(LearnerService service)
    {
        service.LearnWaiting();
        if (PathOf(service) is not { } path)
            return true;
        try
        {
            Directory.CreateDirectory(_checkpoints!.Value.Folder);
            ChecksummedFile.Write(path, Previous(path), to =>
            {
                to.Write(Mark);
                to.Write(service.Kind);
                service.Save(to);
            });
            if (_hasSavingFailed)
                Notice("checkpoints are written again");
            _hasSavingFailed = false;
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            if (!_hasSavingFailed)
                Notice($"checkpoints cannot be written to {path} ({cause.Message.TrimEnd('.')}); the service continues and retries");
            _hasSavingFailed = true;
        }
        return !_hasSavingFailed;
    }

    private string? PathOf(LearnerService service) =>
        _checkpoints is { Folder: var folder }
            ? Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"node-{service.Node}.checkpoint.service"))
            : null;

    private static string Previous(string path) => path + ".previous";
}

/// <summary>Says when a service is to be saved: when it has changed, every so many seconds, and for at most a tenth of the time.</summary>
internal sealed class SaveClock(LearnerService service, double seconds)
{
    private long _savedVersion = -1;
    private long _savedAt;
    private double _pause;

    public bool IsDue => service.Version != _savedVersion && Stopwatch.GetElapsedTime(_savedAt).TotalSeconds >= _pause;

    /// <summary>Calls a function that saves, and returns whether it could.</summary>
    public void Time(Func<bool> save)
    {
        (long version, _savedAt) = (service.Version, Stopwatch.GetTimestamp());
        if (save())
            _savedVersion = version;
        _pause = Math.Max(seconds, 10 * Stopwatch.GetElapsedTime(_savedAt).TotalSeconds);
    }
}
