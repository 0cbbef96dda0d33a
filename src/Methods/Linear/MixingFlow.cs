using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using static System.Runtime.Intrinsics.Vector512;

namespace Gossip.Methods.Linear;

/// <summary>The flow of two rows towards each other, x' = η(x̃ − x), x̃' = η(x − x̃): their mean stays and their difference decays as e^(−2ηt).</summary>
public sealed unsafe class MixingFlow(double eta) : Flow
{
    /// <inheritdoc/>
    public override ImmutableArray<(int Row, int Column)> Pattern { get; } = [(0, 0), (0, 1), (1, 0), (1, 1)];

    /// <inheritdoc/>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Evaluate(Vector512<double> spans, double* entries)
    {
        Vector512<double> half = Create(0.5) * VectorMath.Exp(spans * (-2 * eta));
        Vector512<double> own = Create(0.5) + half, other = Create(0.5) - half;
        own.StoreAligned(entries);
        other.StoreAligned(entries + 8);
        other.StoreAligned(entries + 16);
        own.StoreAligned(entries + 24);
    }

    /// <summary>The same flow, so many times slower.</summary>
    internal MixingFlow Slower(double times) => new(eta / times);
}
