using System.Collections.Concurrent;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Hosting.Node;

/// <summary>Keeps asking the processes of a cluster where they stand. Any of them is enough to find the others.</summary>
internal sealed class ClusterPoller(ClusterClient client) : IAsyncDisposable
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(1), Glance = TimeSpan.FromMilliseconds(250);
    private readonly ConcurrentDictionary<PeerAddress, Post> _posts = [];
    private readonly CancellationTokenSource _stop = new();

    /// <summary>The pause between an answer and the next question.</summary>
    public TimeSpan Every { get; set; } = TimeSpan.FromMilliseconds(100);

    /// <summary>What the next questions want of the nodes' rows.</summary>
    public Detail Detail { get; set; } = Detail.Estimates;

    /// <summary>How much longer than usual the first answer of a process may take, because the model is large.</summary>
    public TimeSpan FirstSlack { get; init; }

    /// <summary>Asks a process from now on.</summary>
    public void Follow(PeerAddress lane) => _posts.GetOrAdd(lane, address =>
    {
        Post post = new();
        post.Asking = Task.Run(() => Ask(address, post));
        return post;
    });

    /// <summary>The last answers, as far as they are fresh, in order of names. Long answers come less often, and stay fresh for longer.</summary>
    public IReadOnlyList<ProcessReport> Latest(TimeSpan age) =>
        [.. _posts.Values.Select(p => p.Last).Where(l => l is not null && IsFresh(l, age)).Select(l => l!.Report).OrderBy(r => r.Name, StringComparer.Ordinal)];

    /// <summary>Gives an order through the first process that takes it; false where none does in time.</summary>
    public async Task<bool> Tell(OperatorCommand order, CancellationToken stop)
    {
        PeerAddress[] lanes = [.. _posts.OrderByDescending(p => p.Value.Last?.At).Select(p => p.Key)];
        foreach (PeerAddress lane in lanes)
            if (await client.Tell(lane, order, Timeouts.QuickAnswer, stop).ConfigureAwait(false)) return true;
        return false;
    }

    /// <summary>All rows of all nodes, from as many processes as answer. The model depends on them, so a silent process is asked again.</summary>
    public async Task<IReadOnlyList<ProcessReport>> Rows()
    {
        PeerAddress[] fresh =
            [.. _posts.Where(p => p.Value.Last is not { } last || IsFresh(last, 2 * Timeouts.QuickAnswer)).Select(p => p.Key)];
        ProcessReport?[] all = await Task.WhenAll(fresh.Select(RowsOf)).ConfigureAwait(false);
        return [.. all.OfType<ProcessReport>()];
    }

    private async Task<ProcessReport?> RowsOf(PeerAddress lane)
    {
        TimeSpan patience = 2 * Timeouts.QuickAnswer + (_posts[lane].Last?.Slack ?? FirstSlack);
        ProcessReport? report = await client.Ask(lane, true, patience, _stop.Token).ConfigureAwait(false);
        return report ?? (client.HasEnded(lane) ? null : await client.Ask(lane, true, patience, _stop.Token).ConfigureAwait(false));
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_posts.Values.Select(p => p.Asking)).ConfigureAwait(false);
        _stop.Dispose();
    }

    private async Task Ask(PeerAddress lane, Post post)
    {
        try
        {
            while (true)
            {
                long began = client.Platform.GetTimestamp();
                TimeSpan patience = Timeouts.QuickAnswer + (post.Last?.Slack ?? FirstSlack);
                if (await client.Ask(lane, Detail, patience, _stop.Token).ConfigureAwait(false) is { } report)
                {
                    post.Last = new(report, client.Platform.GetTimestamp());
                    foreach (PeerAddress other in report.Others) Follow(other);
                }
                // long answers, such as large networks have, are asked for less often
                TimeSpan rest = 4 * client.Platform.GetElapsedTime(began), longest = Longest + (post.Last?.Slack ?? TimeSpan.Zero) / 2;
                await Pause(rest < longest ? rest : longest).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException)
        {
        }
    }

    /// <summary>At least so long, and as long as <see cref="Every"/>, which may become shorter meanwhile.</summary>
    private async Task Pause(TimeSpan least)
    {
        for (long from = client.Platform.GetTimestamp(); (Every > least ? Every : least) - client.Platform.GetElapsedTime(from) is var left && left > TimeSpan.Zero;)
            await Task.Delay(left < Glance ? left : Glance, client.Platform, _stop.Token).ConfigureAwait(false);
    }

    private bool IsFresh(Answer answer, TimeSpan age) => client.Platform.GetElapsedTime(answer.At) <= age + 2 * answer.Slack;

    private sealed class Post
    {
        public Task Asking { get; set; } = Task.CompletedTask;

        public Answer? Last { get; set; }
    }

    private sealed record Answer(ProcessReport Report, long At)
    {
        public TimeSpan Slack { get; } = ClusterClient.TimeFor(Report.Nodes.Sum(node => (long)node.Rows.Length));
    }
}
