using System.Diagnostics;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Runs.Config;
using Gossip.Wire;

namespace Gossip.Hosting.Launch;

/// <summary>The processes of a cluster on this machine: starts them, tells of their deaths, starts them again on request, lets them go.</summary>
internal sealed class ProcessSupervisor(ClusterLaunch launch, string file, string? checkpoints, string? events, IReadOnlyDictionary<string, string> environment, IReadOnlyList<IReadOnlyList<int>> shares) : IAsyncDisposable
{
    private const int MostShortLives = 5;
    private readonly HashSet<int> _dead = [];
    private volatile bool _isLeaving;
    private readonly SupervisedProcess[] _supervised = [.. shares.Select((nodes, k) => new SupervisedProcess(NameOf(k), nodes))];

    /// <summary>Processes that died.</summary>
    public int Deaths { get; private set; }

    /// <summary>Processes that left in good order before the others.</summary>
    public int Left { get; private set; }

    /// <summary>Processes that were started again.</summary>
    public int Restarts { get; private set; }

    /// <summary>Who ended first, how, and with which nodes; null while all live.</summary>
    public string? FirstEnd { get; private set; }

    /// <summary>The exception that ends a process which will not come back, with the process's name; null without one.</summary>
    public string? Fault => _supervised.Where(s => s.Process?.Fault is not null && !WillReturn(s)).Select(s => $"{s.Name}: {s.Process!.Fault}").FirstOrDefault();

    /// <summary>How much longer than usual a process may take to end, because its checkpoints are large.</summary>
    public TimeSpan SavingTime { get; init; }

    /// <summary>Further options of all processes.</summary>
    public IReadOnlyList<string> Options { get; init; } = [];

    /// <summary>Hears the lines that the processes print for programs, on any thread.</summary>
    public Action<string> Printed { get; init; } = _ => { };

    /// <summary>The mistake in the input that has ended a process; null for none.</summary>
    public string? Mistake => _supervised.Select(s => s.Process).FirstOrDefault(p => p is { IsAlive: false, Ended.Result: 2 })?.Error;

    /// <summary>The nodes of each process that has not been counted as dead or left.</summary>
    public IReadOnlyList<IReadOnlyList<int>> Survivors => [.. _supervised.Where(s => !s.IsMourned).Select(s => s.Nodes)];

    /// <summary>The nodes of those that live or will again.</summary>
    public IEnumerable<int> Expected => _supervised.Where(s => s.Process is { IsAlive: true } || WillReturn(s)).SelectMany(s => s.Nodes);

    /// <summary>The lanes of those that live.</summary>
    public IEnumerable<PeerAddress> Lanes => _supervised.Where(s => s.Process is { IsAlive: true } && s.Ready is not null).Select(s => s.Ready!.LaneAddress);

    /// <summary>Where others find the cluster while any of its processes lives.</summary>
    public IEnumerable<PeerAddress> Addresses => _supervised.Select(s => s.Address);

    public static string NameOf(int process) => $"p{process}";

    /// <summary>The nodes of each process, in runs of equal length or one more.</summary>
    /// <exception cref="InputException">There are more processes than nodes.</exception>
    public static IReadOnlyList<int>[] Shares(Experiment experiment, int nodes)
    {
        int processes = experiment.Runtime.ProcessesFor(nodes);
        string place = experiment.Source.PlaceOf("runtime.processes");
        if (processes > nodes) throw InputException.At(place, $"{processes} processes for {nodes} nodes", "at least one node for each");
        return [.. Enumerable.Range(0, processes).Select(p => new NodeAssignment(p, processes, 0).Share(nodes))];
    }

    /// <summary>What children learn through their environment, where nobody else can read it.</summary>
    public static Dictionary<string, string> Variables(ClusterSecurity security, ClusterLaunch launch)
    {
        Dictionary<string, string> variables = [];
        Put("GOSSIP_SECRET", security.Secret is { } secret ? SecretKey.Ready(secret) : null);
        Put("GOSSIP_CERTIFICATE", Full(launch.Security.Certificate));
        Put("GOSSIP_CERTIFICATE_KEY", Full(launch.Security.CertificateKey));
        Put("GOSSIP_CERTIFICATE_PASSWORD", launch.Security.Password);
        Put("GOSSIP_AUTHORITY", Full(launch.Security.Authority));
        return variables;

        void Put(string key, string? value)
        {
            if (value is not null) variables[key] = value;
        }

        static string? Full(string? path) => path is null ? null : Path.GetFullPath(path);
    }

    /// <summary>Whether a process of this supervisor had that number and is dead.</summary>
    public bool HasBuried(int process) => _dead.Contains(process);

    /// <summary>Starts all, and waits until they listen.</summary>
    /// <exception cref="InputException">One of them could not start.</exception>
    public async Task Start(CancellationToken stop)
    {
        foreach (SupervisedProcess supervised in _supervised) Begin(supervised);
        foreach (SupervisedProcess supervised in _supervised) await Await(supervised, stop).ConfigureAwait(false);
    }

