using Gossip.Core;

namespace Gossip.Objectives.Terms;

/// <summary>The points in all of some sets. Its projection takes many of theirs (Boyle and Dykstra, 1986), so it serves measurements and not nodes.</summary>
/// <param name="sets">The sets.</param>
internal sealed class Intersection(IReadOnlyList<IProximal> sets) : IProximal
{
    private const int MostCycles = 100_000;

    /// <summary>The one term that some nodes have, or the intersection of their sets; null where they have none.</summary>
    public static IProximal? Of(IEnumerable<IProximal?> terms) => terms.OfType<IProximal>().Distinct().ToArray() is [_, _, ..] several ? new Intersection(several) : terms.FirstOrDefault(term => term is not null);

    /// <inheritdoc/>
    /// <exception cref="InputException">The projections do not settle.</exception>
    public void Prox(Span<double> x, double t)
    {
        double[] taken = new double[sets.Count * x.Length], before = new double[x.Length];
        for (int cycle = 0; cycle < MostCycles; cycle++)
        {
            double moved = 0, size = 0;
            for (int s = 0; s < sets.Count; s++)
            {
                Span<double> p = taken.AsSpan(s * x.Length, x.Length);
                x.CopyTo(before);
                for (int k = 0; k < x.Length; k++) p[k] = x[k] += p[k];
                sets[s].Prox(x, 0);
                for (int k = 0; k < x.Length; k++) (moved, size, p[k]) = (moved + Math.Abs(x[k] - before[k]), size + Math.Abs(p[k]), p[k] - x[k]);
            }
            // long sums may round by more than the first limit
            if (!(moved > (cycle < MostCycles / 100 ? 4e-15 : 1e-13) * size)) return;
        }
        throw InputException.At("local.domain", "sets that have no common point, or meet at a very flat angle", "constraints that can all hold; give similar equations to one node");
    }
}
