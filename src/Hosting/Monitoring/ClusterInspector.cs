using Gossip.Core;
using Gossip.Hosting.Members;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config;
using Gossip.Runs.Families.InCluster;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Hosting.Monitoring;

/// <summary>A running cluster as somebody sees it who comes to look, to take away what it has, or to end it.</summary>
internal sealed class ClusterInspector : IAsyncDisposable
{
    /// <summary>Time moves only at Poisson ticks. A node has none in eight units with a chance of less than 1 in 2,900.</summary>
    private const double UnitsWithoutTick = 8, MostSecondsWithoutTick = 30;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(300);

    private readonly ClusterClient _client;
    private readonly HashSet<PeerAddress> _lanes;
    private readonly Dictionary<PeerAddress, string> _names = [];

    private readonly TransportOptions _visitor;
    private readonly TimeProvider _wall;

    /// <summary>Since when all processes have refused connections; null while one of them listens.</summary>
    private long? _refusedSince;

    private ClusterInspector(ClusterClient client, string digest, IEnumerable<PeerAddress> lanes, HostOptions options)
    {
        _visitor = options.Visitor($"{options.Name}, for the model");
        (_client, Digest, _lanes, _wall) = (client, digest, [.. lanes], options.Wall);
        client.Waits += process => Waits?.Invoke($"waiting for the process at {process}");
    }

    /// <summary>The digest of what the cluster runs, in hexadecimal digits.</summary>
    public string Digest { get; }

    /// <summary>Told in words whom it waits for, where that takes longer than half a second.</summary>
    public event Action<string>? Waits;

    /// <summary>Looks for a process at the addresses that processes give each other as seeds; null where none answers in time.</summary>
    public static Task<ClusterInspector?> Begin(string who, IReadOnlyList<PeerAddress> seeds, ClusterSecurity security, TimeSpan patience, CancellationToken stop = default) =>
        Begin(new() { Name = who, Nodes = [], Seeds = seeds, Secret = security.Secret, SecondSecret = security.SecondSecret, Certificate = security.Certificate }, patience, stop);

    /// <summary>The same with the name, the seeds, the secrets and the clock of some options.</summary>
    internal static async Task<ClusterInspector?> Begin(HostOptions options, TimeSpan patience, CancellationToken stop) =>
        await ClusterDiscovery.Find(options, patience, stop).ConfigureAwait(false) is { } found ? new(found.Client, found.Digest, found.Lanes, options) : null;

    /// <summary>The cluster as a member sees it, through its own lane.</summary>
    internal static ClusterInspector Through(ClusterClient client, PeerAddress lane, HostOptions member) => new(client, "", [lane], member);

    /// <summary>What all processes say that answer.</summary>
    public Task<IReadOnlyList<ProcessReport>> Ask(bool allRows, CancellationToken stop = default) => Ask(allRows ? Detail.AllRows : Detail.Estimates, stop);

    /// <summary>What all processes say that answer, with so much of their nodes' rows.</summary>
    internal async Task<IReadOnlyList<ProcessReport>> Ask(Detail detail, CancellationToken stop)
    {
        IReadOnlyList<ProcessReport> reports = await RetryWhileRefused(() => _client.AskAll(_lanes, detail, Timeouts.Answer, stop), stop)
            .ConfigureAwait(false);
        if (reports.Count == 0 && _client.Forbidden is { } refusal) throw new InputException(refusal);
        _lanes.UnionWith(reports.SelectMany(r => r.Others));
        foreach (ProcessReport report in reports)
            if (report.Lane is { } lane) _names[lane] = report.Name;
        return [.. reports.OrderBy(r => r.Name, StringComparer.Ordinal)];
    }

    /// <summary>The files of a model, which a process writes by its names, as a tar archive; null where the process does not answer.</summary>
    internal Task<byte[]?> FilesOf(double[] model, double? epsilon, PeerAddress process, CancellationToken stop) =>
        RequestChannel.Ask(_visitor, process, ModelExport.Request(model, epsilon),
            Timeouts.Order + ClusterClient.TimeFor(model.Length), stop);

