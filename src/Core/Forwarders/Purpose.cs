using System.ComponentModel;

namespace Gossip.Core;

/// <summary>The earlier name of <see cref="RandomStreamId"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Purpose
{
    public const RandomStreamId Graph = Gossip.Core.RandomStreamId.Graph;
    public const RandomStreamId Split = Gossip.Core.RandomStreamId.Split;
    public const RandomStreamId Start = Gossip.Core.RandomStreamId.Start;
    public const RandomStreamId Clock = Gossip.Core.RandomStreamId.Clock;
    public const RandomStreamId Minibatch = Gossip.Core.RandomStreamId.Minibatch;
    public const RandomStreamId Layout = Gossip.Core.RandomStreamId.Layout;
    public const RandomStreamId Solver = Gossip.Core.RandomStreamId.Solver;
    public const RandomStreamId ClientTime = Gossip.Core.RandomStreamId.ClientTime;
    public const RandomStreamId ClientSampling = Gossip.Core.RandomStreamId.ClientSampling;
    public const RandomStreamId Test = Gossip.Core.RandomStreamId.Test;
    public const RandomStreamId Parameters = Gossip.Core.RandomStreamId.Parameters;
    public const RandomStreamId Stream = Gossip.Core.RandomStreamId.Stream;
    public const RandomStreamId Absence = Gossip.Core.RandomStreamId.Absence;

    private readonly RandomStreamId _present;

    private Purpose(RandomStreamId present) => _present = present;

    public static implicit operator RandomStreamId(Purpose earlier) => earlier._present;

    public static implicit operator Purpose(RandomStreamId present) => new(present);

    public override string ToString() => _present.ToString();
}
