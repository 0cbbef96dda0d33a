using System.Diagnostics;
using System.Globalization;
using Gossip.Core;
using Gossip.Nodes.Engines.Services;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>
/// The services of a process, where its requests find them. On a cluster, a thread looks after them: it saves them, and it learns the rows
/// that their gradient actors leave waiting, as these do while the process is cut off.
/// </summary>
internal sealed class ServedNodes
{
    private const string Mark = "gossip service 1";

    private static readonly TimeSpan s_beat = TimeSpan.FromMilliseconds(250);

    /// <summary>A node without a model waits so long for a neighbour's, or longer once it has found other members. Then it serves its start.</summary>
    private static readonly TimeSpan s_patienceAlone = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_patienceInCompany = TimeSpan.FromSeconds(60);

    /// <summary>A process that leaves gossips so long after its last label.</summary>
    private static readonly TimeSpan s_lastGossip = TimeSpan.FromSeconds(1);

    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile IReadOnlyList<LearnerService> _services = [];
    private volatile string? _starting = "the service is starting";
    private volatile ProcessHost? _host;
    private CheckpointWriter? _checkpoints;
    private double _saveSeconds = double.PositiveInfinity;
    private (Task Tending, CancellationTokenSource Stop)? _running;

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
    public void Keep(string folder, double seconds) =>
        (_checkpoints, _saveSeconds) = (new(folder, line => Notice(line), TimeProvider.System), seconds);

    /// <summary>Takes the host of the nodes, which then reports the age and the troubles of their checkpoints.</summary>
    public void Attach(ProcessHost host) => (_host, host.Checkpoints) = (host, _checkpoints);

    /// <summary>Makes a service ready to gossip, from its checkpoint if it has one.</summary>
    /// <exception cref="InputException">The checkpoint is damaged, or of another kind of model.</exception>
    public SharedService Resume(LearnerService service)
    {
        service.Reader.Notice = line => Notice(line);
        if (PathOf(service) is not { } path || !(File.Exists(path) || File.Exists(Previous(path))))
            return new(service);
        string whole = ChecksummedFile.Newest(path, Previous(path))
            ?? throw InputException.At(path, "a damaged checkpoint", "an intact one; remove it to start this node anew");
        using BinaryReader from = ChecksummedFile.Open(whole);
        if (from.ReadString() != Mark)
            throw InputException.At(whole, "a checkpoint of another version", $"a '{Mark}'");
        service.Load(from, whole);
        Notice(
            string.Create(
                CultureInfo.InvariantCulture,
                $"node {service.Node} resumes from its checkpoint after {service.Figures.Rows} rows"
            )
        );
        return new(service);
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
        SaveClock[] clocks = [.. nodes.Select(node => new SaveClock(node.Service, _saveSeconds))];
        do
        {
            if (_starting is not null)
                OpenInTime(nodes, Stopwatch.GetElapsedTime(began));
            foreach ((int k, SharedService node) in nodes.Index())
            {
                if (node.Merges == merges[k])
                    node.Service.LearnWaiting();
                merges[k] = node.Merges;
                if (clocks[k].IsDue)
                    clocks[k].Time(() => TrySave(node.Service));
                else if (clocks[k].IsCurrent)
                    _checkpoints?.Confirm(node.Service.Node);
            }
        } while (!stop.WaitHandle.WaitOne(s_beat));
        Finish(nodes);
    }

    private void OpenInTime(IReadOnlyList<SharedService> nodes, TimeSpan waited)
    {
        bool haveModels = nodes.All(node => node.HasModel);
        if (!haveModels && waited < (_host?.HasCompany == true ? s_patienceInCompany : s_patienceAlone))
            return;
        if (!haveModels)
            Notice("warning: no neighbour has given a model yet; this process serves its start until one does");
        Open(_services);
    }

    private void Finish(IReadOnlyList<SharedService> nodes)
    {
        foreach (SharedService node in nodes)
            node.Service.Close();
        bool[] areSaved = [.. nodes.Select(node => TrySave(node.Service))];
        if (nodes.Any(node => node.Merges > 0))
            Thread.Sleep(s_lastGossip);
        if (areSaved.Contains(false))
            throw new RunFailedException(
                $"the last checkpoint could not be written to {_checkpoints?.Folder}, so the latest labels may be lost"
            );
    }

    private bool TrySave(LearnerService service)
    {
        service.LearnWaiting();
        return _checkpoints?.Write(service.Node, Write) ?? true;

        void Write(string folder)
        {
            Directory.CreateDirectory(folder);
            ChecksummedFile.Write(PathOf(service)!, Previous(PathOf(service)!), to =>
            {
                to.Write(Mark);
                service.Save(to);
            });
        }
    }

    private string? PathOf(LearnerService service) =>
        _checkpoints is null ? null : NodeCheckpoint.PathOf(_checkpoints.Folder, service.Node) + ".service";

    private static string Previous(string path) => path + ".previous";
}

/// <summary>Says when a service is to be saved: when it has changed, every so many seconds, and for at most a tenth of the time.</summary>
internal sealed class SaveClock(LearnerService service, double seconds)
{
    private long _savedVersion = -1;
    private long _savedAt;
    private double _pause;

    /// <summary>Whether the last checkpoint holds all that the service has.</summary>
    public bool IsCurrent => service.Version == _savedVersion;

    public bool IsDue => !IsCurrent && Stopwatch.GetElapsedTime(_savedAt).TotalSeconds >= _pause;

    /// <summary>Calls a function that saves, and returns whether it could.</summary>
    public void Time(Func<bool> save)
    {
        (long version, _savedAt) = (service.Version, Stopwatch.GetTimestamp());
        if (save())
            _savedVersion = version;
        _pause = Math.Max(seconds, 10 * Stopwatch.GetElapsedTime(_savedAt).TotalSeconds);
    }
}