    /// <summary>Looks twice, so much apart that it shows how fast things go. Where units are long, it waits for the next tick.</summary>
    public async Task<ClusterStatus> Look(TimeSpan apart, CancellationToken stop = default)
    {
        EdgeRates rates = new(2);
        IReadOnlyList<ProcessReport> first = await Ask(Detail.Counts, stop).ConfigureAwait(false);
        foreach (ProcessReport report in first) rates.Take(report);
        long began = _wall.GetTimestamp();
        for (TimeSpan pause = apart; ; pause = Pause)
        {
            await Task.Delay(pause, _wall, stop).ConfigureAwait(false);
            IReadOnlyList<ProcessReport> second = await Ask(SmallRun.DetailAfter(first), stop).ConfigureAwait(false);
            foreach (ProcessReport report in second) rates.Take(report);
            ClusterStatus status = ClusterStatus.Of(first, second, rates, _lanes);
            double patience = Math.Min(UnitsWithoutTick * status.UnitSeconds, MostSecondsWithoutTick);
            bool mayBeBetweenTicks = status.Problems.Contains(ClusterStatus.NoProgress) && _wall.GetElapsedTime(began).TotalSeconds < patience;
            if (!mayBeBetweenTicks) return status;
        }
    }

    /// <summary>Looks as <see cref="Look"/> does, and again while a silent process may only be hidden by a stale DNS cache.</summary>
    internal async Task<ClusterStatus> LookPastCache(TimeSpan apart, CancellationToken stop)
    {
        long began = _wall.GetTimestamp();
        for (bool isFirst = true; ; isFirst = false)
        {
            bool isLast = _wall.GetElapsedTime(began) > DnsCache.Lifetime;
            ClusterStatus status = await Look(apart, stop).ConfigureAwait(false);
            string[] named = [.. _lanes.Where(DnsCache.MayHold).Select(lane => $"{lane}").Intersect(status.Silent)];
            if (isLast || named.Length == 0) return status;
            if (isFirst) Waits?.Invoke($"no answer from {string.Join(", ", named)}; trying for {DnsCache.Lifetime.TotalSeconds:0} s, since the DNS may still give an old address");
        }
    }

    /// <summary>Whether the run has started, but no process takes part at present: each has lost touch with the others, or has restarted.</summary>
    internal static bool AreRejoining(IReadOnlyList<ProcessReport> reports) =>
        reports.All(r => r is { Epoch: 0, IsPeer: false }) && reports.SelectMany(r => r.Nodes).Any(node => node.Gradients > 0);

    /// <summary>Waits while all processes <see cref="AreRejoining"/>.</summary>
    /// <exception cref="RunFailedException">None has rejoined in time.</exception>
    internal async Task AwaitRejoin(CancellationToken stop)
    {
        Waits?.Invoke($"waiting up to {Timeouts.Rejoin.TotalSeconds:0} s for the processes to rejoin the cluster");
        long began = _wall.GetTimestamp();
        while (AreRejoining(await Ask(Detail.Counts, stop).ConfigureAwait(false)))
        {
            if (_wall.GetElapsedTime(began) > Timeouts.Rejoin)
                throw new RunFailedException("the run has started, but its processes have yet to rejoin the cluster; 'gossip status' says what they wait for");
            await Task.Delay(Pause, _wall, stop).ConfigureAwait(false);
        }
    }

    /// <summary>How long exchanges take between all pairs of nodes, and the links in force.</summary>
    /// <exception cref="InputException">The run has no edges, nodes are missing, or too little is measured yet.</exception>
    public async Task<MeasuredLinks> MeasureLinks(CancellationToken stop = default)
    {
        IReadOnlyList<ProcessReport> reports = await Ask(Detail.Counts, stop).ConfigureAwait(false);
        if (reports.Any(r => r.Server is not null)) throw InputException.At("the cluster", "a run with a server", "nodes that gossip on a graph: only they have links");
        int all = reports.Select(r => r.AllNodes).DefaultIfEmpty().Max();
        int[] missing = [.. Enumerable.Range(0, all).Except(reports.Where(r => r.Epoch != 0).SelectMany(r => r.Nodes).Select(n => n.Node))];
        if (missing.Length > 0) throw InputException.At("the cluster", $"that {NodeList.Named(missing)} {(missing.Length == 1 ? "does" : "do")} not take part", $"all {all} nodes: links are designed for all ('gossip status' says more)");
        return MeasuredLinks.Of(reports) ?? throw InputException.At("the cluster", "too few measured gradients and exchanges", "a run that has made progress with its present members; try again later");
    }

