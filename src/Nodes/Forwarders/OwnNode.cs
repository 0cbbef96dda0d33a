using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Objectives;

namespace Gossip.Nodes.Live;

/// <summary>The earlier name of <see cref="HostedNode"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OwnNode
{
    private readonly HostedNode _present;

    public OwnNode(int Node, IObjective Objective, double[] Start) => _present = new(Node, Objective, Start);

    private OwnNode(HostedNode present) => _present = present;

    public int Node
    {
        get => _present.Node;
        init => _present = _present with { Node = value };
    }

    public IObjective Objective
    {
        get => _present.Objective;
        init => _present = _present with { Objective = value };
    }

    public double[] Start
    {
        get => _present.Start;
        init => _present = _present with { Start = value };
    }

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator HostedNode?(OwnNode? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator OwnNode?(HostedNode? present) => present is null ? null : new(present);
}
