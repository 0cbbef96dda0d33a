using System.ComponentModel;

namespace Gossip.Experiments.Settings;

/// <summary>The names of the first release's baselines.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Baselines
{
    public const string AcceleratedGossip = "accelerated-gossip";
    public const string AdomPlus = "adom-plus";
    public const string AllReduceGd = "allreduce-gd";
    public const string AllReduceNesterov = "allreduce-nesterov";
    public const string ChebyshevGossip = "chebyshev-gossip";
    public const string Continuized = "continuized";
    public const string Dgd = "dgd";
    public const string Extra = "extra";
    public const string Gossip = "gossip";
    public const string GradientTracking = "gradient-tracking";
    public const string Msda = "msda";

    public static IReadOnlyList<string> Names { get; } =
    [Msda, AdomPlus, Continuized, Dgd, Extra, GradientTracking, AllReduceGd, AllReduceNesterov, Gossip, AcceleratedGossip, ChebyshevGossip];

    public static IReadOnlyList<string> InRounds { get; } =
    [Msda, AdomPlus, Dgd, Extra, GradientTracking, AllReduceGd, AllReduceNesterov, ChebyshevGossip];

    public static IReadOnlyList<string> Averaging { get; } = [Gossip, AcceleratedGossip, ChebyshevGossip];

    public static IReadOnlyList<string> Dual { get; } = [Msda, Continuized];

    public static IReadOnlyList<string> WithRate { get; } = [Dgd, Extra, GradientTracking, AllReduceGd, AllReduceNesterov];

    public static IReadOnlyList<string> OfOneGraph { get; } = [Msda, ChebyshevGossip, Extra];
}