    /// <summary>Has the members go over to other links between the same nodes, and waits for that. False where they were not seen to in time.</summary>
    /// <exception cref="InputException">They refuse the links, such as for rates that are too low.</exception>
    public async Task<bool> SwitchLinks(RatedGraph links, CancellationToken stop = default)
    {
        if (!await Tell(OperatorCommand.Rate(RateOrder.OfLinks(links, "links")), stop).ConfigureAwait(false)) return false;
        HashSet<(Edge, double)> ordered = [.. links.Graph.Edges.Zip(links.Rates).Where(link => link.Second > 0)];
        for (long began = _wall.GetTimestamp(); _wall.GetElapsedTime(began) < Timeouts.Obedience;
            await Task.Delay(Pause, _wall, stop).ConfigureAwait(false))
        {
            IReadOnlyList<ProcessReport> reports = await Ask(Detail.Counts, stop).ConfigureAwait(false);
            if (reports.DistinctBy(r => r.Epoch).Count() == 1
                && ordered.SetEquals(reports.SelectMany(r => r.Nodes).SelectMany(n => n.Edges.Where(e => e.Rate > 0).Select(e => (Edge.Between(n.Node, e.Peer), e.Rate))))) return true;
        }
        return false;
    }

    /// <summary>Has all processes save the mean of their models, leave and end; those that were not seen to, by name, or by address where they have never answered.</summary>
    public async Task<IReadOnlyList<string>> Stop(CancellationToken stop = default)
    {
        if (!await _client.ShareMean(await Ask(allRows: false, stop).ConfigureAwait(false), Timeouts.Order, stop).ConfigureAwait(false))
            Waits?.Invoke(RealTimeNotes.WithoutMean);
        bool isTold = await Tell(OperatorCommand.Stop, stop).ConfigureAwait(false);
        for (long began = _wall.GetTimestamp(), heard = began; ; await Task.Delay(Pause, _wall, stop).ConfigureAwait(false))
        {
            (PeerAddress Lane, ProcessReport? Report)[] all = await Task.WhenAll(_lanes.Select(async lane =>
                (lane, await _client.Ask(lane, Detail.Counts, Timeouts.QuickAnswer, stop).ConfigureAwait(false)))).ConfigureAwait(false);
            if (all.Any(one => one.Report is not null)) heard = _wall.GetTimestamp();
            string[] left = [.. all.Where(one => one.Report is not null || !_client.HasEnded(one.Lane)).Select(one => _names.GetValueOrDefault(one.Lane, $"{one.Lane}")).Order(StringComparer.Ordinal)];
            bool isLate = _wall.GetElapsedTime(heard) > Timeouts.SilentStop || _wall.GetElapsedTime(began) > Timeouts.Obedience;
            if (left.Length == 0 || !isTold || isLate) return left;
        }
    }

    /// <summary>Gives an order to the cluster; false where no process answers.</summary>
    /// <exception cref="InputException">They refuse it.</exception>
    public Task<bool> Tell(OperatorCommand order, CancellationToken stop = default) => RetryWhileRefused(() => TellOnce(order, stop), stop);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _client.DisposeAsync();

    private async Task<bool> TellOnce(OperatorCommand order, CancellationToken stop)
    {
        bool isTold = false;
        // a process that is to be excluded may not pass that on
        foreach (PeerAddress lane in _lanes.TakeWhile(_ => !isTold || order.Nodes is not null))
            isTold |= await _client.Tell(lane, order, Timeouts.Order, stop).ConfigureAwait(false);
        return isTold;
    }

    /// <summary>Repeats a request while all known processes refuse connections, as one does that switches to other nodes. Successive requests share the patience.</summary>
    private async Task<T> RetryWhileRefused<T>(Func<Task<T>> request, CancellationToken stop)
    {
        while (true)
        {
            T answer = await request().ConfigureAwait(false);
            _refusedSince = _lanes.All(_client.HasEnded) ? _refusedSince ?? _wall.GetTimestamp() : null;
            if (_refusedSince is not { } since || _wall.GetElapsedTime(since) > Timeouts.RefusedConnections) return answer;
            await Task.Delay(Pause, _wall, stop).ConfigureAwait(false);
        }
    }
}
