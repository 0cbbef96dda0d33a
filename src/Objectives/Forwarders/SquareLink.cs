using System.ComponentModel;
using System.Runtime.Intrinsics;

namespace Gossip.Objectives;

/// <summary>The earlier name of <see cref="SquarePointwise"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly struct SquareLink
{
    private static SquarePointwise Present => default;

    public static double MaxCurvature => Present.MaxCurvature;

    public static double MinCurvature => Present.MinCurvature;

    public static double Value(double t, double b) => Present.Value(t, b);

    public static Vector512<double> Slope(Vector512<double> t, Vector512<double> b) => Present.Slope(t, b);

    public static double Curvature(double t, double b) => Present.Curvature(t, b);

    public static double Divergence(double t, double delta, double b) => Present.Divergence(t, delta, b);
}
