using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using static System.Runtime.Intrinsics.Vector512;

namespace Gossip.Methods.Linear;

/// <summary>
/// DADAO's constants as a numerical search found them, on hard quadratics whose gradients are up to four units old.
/// No proof covers them. The letters are those of <see cref="DadaoConstants"/>, but y and z each have their own α.
/// </summary>
/// <param name="Mu">μ, the strong convexity of every node's objective, &gt; 0.</param>
/// <param name="L">L, the smoothness of every node's objective, ≥ μ.</param>
/// <param name="Chi1">χ₁ of the edge rates in force, or an upper bound of it.</param>
internal readonly record struct TunedConstants(double Mu, double L, double Chi1)
{
    /// <summary>The long steps are stable only from this L/μ on, so easier problems are run with a smaller μ.</summary>
    public const double LeastCondition = 20;

    public double Nu => Math.Min(Mu, L / LeastCondition) / 2;

    public double Q => Math.Sqrt(Nu / L);

    public double Gamma => 1 / L;

    public double GammaTilde => 1 / (3 * Math.Sqrt(L * Nu));

    public double Eta => 2 * Q / 3;

    public double EtaTilde => Q / 16;

    public double AlphaY => 2 * Q / 3;

    public double AlphaZ => Q / 4;

    public double AlphaTilde => Q / 12;

    public double Theta => 1 / Q;

    /// <summary>δ + δ̃.</summary>
    public double Delta => 0.5 + Q / 4;

    public double BetaTilde => 2 * Chi1 / Q;
}

/// <summary>
/// The exact flow of <see cref="DadaoFlow"/>'s equations for <see cref="TunedConstants"/>. The gaps x − x̃ and z − z̃ decay, and
/// (y, ỹ) is an underdamped oscillator. Its drive z + νx̃ is a constant plus a multiple of each gap.
/// </summary>
internal sealed unsafe class TunedFlow(TunedConstants k) : Flow
{
    private readonly double _ν = k.Nu;
    private readonly double _α = k.AlphaY;
    private readonly double _θ = k.Theta;
    private readonly double _ω = Math.Sqrt(k.AlphaY * k.Theta - k.AlphaY * k.AlphaY / 4);
    private readonly Gap _x = new(k.Eta, k.EtaTilde, k);
    private readonly Gap _z = new(k.AlphaZ, k.AlphaTilde, k);

    public override ImmutableArray<(int Row, int Column)> Pattern => DadaoFlow.Entries;

    public override void Evaluate(Vector512<double> spans, double* entries)
    {
        Vector512<double> ex = VectorMath.Exp(spans * -_x.Rate);
        Vector512<double> ez = VectorMath.Exp(spans * -_z.Rate);
        Vector512<double> ey = VectorMath.Exp(spans * (-_α / 2));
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

    /// <summary>The gap of two rows with u' = a(ũ − u) and ũ' = b(u − ũ).</summary>
    private readonly struct Gap
    {
        public Gap(double a, double b, TunedConstants k)
        {
            double α = k.AlphaY;
            Rate = a + b;
            Forth = a / Rate;
            Back = b / Rate;
            Y = -α * k.Theta / (Rate * Rate - α * Rate + α * k.Theta);
            YTilde = Y * (1 - Rate / α);
        }

        /// <summary>The gap decays as e^(−Rate·t).</summary>
        public double Rate { get; }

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
