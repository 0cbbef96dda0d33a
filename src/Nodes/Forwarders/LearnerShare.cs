using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;
using Gossip.Nodes.Live;
using Gossip.Objectives.Streams;

namespace Gossip.Nodes.Online;

/// <summary>The earlier name of <see cref="HostedLearners"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LearnerShare
{
    private readonly HostedLearners _present;

    private LearnerShare(HostedLearners present) => _present = present;

    public LearnerShare(LinearMethod Method, int Dimension, IReadOnlyList<OwnNode> Nodes) => _present = new(Method, Dimension, [.. Nodes]);

    public int Dimension
    {
        get => _present.Dimension;
        init => _present = _present with { Dimension = value };
    }

    public LinearMethod Method
    {
        get => _present.Method;
        init => _present = _present with { Method = value };
    }

    public IReadOnlyList<OwnNode> Nodes
    {
        get => [.. _present.Nodes];
        init => _present = _present with { Nodes = [.. value] };
    }

    public static LearnerShare Of(
        IReadOnlyList<int> own,
        JointStream streams,
        LearnerMethod method,
        NetworkMixing mixing,
        ReadOnlySpan<double> start,
        bool isReal
    ) => Gossip.Nodes.Online.HostedLearners.Of(own, streams, method, mixing, start, isReal);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator HostedLearners?(LearnerShare? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator LearnerShare?(HostedLearners? present) => present is null ? null : new(present);
}
