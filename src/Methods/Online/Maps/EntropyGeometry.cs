using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Online.Maps;

/// <summary>xₖ ∝ fromₖ exp(−η·directionₖ): exponentiated gradients, on the simplex.</summary>
internal sealed class EntropyGeometry(int dimension) : Geometry
{
    public override void Step(ReadOnlySpan<double> from, ReadOnlySpan<double> direction, double η, Span<double> to)
    {
        // the least direction among what has weight becomes exp(0): nothing overflows, and not all underflows
        double least = double.PositiveInfinity;
        for (int k = 0; k < dimension; k++)
            if (from[k] > 0) least = Math.Min(least, direction[k]);
        ReadOnlySpan<Vector512<double>> old = Vectors.Of(from), along = Vectors.Of(direction);
        Span<Vector512<double>> next = Vectors.Of(to);
        Vector512<double> total = default, scale = Vector512.Create(-η), origin = Vector512.Create(least);
        for (int k = 0; k < next.Length; k++)
        {
            next[k] = old[k] * VectorMath.Exp(scale * (along[k] - origin));
            total += next[k];
        }
        double sum = 0;
        for (int k = 0; k < Vector512<double>.Count; k++) sum += total[k];
        Vectors.Scale(1 / sum, to);
    }

    /// <summary>max |eₖ|².</summary>
    public override double DualSquare(ReadOnlySpan<double> e)
    {
        Vector512<double> largest = default;
        foreach (Vector512<double> each in Vectors.Of(e)) largest = Vector512.Max(largest, Vector512.Abs(each));
        double most = 0;
        for (int k = 0; k < Vector512<double>.Count; k++) most = Math.Max(most, largest[k]);
        return most * most;
    }
}
