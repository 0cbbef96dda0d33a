using System.Numerics;
using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>
/// The mean of A_u = ((n − 1)Pᵘ + I)/n over some shifts u, made symmetric unless it is <c>directed</c> (Song, Li, Jin, Shi, Yan, Yin and Yuan, NeurIPS 2022).
/// The shifts are given, as <c>shifts=1+6+7</c>, or m = ⌈log₂ n⌉ of them are drawn until they connect the nodes.
/// </summary>
[Choice("equistatic", "one matrix, the mean of m random shifts; its rate does not depend on n (Song et al., 2022)")]
internal sealed class EquiStatic : RoundGenerator
{
    public override IReadOnlyList<string> Examples => ["equistatic:16,m=4", "equistatic:64,m=6"];

    public override MixingRounds Rounds(GraphArguments given)
    {
        bool isDirected = given.Flag("directed");
        int n = given.Size(2, Examples[0]);
        int[] shifts = given.Wholes("shifts", 1, n - 1) ?? Draw(n, given.Whole("m", 1, 1000, usual: Doublings(n)), given.Seed);
        if (!isDirected) shifts = [.. shifts, .. shifts.Select(u => n - u)];
        return new(n, [shifts.SelectMany(u => Shift(n, u, (n - 1.0) / n / shifts.Length))], given.Place);
    }

    private static int[] Draw(int n, int count, ulong seed)
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Graph).From();
        int[] shifts = new int[count];
        do
            for (int k = 0; k < count; k++) shifts[k] = 1 + draws.Below(n - 1);
        while (shifts.Aggregate(n, (a, b) => (int)BigInteger.GreatestCommonDivisor(a, b)) > 1);
        return shifts;
    }
}
