using System.ComponentModel;
using Gossip.Methods.Federated;

namespace Gossip.Experiments.Settings;

/// <summary>The constants of the earlier federated settings. <see cref="ServerOptions"/> has the settings.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FederatedSettings
{
    public const string All = "all";
    public const string AsyncFedAvg = "async-fedavg";
    public const string Estimated = "estimated";
    public const string FedAvg = "fedavg";
    public const string FedBuff = "fedbuff";
    public const string FedFix = "fedfix";
    public const string Identical = "identical";
    public const string Nguyen = "nguyen";
    public const string Unbiased = "unbiased";

    public static IReadOnlyList<string> Names { get; } = [FedAvg, AsyncFedAvg, FedFix, FedBuff];
}
