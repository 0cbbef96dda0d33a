using Gossip.Nodes.Engines.State;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>Whom the server's holder tells what it does.</summary>
internal sealed record LeaderCallbacks
{
    /// <summary>Told what a person should know.</summary>
    public Action<string> Notice { get; init; } = _ => { };

    /// <summary>Told from which state a term starts.</summary>
    public Action<TermRecord> Began { get; init; } = _ => { };

    /// <summary>Told every update that the server has taken in, before anybody else learns of it.</summary>
    public UpdateRecorder? Counted { get; init; }

    /// <summary>What judges updates; null for nothing.</summary>
    public Screen? Screen { get; init; }
}
