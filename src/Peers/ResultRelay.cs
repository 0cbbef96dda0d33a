using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Process;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Peers;

/// <summary>
/// Gives the members of a pool of peers one result. The oldest member of the final mean scores it and writes its files. The others ask for
/// its measurements, so they score nothing, and never write to a shared folder at the same time as that member.
/// </summary>
internal sealed class ResultRelay
{
    private static readonly TimeSpan s_moment = TimeSpan.FromSeconds(0.5);

    private readonly PeerHost _host;
    private readonly TaskCompletionSource<byte[]> _offered = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _served;
    private bool _hasFetched;

    /// <summary>Answers the other members from now on.</summary>
    public ResultRelay(PeerHost host)
    {
        _host = host;
        RequestChannel.Open(host, ControlChannel.Checkpoints, Answer);
    }

    /// <summary>The lanes of the members of the final mean, the oldest first.</summary>
    private PeerAddress[] Members => [.. _host.Ask(node => node.FinalGroup).Select(PeerHost.LaneOf).Distinct()];

    /// <summary>The result of an older member, without its model; null if none has one for the mean with this hash.</summary>
    public async Task<PeerResult?> Fetch(byte[] hash, CancellationToken stop)
    {
        foreach (PeerAddress older in Members.TakeWhile(member => member != _host.Lane))
        {
            long began = _host.Platform.GetTimestamp();
            byte[]? answer;
            do answer = await RequestChannel.Ask(
                _host.Options.Visitor(_host.Name),
                older,
                [0],
                Timeouts.SilentMember,
                stop,
                ControlChannel.Checkpoints
            );
            while (answer is [] && _host.Platform.GetElapsedTime(began) < Timeouts.Scoring);
            if (answer is null or [])
                continue;
            PeerResult result = AgreedResult.Unpack<PeerResult>(answer, out ReadOnlySpan<byte> theirs);
            _hasFetched = theirs.SequenceEqual(hash);
            if (_hasFetched)
                return result;
        }
        return null;
    }

    /// <summary>Offers a result that has been stored. The member that has made it stays until the younger ones have asked.</summary>
    public async Task Offer(PeerResult result, Task stopped)
    {
        _offered.SetResult(AgreedResult.Pack(result, SHA256.HashData(MemoryMarshal.AsBytes(result.Model.AsSpan()))));
        int younger = _hasFetched ? 0 : Members.SkipWhile(member => member != _host.Lane).Skip(1).Count();
        Task enough = stopped.EndsWithin(Timeouts.SilentMember, _host.Platform);
        for (bool hasServed = younger == 0; !hasServed && !enough.IsCompleted; )
        {
            hasServed = Volatile.Read(ref _served) >= younger;
            // The last answer needs a moment to arrive.
            await Task.Delay(s_moment, _host.Platform);
        }
    }

    /// <summary>An empty answer says that there is no result yet.</summary>
    private async Task<byte[]> Answer(byte[] request)
    {
        if (!await _offered.Task.EndsWithin(2 * s_moment, _host.Platform))
            return [];
        Interlocked.Increment(ref _served);
        return await _offered.Task;
    }
}
