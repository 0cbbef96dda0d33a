using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Gossip.Objectives.Likelihoods;

/// <summary>A loss that each output has by itself.</summary>
/// <param name="link">φ.</param>
/// <param name="fromTargets">Whether a target is its own best prediction.</param>
internal class PointwiseFamily(IPointwiseLoss link, bool fromTargets = false) : GlmFamily
{
    public override bool IsQuadratic => link.MinCurvature == link.MaxCurvature;

    public override double Suggest(double target) => fromTargets ? target : 0;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Expand(Expansion block, int outputs)
    {
        (double[] t, double[] b) = (block.Predictions, block.Targets);
        Array.Clear(block.Values);
        for (int at = 0; at < outputs * Design.Block; at += 8)
            link.Slope(Vector512.Create(t, at), Vector512.Create(b, at)).CopyTo(block.Slopes, at);
        for (int at = 0; at < outputs * Design.Block; at++)
        {
            block.Values[at % Design.Block] += link.Value(t[at], b[at]);
            block.Curvatures[at] = link.Curvature(t[at], b[at]);
            block.Chosen[at % Design.Block] = t[at] > 0 ? 1 : 0;
        }
    }
}
