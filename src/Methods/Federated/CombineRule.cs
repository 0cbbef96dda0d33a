namespace Gossip.Methods.Federated;

/// <summary>How an asynchronous server combines its clients' updates into its model.</summary>
public enum CombineRule
{
    /// <summary>Every update is added to the model (Fraboni et al., 2023). With constant steps, the model circles around FedAvg's.</summary>
    Differences,

    /// <summary>An update replaces its client's share of the model, and the server adds momentum. The fixed points are FedAvg's.</summary>
    LatestModels,
}
