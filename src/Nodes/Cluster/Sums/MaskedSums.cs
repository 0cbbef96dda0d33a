using System.Security.Cryptography;
using Gossip.Nodes.Engines.Federated.Secure;

namespace Gossip.Nodes.Cluster.Sums;

/// <summary>
/// Sums of which only the root learns the total, and nobody a member's share. Each pair of members has a mask that one adds and the other
/// subtracts (Bonawitz et al., 2017). The keys belong to one round, so a member that leaves needs no recovery. Members are
/// trusted to pass the public keys on unchanged.
/// </summary>
internal sealed class MaskedSums
{
    private readonly SumRound _round;
    private readonly (int Member, byte[] Key)[] _pairs;
    private long _sums;

    private MaskedSums(SumRound round, (int, byte[])[] pairs) => (_round, _pairs) = (round, pairs);

    /// <summary>Agrees on a key with every other member of a round.</summary>
    public static async Task<MaskedSums> Agree(SumRound round)
    {
        using ECDiffieHellman own = Masks.NewKey();
        PublicKey[] keys = await round.Union(new PublicKey(round.Self, Masks.PublicOf(own)));
        return new(round, [.. keys.Where(key => key.Member != round.Self).Select(key => (key.Member, Masks.Agree(own, key.Point)))]);
    }

    /// <summary>This member's summand of the next sum.</summary>
    public byte[] Mask(FixedPointForm form, double[] own)
    {
        byte[] summand = form.Encode(own, _round.Members.Count);
        byte[] number = BitConverter.GetBytes(_sums++);
        foreach ((int member, byte[] key) in _pairs)
            Masks.Add(form, HKDF.Expand(HashAlgorithmName.SHA256, key, key.Length, number), _round.Self, member, summand);
        return summand;
    }

    /// <summary>The totals of numbers of any size, for all members.</summary>
    public async Task<double[]> Sum(double[] own) =>
        FixedPointForm.Wide.Decode(await _round.Fold(Mask(FixedPointForm.Wide, own), FixedPointForm.Wide.Sum));

    /// <summary>As <see cref="Folds.Sum"/>, with the sums and the vector masked. Maxima cannot be masked.</summary>
    public async Task<Tally> Sum(Tally own, Func<Tally, Tally> finish)
    {
        // Masks cancel only if a member that adds nothing sends zeros.
        double[] maxima = (await _round.Sum(new() { Maxima = [own.Sums.Length, own.Vector.Length, .. own.Maxima] })).Maxima;
        Tally total = own with { Sums = await Sum(Padded(own.Sums, maxima[0])), Maxima = maxima[2..] };
        FixedPointForm form = FixedPointForm.Narrow;
        byte[] vector = Mask(form, Padded(own.Vector, maxima[1]));
        return Tally.Parse(await _round.Fold(vector, form.Sum, sum => finish(total with { Vector = form.Decode(sum) }).ToBytes()));

        static double[] Padded(double[] numbers, double length) => [.. numbers, .. new double[(int)length - numbers.Length]];
    }

    private sealed record PublicKey(int Member, byte[] Point);
}
