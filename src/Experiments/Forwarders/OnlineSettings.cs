using System.ComponentModel;
using Gossip.Methods.Online;

namespace Gossip.Experiments.Settings;

/// <summary>The constants of the earlier settings of learners. <see cref="LearnerOptions"/> has the settings.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class OnlineSettings
{
    public const string AdaGrad = "adagrad";
    public const string Ader = "ader";
    public const string Convex = "convex";
    public const string Ensemble = "sea-ensemble";
    public const string ExpConcave = "exp-concave";
    public const string InStep = "in-step";
    public const string Oftl = "oftl";
    public const string Ogd = "ogd";
    public const string OptimisticFtrl = "optimistic-ftrl";
    public const string Poisson = "poisson";
    public const string SeaOmd = "sea-omd";
    public const string StronglyConvex = "strongly-convex";

    public static IReadOnlyList<string> Names { get; } = [SeaOmd, OptimisticFtrl, Oftl, Ogd, AdaGrad, Ensemble, Ader];
}
