namespace Gossip.Nodes.Federated.Secure;

/// <summary>
/// The server learns the sum of a round's updates, and no single one (Bonawitz et al., CCS 2017). Numbers in [−c, c] become whole ones from 0 to 2²²,
/// and are summed modulo 2³². It holds against a server that is curious, but follows the protocol.
/// </summary>
/// <param name="Range">c.</param>
internal sealed record SecureAggregation(double Range = SecureAggregation.UsualRange)
{
    /// <summary>c where nobody says another.</summary>
    public const double UsualRange = 8;

    /// <summary>Of two clients, each would learn the other's update from the sum.</summary>
    public const int LeastClients = 3;

    /// <summary>With more, the sum could wrap around.</summary>
    public const int MostClients = 1023;

    private const double Levels = 1 << 22;

    /// <summary>The most that rounding changes a number.</summary>
    public double Rounding => Range / Levels;

    /// <summary>t: so many of a round's clients have to stay to its end.</summary>
    public static int Threshold(int clients) => Math.Max(LeastClients, clients / 2 + 1);

    /// <summary>About how many bytes of keys and shares a client sends and receives in a round.</summary>
    public static int Overhead(int clients) => 360 * clients;

    /// <summary>A first guess of how long the keys of a round take.</summary>
    internal static double Seconds(int clients) => 0.2 + 1e-3 * clients * clients;

    internal uint Encode(double u) => (uint)Math.Round((Math.Clamp(double.IsNaN(u) ? 0 : u, -Range, Range) + Range) * (Levels / (2 * Range)));

    internal double Decode(uint sum, int clients) => sum * (2 * Range / Levels) - clients * Range;
}
