namespace Gossip.Wire;

/// <summary>Kinds of control messages that have receivers of their own. A header carries the kind as its era.</summary>
internal enum ControlChannel
{
    /// <summary>Sums over the members.</summary>
    Sums = 2,

    /// <summary>A visitor's request for the files of a model, and its answer.</summary>
    Export = 3,

    /// <summary>Checkpoints of nodes that move to another process.</summary>
    Checkpoints = 7,

    /// <summary>The packets of a report, and a visitor's requests for them.</summary>
    Reports = 8,
}
