using System.Text.Json;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;

namespace Gossip.Hosting.Pools;

/// <summary>Passes the run from member to member as <see cref="Snapshot"/>s, so that no change of a pool needs a folder.</summary>
/// <param name="run">What this member knows.</param>
/// <param name="membership">Its place in the pool.</param>
/// <param name="options">The options of its hosts.</param>
internal sealed class PoolExchange(PoolRun run, PoolMembership membership, HostOptions options)
{
    /// <summary>The most bytes of a checkpoint in a message. A larger model moves only with the nodes' own sums.</summary>
    private const long MostBytes = 1 << 30;

    private const byte Pulling = 0,
        Pushing = 1;

    private static readonly TimeSpan s_glance = TimeSpan.FromMilliseconds(10);

    /// <summary>Answers the other members.</summary>
    /// <param name="host">The member's first host.</param>
    /// <param name="isSaving">Whether it is about to save nodes that have moved.</param>
    public void Open(ClusterHost host, Func<bool> isSaving) => RequestChannel.Open(host, ControlChannel.Checkpoints, async request =>
        {
            if (request[0] == Pushing)
                return Take(request[1..]) ? [1] : [];
            Question question = JsonSerializer.Deserialize<Question>(request.AsSpan(1), Folds.Json)!;
            long began = options.Platform.GetTimestamp();
            while ((membership.Deal.Version < question.Deal || isSaving()) && options.Platform.GetElapsedTime(began) < Timeouts.NodesSaving)
                await Task.Delay(s_glance, options.Platform);
            return Bytes([], run.Beyond(question.Known));
        });

    /// <summary>Takes what a member knows beyond this one. Returns the bytes of the answer; 0 if there was none.</summary>
    public async Task<long> Pull(PeerAddress member)
    {
        byte[] question = JsonSerializer.SerializeToUtf8Bytes(new Question(membership.Deal.Version, run.State.Progress), Folds.Json);
        return await Ask(member, [Pulling, .. question]) is { } answer && Take(answer) ? answer.Length : 0;
    }

    /// <summary>Gives a member all that this one knows.</summary>
    public Task Push(PeerAddress member) => Ask(member, Bytes([Pushing], run.Beyond(new Dictionary<string, double>())));

    private static byte[] Bytes(byte[] start, Snapshot snapshot)
    {
        using MemoryStream bytes = new();
        bytes.Write(start);
        // The time of a run means nothing without its model.
        bool isTooLarge = snapshot.Parts.Any(each => each.Part.IsModel && each.Length > MostBytes);
        (isTooLarge ? snapshot with { Parts = [.. snapshot.Parts.Where(each => each.Part.Name == PoolRun.Decisions)] } : snapshot).Write(
            bytes
        );
        return bytes.ToArray();
    }

    private Task<byte[]?> Ask(PeerAddress member, byte[] request) =>
        RequestChannel.Ask(options.Visitor(options.Name), member, request, Timeouts.SilentMember, default, ControlChannel.Checkpoints);

    private bool Take(byte[] bytes)
    {
        if (bytes is [])
            return false;
        run.Merge(Snapshot.Read(new MemoryStream(bytes), "a member's answer"));
        membership.HasTrained |= run.Time > 0;
        return true;
    }

    /// <summary>The version of the deal that the asking member has, and the progress of each of its parts.</summary>
    private sealed record Question(uint Deal, Dictionary<string, double> Known);
}
