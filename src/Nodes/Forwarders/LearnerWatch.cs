using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Methods.Online;
using Gossip.Nodes.Live;
using Gossip.Objectives.Streams;

namespace Gossip.Nodes.Online;

/// <summary>The earlier name of <see cref="LearnerMirror"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LearnerWatch : IDisposable
{
    private readonly LearnerMirror _present;

    public LearnerWatch(JointStream streams, LearnerMethod method, Comparators comparators, ReadOnlySpan<double> start = default) =>
        _present = new(streams, method, comparators, start);

    private LearnerWatch(LearnerMirror present) => _present = present;

    public long FewestRounds => _present.FewestRounds;

    public long RoundsOfAll => _present.RoundsOfAll;

    public void Dispose() => _present.Dispose();

    public void Take(IReadOnlyList<NodeReport> reports) => _present.Take(reports);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator LearnerMirror?(LearnerWatch? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator LearnerWatch?(LearnerMirror? present) => present is null ? null : new(present);
}
