using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Running;

namespace Gossip.Peers;

/// <summary>
/// A process's part in a run of peers. The loops train and take their final mean by themselves, whatever happens to the run's rounds.
/// Small sums follow them, and in the end score the mean on the rows of all members.
/// </summary>
internal sealed class MemberPeers(PeerSetup setup, IMemberContext member) : IMemberRun
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);

    private readonly PeerLog _log = new(setup);
    private long? _began;
    private double? _seconds;
    private PeerModel[]? _models;
    private PeerGroup? _group;
    private FinalMean? _mean;
    private volatile bool _isStopping;

    public IEnumerable<string> MustMatch => [$"{Models[0].Fragments.Length}", IdentityParts.Preparation(setup.Features)];

    private PeerModel[] Models => _models ??= [.. Enumerable.Range(0, setup.Own.Count).Select(setup.ModelOf)];

    /// <summary>Follows the loops with the members of a round, until all have ended. The root returns the result, and the others nothing.</summary>
    public async Task<byte[]> Train(SumRound round, Quorum quorum, bool ends)
    {
        member.BeginOutput();
        using MemberProgress progress = new(member, setup.Columns);
        await _log.Recall(round);
        if (_log.IsEmpty)
            _log.Begin(await Score(round));
        PeerPulse pulse = await TakePulse(round, progress);
        if (!pulse.HasAnyEnded)
            Start(quorum, member.Lane);
        for (; !pulse.HasAnyEnded || pulse.IsAnyRunning; pulse = await TakePulse(round, progress))
            await Task.Delay(s_pause, member.Platform, round.Over);
        _seconds ??= _began is { } began ? member.Platform.GetElapsedTime(began).TotalSeconds : null;
        _group?.Dispose();
        _mean = FinalMean.Parse(await round.Fold(OwnMean()?.ToBytes() ?? [], FinalMean.OfMoreNodes));
        if (_mean is not null)
            Models[0].Write(_mean.Model);
        PeerScore? score = _mean is null ? null : await Score(round);
        return round.Self == MemberTree.Root ? Result(score, pulse, quorum).ToBytes() : [];
    }

    /// <summary>A process that ends leaves the models to the system: a sum that was given up may still score one.</summary>
    public void Dispose() => _group?.Dispose();

    private void Start(Quorum quorum, SumLane lane)
    {
        if (_group is null)
        {
            long since = member.Platform.GetUtcNow().ToUnixTimeMilliseconds();
            IEnumerable<(int, PeerSettings, IPeerModel)> own = setup.Own.Select(
                (node, k) => (node, PeerSettings.OnGraph(setup.Rated, node, quorum.NameOf(node), since), (IPeerModel)Models[k])
            );
            LongVectors.Release(setup.Dimension);
            _group = new(lane.Wire, own, setup.Experiment.Stop.Time!.Value, member.Notice);
            member.State.Describe = report => PeerProgress.Describe(report, [.. _group.Loops.Select(loop => loop.Progress)], setup.Nodes);
            member.State.Finish = () => _isStopping = true;
            _began = member.Platform.GetTimestamp();
        }
        _group.See(
            quorum
                .Names.Zip(quorum.NodesOf, (name, nodes) => nodes.Select(node => (Node: node, Lane: lane.LaneOf(name))))
                .SelectMany(nodes => nodes)
                .DistinctBy(each => each.Node)
                .ToDictionary()
        );
    }

    private async Task<PeerPulse> TakePulse(SumRound round, MemberProgress progress)
    {
        bool hasEnded = _mean is not null || _group?.HaveEnded() == true;
        PeerPulse pulse = await _log.Take(round, _group?.Loops ?? [], hasEnded, _isStopping);
        _group?.IsFinishing = pulse.IsStopping;
        progress.Publish(_log.Rows);
        member.Show(_log.Last, []);
        member.Progress(member.State.Standing = _log.Words());
        return pulse;
    }

    private async Task<PeerScore> Score(SumRound round)
    {
        // An earlier round may have left its scoring unfinished, and a module serves one thread.
        PeerScore own = await Task.Run(() =>
        {
            lock (_log)
                return setup.Score(Models[0], round.Over);
        });
        return new((await round.Sum(new() { Sums = own.Sums })).Sums);
    }

    private FinalMean? OwnMean() =>
        _mean
        ?? _group
            ?.Loops.Where(loop => loop.HasMean)
            .Select(loop => new FinalMean([.. loop.Contributors!], Models[setup.Own.ToList().IndexOf(loop.Number)].Read()))
            .FirstOrDefault();

    private PeerResult Result(PeerScore? score, PeerPulse pulse, Quorum quorum)
    {
        double[][] rows = _log.Close(score);
        StopReason planned = pulse.IsStopping ? StopReason.StoppedByOperator : StopReason.Time;
        StopReason reason = _log.Verdict(rows, score, planned);
        IEnumerable<int> lacking = _mean is null ? [] : Enumerable.Range(0, setup.Nodes).Except(_mean.Nodes);
        return new(reason, rows, [.. lacking.Select(quorum.NameOf)], _seconds ?? 0)
        {
            Model = reason == StopReason.Diverged ? [] : _mean!.Model,
            Confusion = score?.Confusion,
        };
    }
}

/// <summary>The model that peers have ended with. Groups that could not reach each other have one each.</summary>
/// <param name="Nodes">The nodes whose models are in it.</param>
/// <param name="Model">The weights, then the statistics.</param>
internal sealed record FinalMean(int[] Nodes, float[] Model)
{
    /// <summary>Reads what <see cref="ToBytes"/> wrote; null for no bytes.</summary>
    public static FinalMean? Parse(byte[] bytes)
    {
        if (bytes.Length == 0)
            return null;
        int end = sizeof(int) * (1 + CountOf(bytes));
        return new(
            [.. MemoryMarshal.Cast<byte, int>(bytes.AsSpan(sizeof(int)..end))],
            [.. MemoryMarshal.Cast<byte, float>(bytes.AsSpan(end))]
        );
    }

    /// <summary>Of two means as bytes, the one that has more nodes.</summary>
    public static byte[] OfMoreNodes(byte[] a, byte[] b) => CountOf(b) > CountOf(a) ? b : a;

    public byte[] ToBytes() => [.. MemoryMarshal.AsBytes<int>([Nodes.Length, .. Nodes]), .. MemoryMarshal.AsBytes(Model.AsSpan())];

    private static int CountOf(byte[] bytes) => bytes.Length == 0 ? -1 : BitConverter.ToInt32(bytes);
}
