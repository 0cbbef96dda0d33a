using System.Runtime.Intrinsics;

namespace Gossip.Objectives;

/// <summary>
/// A convex loss φ(t; b) of one prediction t = aᵀx and its target b. A few short formulas make a new
/// <see cref="RowsLoss"/>, for graphs, servers and streams alike.
/// </summary>
public interface IPointwiseLoss
{
    /// <summary>The least value of φ″.</summary>
    double MinCurvature { get; }

    /// <summary>The greatest value of φ″; infinite where φ has a kink, which methods that need a smooth loss then refuse.</summary>
    double MaxCurvature { get; }

    /// <summary>φ(t; b).</summary>
    double Value(double t, double b);

    /// <summary>φ′(t; b) of eight samples: no branches, and only operations with the same bits everywhere.</summary>
    Vector512<double> Slope(Vector512<double> t, Vector512<double> b);

    /// <summary>φ″(t; b).</summary>
    double Curvature(double t, double b);

    /// <summary>φ(t + Δ; b) − φ(t; b) − φ′(t; b)Δ without cancellation for small Δ; <see cref="Segment"/> helps where φ has pieces.</summary>
    double Divergence(double t, double delta, double b);
}
