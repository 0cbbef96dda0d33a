using System.Text.Json;
using Gossip.Wire;

namespace Gossip.Hosting.Node;

/// <summary>The line that a process prints when it listens.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Pid">Its number on its machine.</param>
/// <param name="Address">What others give as a seed.</param>
/// <param name="Endpoint">Where it takes vectors, and can be asked for its state.</param>
internal sealed record NodeReady(string Name, int Pid, string Address, string Endpoint)
{
    /// <summary>As one line of JSON.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, NodeReadyJson.Default.NodeReady);

    /// <summary>Reads such a line; null where it is none.</summary>
    public static NodeReady? Parse(string line)
    {
        try
        {
            return JsonSerializer.Deserialize(line, NodeReadyJson.Default.NodeReady) is { Address: not null, Endpoint: not null } ready ? ready : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    internal PeerAddress LaneAddress => PeerAddress.Parse(Endpoint, Name);
}