    /// <summary>Tells who has ended since, and starts them again where that is wanted.</summary>
    public void Look()
    {
        foreach (SupervisedProcess supervised in _supervised)
        {
            NodeProcess process = supervised.Process!;
            if (process.IsAlive)
            {
                if (process.Ready.IsCompletedSuccessfully) supervised.Ready = process.Ready.Result;
                continue;
            }
            if (!supervised.IsMourned)
            {
                CountEnd(supervised, process);
                supervised.ShortLives = Stopwatch.GetElapsedTime(process.Began).TotalSeconds < 10 ? supervised.ShortLives + 1 : 0;
                launch.Told($"{supervised.Name}: process {process.Id} {Cause(process)}; its {NodeList.Named(supervised.Nodes)} {(WillReturn(supervised) ? "will be back" : supervised.Nodes.Count == 1 ? "is lost" : "are lost")}");
            }
            if (!WillReturn(supervised)) continue;
            process.Dispose();
            Restarts++;
            Begin(supervised);
            _dead.Remove(supervised.Process!.Id);
        }
    }

    /// <summary>Lets all go, in good order if they can within <paramref name="patience"/>; afterwards nobody lives.</summary>
    public async Task Leave(TimeSpan? patience = null)
    {
        _isLeaving = true;
        NodeProcess[] living = [.. _supervised.Select(s => s.Process).OfType<NodeProcess>().Where(p => p.IsAlive)];
        foreach (NodeProcess process in living) process.Leave();
        Task leaving = Task.WhenAny(Task.WhenAll(living.Select(p => p.Ended)), Task.Delay(patience ?? Timeouts.ChildEnd + SavingTime));
        await Waits.Explain(leaving, () => launch.Told($"waiting for {string.Join(", ", living.Where(p => p.IsAlive).Select(p => p.Name))} to save and end")).ConfigureAwait(false);
        foreach (NodeProcess process in living) process.Kill();
        await Task.WhenAll(living.Select(p => p.Ended)).ConfigureAwait(false);
    }

    /// <summary>After all have ended: counts those as dead that have failed since the last <see cref="Look"/>. To be slow in leaving is no failure.</summary>
    public void CountLateFailures()
    {
        foreach (SupervisedProcess supervised in _supervised.Where(s => !s.IsMourned))
        {
            NodeProcess process = supervised.Process!;
            if (HasLeft(process) || process is { WasKilled: true, Error: null }) continue;
            CountEnd(supervised, process);
            launch.Told($"{supervised.Name}: process {process.Id} {Cause(process)} at the end of the run{(process.Error is { } error ? $": {error}" : "")}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Leave().ConfigureAwait(false);
        foreach (SupervisedProcess supervised in _supervised) supervised.Dispose();
    }

    private void CountEnd(SupervisedProcess supervised, NodeProcess process)
    {
        supervised.IsMourned = true;
        if (HasLeft(process)) Left++;
        else Deaths++;
        _dead.Add(process.Id);
        FirstEnd ??= $"{supervised.Name} (process {process.Id}) {Cause(process)}, with {NodeList.Named(supervised.Nodes)}";
    }

    private void Begin(SupervisedProcess supervised)
    {
        // the first begins, and the others look for it; later lives know all, themselves included, since any of them may have to begin again
        IEnumerable<SupervisedProcess> known = supervised.Lives > 0 ? _supervised : _supervised.Take(1).Where(s => s != supervised);
        supervised.Lives++;
        Dictionary<string, string> variables =
            new(environment) { [Objectives.Programs.LocalRank.Variable] = $"{Array.IndexOf(_supervised, supervised)}" };
        string[] verbose = launch.IsVerbose ? ["--verbose"] : [];
        IEnumerable<string> own = supervised.Arguments(file, checkpoints, events, [.. known.Select(s => s.Address)]);
        supervised.Process = new(supervised.Name, [.. launch.Command, .. own, .. Options, .. verbose], variables, Tell, Printed);
        supervised.IsMourned = false;
        launch.Told($"{supervised.Name}: process {supervised.Process.Id} with {NodeList.Named(supervised.Nodes)}{(Restarts > 0 ? ", again" : "")}");
    }

    /// <summary>What processes say of each other while all leave is of no use to anybody.</summary>
    private void Tell(string line)
    {
        if (!_isLeaving) launch.Told(line);
    }

    /// <summary>A process that builds its nodes tells its progress at least once a minute, so only its silence counts.</summary>
    private static async Task Await(SupervisedProcess supervised, CancellationToken stop)
    {
        NodeProcess process = supervised.Process!;
        while (!process.Ready.IsCompleted && Timeouts.ChildStart - process.Silence is { Ticks: > 0 } left)
        {
            await Task.WhenAny(process.Ready, Task.Delay(left, stop)).ConfigureAwait(false);
            stop.ThrowIfCancellationRequested();
        }
        supervised.Ready = process.Ready.IsCompleted ? await process.Ready.ConfigureAwait(false)
            : throw new InputException(
                $"{supervised.Name}: process {process.Id} is not ready, "
                + $"and has told no progress for {Timeouts.ChildStart.TotalSeconds:0} s");
    }

    private bool WillReturn(SupervisedProcess supervised) =>
        launch.Restart && supervised.Process is { } process && (process.IsAlive || process.Ended.Result != 2) && supervised.ShortLives < MostShortLives;

    /// <summary>Whoever gets SIGTERM or SIGINT saves and leaves, with these codes.</summary>
    private static bool HasLeft(NodeProcess process) => process.Ended.Result is 0 or 130;

    private static string Cause(NodeProcess process) => process.Ended.Result switch
    {
        _ when HasLeft(process) => "has left",
        137 => "was killed",
        > 128 and var code => $"was ended by signal {code - 128}",
        var code => $"ended with code {code}",
    };
}
