using Gossip.Core;

namespace Gossip.Nodes.Engines.Federated.Secure;

/// <summary>
/// The server learns the sum of a round's updates, and no single one (Bonawitz et al., CCS 2017). It holds against a server that is
/// curious, but follows the protocol.
/// </summary>
internal static class SecureAggregation
{
    /// <summary>Of two clients, each would learn the other's update from the sum.</summary>
    public const int LeastClients = 3;

    /// <summary>The narrow form has room for thousands of updates that are a million times as large as such a model.</summary>
    private const double LargestNarrowModel = 1e9;

    /// <summary>t: so many of a round's clients have to stay to its end.</summary>
    public static int Threshold(int clients) => Math.Max(LeastClients, clients / 2 + 1);

    /// <summary>About how many bytes of keys and shares a client sends and receives in a round.</summary>
    public static int Overhead(int clients) => 360 * clients;

    /// <summary>A first guess of how long the keys of a round take.</summary>
    public static double Seconds(int clients) => 0.2 + 1e-3 * clients * clients;

    /// <summary>The form of the updates of a model. A model of zeros tells nothing of their size, so it takes the wide form.</summary>
    public static FixedPointForm FormOfUpdates(ReadOnlySpan<double> model) =>
        Clipping.Length(model) is >= FixedPointForm.LeastNarrow and <= LargestNarrowModel ? FixedPointForm.Narrow : FixedPointForm.Wide;
}
