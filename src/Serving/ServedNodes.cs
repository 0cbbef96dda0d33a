using Gossip.Core;

namespace Gossip.Serving;

/// <summary>The services of a process, where its requests find them. It runs their <see cref="ServiceLoop"/> on a thread.</summary>
internal sealed class ServedNodes
{
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Pulsed when the loop has work.</summary>
    private readonly object _alarm = new();

    private bool _isWoken;
    private volatile IReadOnlyList<LearnerService> _services = [];
    private volatile string? _starting = "the service is starting";
    private string? _folder;
    private double _saveSeconds;

    /// <summary>Told what an operator should know.</summary>
    public Action<string> Notice { get; set; } = _ => { };

    public TimeProvider Wall { get; set; } = TimeProvider.System;

    /// <summary>The services of the process's nodes; empty before they exist.</summary>
    public IReadOnlyList<LearnerService> All => _services;

    /// <summary>Null before <see cref="Start"/>.</summary>
    public ServiceLoop? Loop { get; private set; }

    /// <summary>Done when requests are first answered.</summary>
    public Task Ready => _ready.Task;

    /// <summary>Done when the loop has ended, and faulted if it has thrown. Whoever has started it must then end the process's run.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Why clients should turn elsewhere at present; null where they need not.</summary>
    public string? Unavailable => _starting ?? (_services[0].Labels.IsClosed ? "the service is leaving" : null);

    /// <summary>The service of a node, or of the process's first one. A replica answers for every node.</summary>
    /// <exception cref="ServiceRefusal">The services have not started.</exception>
    /// <exception cref="InputException">The node is not here.</exception>
    public LearnerService Find(int? node)
    {
        if (_starting is { } why)
            throw new ServiceRefusal(RefusalKind.Unavailable, $"{why}; send this request again in a moment");
        IReadOnlyList<LearnerService> services = _services;
        return node is null || Loop!.Topology is { IsOfReplicas: true, SharesIds: true }
            ? services[0]
            : services.FirstOrDefault(service => service.Node == node)
                ?? throw InputException.At(
                    "node",
                    $"{node}",
                    $"a node of this process: {WordList.Of([.. services.Select(each => $"{each.Node}")])}"
                );
    }

    /// <summary>Has checkpoints kept in a folder, one every so many seconds.</summary>
    public void Keep(string folder, double seconds) => (_folder, _saveSeconds) = (folder, seconds);

    /// <summary>Gives a service its checkpoint, if it has one. Returns whether it has.</summary>
    /// <param name="service">The service.</param>
    /// <param name="earlier">The nodes that release 0.3.0 gave this replica. Until it has saved, it takes the ids of all, and the first one's model.</param>
    /// <exception cref="InputException">The checkpoint is damaged, or of another kind of model.</exception>
    public bool Resume(LearnerService service, IEnumerable<int> earlier)
    {
        service.Reader.Notice = line => Notice(line);
        if (_folder is null)
            return false;
        ServiceFiles own = new(_folder, service.Node);
        ServiceFiles[] all = own is { Exist: true, AreOfFirstFormat: false }
            ? []
            : [.. earlier.Reverse().Select(node => new ServiceFiles(_folder, node)).Where(files => files.AreOfFirstFormat)];
        if (all.Length == 0 && !own.Exist)
            return false;
        foreach (ServiceFiles files in all.DefaultIfEmpty(own))
            files.Load(service);
        return true;
    }

    /// <summary>Runs the loop of some services, until they are closed. Requests reach them once they have models.</summary>
    public ServiceLoop Start(IReadOnlyList<LearnerService> services, ServiceTopology topology)
    {
        ServiceLoop loop = Loop = new(services, topology, Wall)
        {
            Checkpoints = _folder is null ? null : new(_folder, line => Notice(line), Wall),
            SaveSeconds = _saveSeconds,
        };
        foreach (LearnerService service in services)
            service.Wake = Wake;
        (_services, _starting) = (services, "the service waits for a neighbour's model");
        Task.Factory.StartNew(() => Run(loop), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            .ContinueWith(_ended.SetFromTask, TaskScheduler.Default);
        return loop;
    }

    /// <summary>Closes the services. Done when all that they have accepted is learned, passed on and saved.</summary>
    /// <exception cref="RunFailedException">The last checkpoints could not be written.</exception>
    public Task Stop()
    {
        foreach (LearnerService service in _services)
            service.Labels.Close();
        Wake();
        return Loop is null ? Task.CompletedTask : Ended;
    }

    private void Run(ServiceLoop loop)
    {
        using ITimer timer = Wall.CreateTimer(_ => Wake(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        try
        {
            for (double seconds = loop.Step(); !loop.IsOver; seconds = loop.Step())
            {
                if (_starting is not null && loop.IsServing)
                {
                    _starting = null;
                    _ready.SetResult();
                }
                timer.Change(TimeSpan.FromMilliseconds(Math.Ceiling(1e3 * seconds)), Timeout.InfiniteTimeSpan);
                Sleep();
            }
            loop.SaveLast();
        }
        finally
        {
            // After a fault, no label may be accepted that nobody would learn. The checkpoint stays as it was.
            _ = Stop();
            foreach (ServiceNode node in loop.Nodes)
                node.AbandonSearches();
        }
    }

    private void Sleep()
    {
        lock (_alarm)
        {
            if (!_isWoken)
                Monitor.Wait(_alarm);
            _isWoken = false;
        }
    }

    private void Wake()
    {
        lock (_alarm)
        {
            _isWoken = true;
            Monitor.Pulse(_alarm);
        }
    }
}
