using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using static System.Runtime.Intrinsics.Vector512;

namespace Gossip.Methods.Linear;

/// <summary>
/// The exact flow of <see cref="DadaoFlow"/>'s equations for <see cref="LongStepConstants"/>. The gaps x − x̃ and z − z̃ decay, and
/// (y, ỹ) is an underdamped oscillator. Its drive z + νx̃ is a constant plus a multiple of each gap.
/// </summary>
internal sealed unsafe class LongStepFlow(LongStepConstants k) : Flow
{
    private readonly double _decay = -k.Q / (k.IsCertified ? 20 : 10);
    private readonly bool _isCertified = k.IsCertified;
    private readonly double _ν = k.Nu;
    private readonly double _α = k.AlphaY;
    private readonly double _θ = k.Theta;
    private readonly double _ω = Math.Sqrt(k.AlphaY * k.Theta - k.AlphaY * k.AlphaY / 4);
    private readonly Gap _x = new(k.Eta, k.EtaTilde, k);
    private readonly Gap _z = new(k.AlphaZ, k.AlphaTilde, k);

    public override ImmutableArray<(int Row, int Column)> Pattern => DadaoFlow.Entries;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Evaluate(Vector512<double> spans, double* entries)
    {
        (Vector512<double> ex, Vector512<double> ey, Vector512<double> ez) = Decays(VectorMath.Exp(spans * _decay));
        (Vector512<double> sin, Vector512<double> cos) = VectorMath.SinCos(spans * _ω);

        // the oscillator's own 2 × 2 flow of (y, ỹ)
        Vector512<double> yyt = ey * sin * (_α / _ω);
        Vector512<double> yty = ey * sin * (-_θ / _ω);
        Vector512<double> yy = ey * cos - yyt * 0.5;
        Vector512<double> ytyt = ey * cos + yyt * 0.5;

        // how y and ỹ answer a drive that begins at 1, and stays or decays as a gap does
        Vector512<double> one = Create(1.0);
        Vector512<double> y1 = yy + yyt - one;
        Vector512<double> yt1 = ytyt + yty - one;
        Vector512<double> yX = (ex - yy) * _x.Y - yyt * _x.YTilde;
        Vector512<double> ytX = (ex - ytyt) * _x.YTilde - yty * _x.Y;
        Vector512<double> yZ = (ez - yy) * _z.Y - yyt * _z.YTilde;
        Vector512<double> ytZ = (ez - ytyt) * _z.YTilde - yty * _z.Y;

        // what of a drive from x̃ has passed to x, and of one from z to z̃
        Vector512<double> yx = (y1 - yX) * (_ν * _x.Back);
        Vector512<double> ytx = (yt1 - ytX) * (_ν * _x.Back);
        Vector512<double> yzt = (y1 - yZ) * _z.Forth;
        Vector512<double> ytzt = (yt1 - ytZ) * _z.Forth;

        StoreRelaxation(entries, 0, _x, one - ex);
        Store(entries, 4, yx);
        Store(entries, 5, y1 * _ν - yx);
        Store(entries, 6, yy);
        Store(entries, 7, yyt);
        Store(entries, 8, y1 - yzt);
        Store(entries, 9, yzt);
        Store(entries, 10, ytx);
        Store(entries, 11, yt1 * _ν - ytx);
        Store(entries, 12, yty);
        Store(entries, 13, ytyt);
        Store(entries, 14, yt1 - ytzt);
        Store(entries, 15, ytzt);
        StoreRelaxation(entries, 16, _z, one - ez);
    }

    /// <summary>
    /// What is left of the gap of x, of the oscillator and of the gap of z, as powers of one exponential. They decay at 17, 8 and 22 times
    /// q/20 with the certified constants, and at 12, 3 and 4 times q/10 with the tuned ones.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private (Vector512<double> X, Vector512<double> Y, Vector512<double> Z) Decays(Vector512<double> e)
    {
        Vector512<double> e2 = e * e;
        if (_isCertified)
        {
            Vector512<double> e8 = e2 * e2 * (e2 * e2);
            Vector512<double> e17 = e8 * e8 * e;
            return (e17, e8, e17 * (e2 * e2) * e);
        }
        Vector512<double> e4 = e2 * e * e;
        return (e4 * e4 * e4, e2 * e, e4);
    }

    /// <summary>The four entries of two rows whose gap has closed by a share.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void StoreRelaxation(double* entries, int first, in Gap gap, Vector512<double> closed)
    {
        Vector512<double> forth = closed * gap.Forth;
        Vector512<double> back = closed * gap.Back;
        Store(entries, first, Create(1.0) - forth);
        Store(entries, first + 1, forth);
        Store(entries, first + 2, back);
        Store(entries, first + 3, Create(1.0) - back);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Store(double* entries, int entry, Vector512<double> value) => value.StoreAligned(entries + 8 * entry);

    /// <summary>The gap of two rows with u' = a(ũ − u) and ũ' = b(u − ũ). It decays at the rate a + b.</summary>
    private readonly struct Gap
    {
        public Gap(double a, double b, LongStepConstants k)
        {
            double α = k.AlphaY;
            double rate = a + b;
            Forth = a / rate;
            Back = b / rate;
            Y = -α * k.Theta / (rate * rate - α * rate + α * k.Theta);
            YTilde = Y * (1 - rate / α);
        }

        /// <summary>The share of the gap that u closes.</summary>
        public double Forth { get; }

        /// <summary>The share of the gap that ũ closes.</summary>
        public double Back { get; }

        /// <summary>y over the drive, in the particular solution for a drive that decays as this gap does.</summary>
        public double Y { get; }

        /// <summary>ỹ over the drive, in that solution.</summary>
        public double YTilde { get; }
    }
}
