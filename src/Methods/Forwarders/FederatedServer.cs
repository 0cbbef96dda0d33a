using System.ComponentModel;

namespace Gossip.Methods.Federated;

public sealed partial class FederatedServer
{
    /// <summary>The earlier constructor: the mean counts all models from number <paramref name="averageFrom"/> on.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public FederatedServer(
        FederatedMethod method,
        IReadOnlyList<double> importance,
        double[] weights,
        ulong seed,
        long averageFrom,
        ServerState state
    )
        : this(method, importance, weights, seed, model => model >= averageFrom, state) { }
}
