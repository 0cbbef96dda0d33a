using Gossip.Core;

namespace Gossip.Methods.Messages;

/// <summary>
/// Exchanges in few bits. Both ends of an edge keep the same reference r, zero at first, and send differences only:
/// <code>
/// i offers   o = C(mᵢ − r)      both: r += o
/// j answers  w = C(r − mⱼ)      both: r −= w/2
/// </code>
/// Both apply the same w, so sums over all nodes stay exact. What C loses is a share of the differences, which vanish at the optimum.
/// All vectors are padded.
/// </summary>
/// <param name="Coder">C.</param>
/// <param name="Seed">The root seed of its draws, which both ends make alike.</param>
public sealed record Compression(Coder Coder, ulong Seed)
{
    /// <summary>One exchange of vectors of length <paramref name="d"/>. Any two numbers name it, as long as both ends take the same.</summary>
    internal CodedExchange Of(long edge, long number, int d) =>
        new(Coder, new(new CounterStream(Seed, RandomStreamId.Message, edge).Bits(number)), d);

    /// <summary>The first half of an exchange, as between a server and a client: r += C(v − r), and v becomes r, which is what arrives.</summary>
    public void Send(long edge, long number, int d, Span<double> v, Span<double> r, Span<byte> code)
    {
        Of(edge, number, d).Offer(v, r, code, v);
        r.CopyTo(v);
    }

    /// <summary>How many doubles hold the code of <paramref name="d"/> numbers.</summary>
    public int Words(int d) => (Coder.Bytes(d) + sizeof(double) - 1) / sizeof(double);
}
