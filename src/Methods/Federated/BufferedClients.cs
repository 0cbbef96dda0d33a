namespace Gossip.Methods.Federated;

/// <summary>What FedBuff's clients do until a round ends.</summary>
public enum BufferedClients
{
    /// <summary>They wait.</summary>
    Wait,

    /// <summary>They go on at once.</summary>
    Continue,
}
