using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Experiments.Processes;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Experiments.Outside;

/// <summary>The earlier name of <see cref="ClusterInspector"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ClusterVisit : IAsyncDisposable
{
    private readonly ClusterInspector _present;

    private ClusterVisit(ClusterInspector present) => _present = present;

    public string Digest => _present.Digest;

    public Task<IReadOnlyList<ProcessReport>> Ask(bool allRows, CancellationToken stop = default) => _present.Ask(allRows, stop);

    public ValueTask DisposeAsync() => _present.DisposeAsync();

    public Task<ClusterStatus> Look(TimeSpan apart, CancellationToken stop = default) => _present.Look(apart, stop);

    public Task<IReadOnlyList<string>> Stop(CancellationToken stop = default) => _present.Stop(stop);

    public static async Task<ClusterVisit?> Begin(
        string who,
        IReadOnlyList<PeerAddress> seeds,
        ClusterSecurity security,
        TimeSpan patience,
        CancellationToken stop = default
    ) => await ClusterInspector.Begin(who, seeds, security, patience, stop);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator ClusterInspector?(ClusterVisit? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator ClusterVisit?(ClusterInspector? present) => present is null ? null : new(present);
}
