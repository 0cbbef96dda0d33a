namespace Gossip.Nodes.Engines.Events;

/// <summary>Tells a sleeping shard that a message it waits for has come.</summary>
internal sealed class MessageAvailable
{
    /// <summary>The one instance: it says nothing but that there is something to look at.</summary>
    public static readonly MessageAvailable Up = new();
}
