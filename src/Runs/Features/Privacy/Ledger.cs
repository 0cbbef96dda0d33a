using System.Collections.Concurrent;
using Gossip.Experiments;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Runs.Features.Privacy;

/// <summary>
/// The releases of a process's nodes in real time, on disk. A node writes down a few more than it has made before it makes them, so a crash
/// can only raise the count. A ledger that is shared also has the other members write them down, so a move can only raise the count too.
/// </summary>
/// <param name="folder">The folder of checkpoints.</param>
internal sealed class Ledger(string folder)
{
    /// <summary>Why a process pauses whose node has nothing left.</summary>
    public const string Spent = "paused: the privacy budget is spent";

    private readonly ConcurrentDictionary<int, long> _written = [];
    private readonly SpendingFiles _files = new(folder);
    private SharedSpending? _shared;

    /// <summary>Told when a node is denied a release.</summary>
    public Action Exhausted { get; set; } = () => { };

    /// <summary>What these releases cost; null without privacy.</summary>
    internal PrivacyAccount? Account { get; set; }

    /// <summary>Whether the checkpoints in the folder are those of a finished run without privacy, whose place this one takes.</summary>
    internal bool ReplacesRun { get; set; }

    /// <summary>Whether no run has left anything in the folder, or that run is about to be moved aside.</summary>
    internal bool IsNew => ReplacesRun || !Directory.Exists(folder) || !Directory.EnumerateFiles(folder, "*-*.checkpoint*").Any();

    /// <summary>
    /// Shares the counts with the members of a cluster, and returns the table that the process's host needs; null where no rows are protected.
    /// From then on, nodes release only while their process is a member, so call it before they are set up.
    /// </summary>
    public SharedSpending? Share(Experiment experiment) => experiment.ProtectsRows ? _shared ??= new(_files.ReadAll(), _files.WriteTable) : null;

    /// <summary>At least the ε of the worst node here, and of those that the members have told of; null without privacy.</summary>
    /// <param name="ofServer">The releases of the worst client at a server here, where clients are protected.</param>
    public double? Epsilon(double ofServer)
    {
        if (Account is not { } account) return null;
        double remembered = _shared?.Epsilon ?? 0;
        lock (account)
            return !account.Settings.IsOfRows ? account.Epsilon(0, ofServer)
                : Math.Max(remembered, account.Opened.Max(node => account.Epsilon(node, Releases(node))));
    }

    /// <summary>At least the releases of a node that runs here.</summary>
    internal double Releases(int node) => _written.TryGetValue(node, out long count) ? count : Account!.Planned(node);

    /// <summary>At least the releases that a node has made in all its lives.</summary>
    internal long Of(int node) => All().GetValueOrDefault(node).Releases;

    /// <summary>The same of all nodes that the folder knows.</summary>
    internal Dictionary<int, Spending> All() => _files.ReadAll();

    /// <summary>Admits a node's releases up to a limit, whatever their draws.</summary>
    internal Func<long, bool> Counting(int node, double limit)
    {
        long count = _written[node] = Of(node);
        Spending reserved = default;
        return _ =>
        {
            if (Established(node) is not { } known) return false;
            if (known > _written[node]) count = _written[node] = known;
            if (++count > limit)
            {
                Exhausted();
                return false;
            }
            if (count > _written[node]) _written[node] = (reserved = Reserve(node, count, releases => releases)).Releases;
            return _shared?.WaitForMembers(node, reserved) ?? true;
        };
    }

    /// <summary>Admits each round of a stream once: a learner that resumes skips the rows that it may have used since its checkpoint.</summary>
    internal Func<long, bool> Once(int node)
    {
        long earlier = Of(node), written = earlier;
        Spending reserved = default;
        return draw =>
        {
            if (Established(node) is not { } known) return false;
            if (known > written) earlier = written = known;
            if (draw >= written) written = (reserved = Reserve(node, draw + 1, _ => Account!.Planned(node))).Releases;
            return draw >= earlier && (_shared?.WaitForMembers(node, reserved) ?? true);
        };
    }

    /// <summary>The count that the members know; null where it cannot be established.</summary>
    private long? Established(int node) => _shared is null ? 0 : _shared.WaitForCount(node);

    private Spending Reserve(int node, long count, Func<long, double> releases)
    {
        count += count / 50;
        _files.WriteOwn(node, count);
        if (_shared is null || Account is not { } account) return new(count, 0);
        lock (account) return new(count, account.Epsilon(node, releases(count)));
    }
}
