using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives;

/// <summary>What step sizes follow from: how curved the nodes' objectives are, and how much more of it a minibatch may show at once.</summary>
/// <param name="mu">μ, the least over the nodes.</param>
/// <param name="l">L, the greatest.</param>
/// <param name="objectives">The objectives whose minibatches count; null where their gradients are taken for exact. Asked for at need.</param>
public sealed class Curvature(double mu, double l, Func<IReadOnlyList<IObjective>>? objectives = null)
{
    /// <summary>
    /// The L/μ with which DADAO's paper constants move a flat direction about as fast as the default plain steps do: where the noise of
    /// batches limits these, and where L does.
    /// </summary>
    private const double NoisyCondition = 10,
        PlainCondition = 40;

    /// <summary>The c that these constants are given. From L/μ = 10 on, their limit is 13.</summary>
    private const double PlainTolerance = 10;

    private double? _noise;
    private (double Ascent, double L)? _batch;

    /// <summary>The processes of the other nodes, whose minibatches count too; null where all nodes are here.</summary>
    internal ISites? Sites { get; init; }

    /// <summary>The coordinates in which the method runs; null for the model's own.</summary>
    internal Whitening? Whitening { get; init; }

    /// <summary>Whether a program computes the gradients in float32.</summary>
    internal bool IsSingle { get; init; }

    /// <summary>The usual size of the gradient in each coordinate that starts without one, and 0 in the others; or null.</summary>
    internal double[]? LeastScales { get; private init; }

    /// <summary>The pooled Gram matrix and the objectives of all nodes, where their rows stay in a file; else null.</summary>
    internal (Func<double[]> Gram, IRowHessians[] Nodes)? InFile { get; init; }

    /// <summary>What has become of the objectives since nodes have left.</summary>
    internal Pooling Pooling { get; private init; } = Pooling.None;

    /// <summary>μ.</summary>
    public double Mu => mu;

    /// <summary>L.</summary>
    public double L => l;

    /// <summary>L_B, the greatest over the nodes: up to 2/L_B a step on a minibatch lowers the expected distance to the optimum. 0 for exact gradients.</summary>
    public double Batch => BatchUphill(0);

    /// <summary>
    /// The same of steps along ∇f(x + κ∇f(x)), both of one batch: for its Hessian H_B these go down H_B + κH_B², in which large rows count by their squares.
    /// </summary>
    /// <param name="ascent">κ.</param>
    public double BatchUphill(double ascent)
    {
        if (_batch?.Ascent != ascent) _batch = (ascent, Greatest(FormattableString.Invariant($"smoothness of batches, ascent {ascent}"), 2 * l, (rows, batch, enough) => BatchNoise.Smoothness(rows, batch, enough, ascent)));
        return _batch.Value.L;
    }

    /// <summary>
    /// The default step of a method that takes <paramref name="share"/>/L with exact gradients: with batches half of what they bear at most.
    /// </summary>
    public double Step(double share = 0.5) => Math.Min(share / l, Math.Min(1, 2 * share) / Batch);

    /// <summary>
    /// The L that an accelerated method is made for. It is stable as long as N ≤ c√(μL), where E (H_B − H)² ≤ N·H and c is the method's
    /// <paramref name="tolerance"/> of noise; beyond that it has to be as slow as steps without acceleration.
    /// </summary>
    public double ForAcceleration(double tolerance)
    {
        double noise = Noise(tolerance);
        return Math.Max(l, noise * noise / (tolerance * tolerance * mu));
    }

    /// <summary>
    /// The μ and the L with which DADAO gives up its acceleration, and meets N ≤ c√(μL) with a small rise of L. A smaller μ would amplify
    /// the noise of batches, or force a larger L and so shorter steps.
    /// </summary>
    internal (double Mu, double L) WithoutAcceleration()
    {
        double root = Noise(PlainTolerance) / PlainTolerance;
        double steepest = Math.Max(l, Math.Sqrt(NoisyCondition) * root);
        return (Math.Max(mu, Math.Max(root * root / steepest, steepest / PlainCondition)), steepest);
    }

    /// <summary>The same for the pooled objectives of some nodes. Their batches are no noisier, so what is known of batches still holds.</summary>
    internal Curvature For(Pooling pooling) =>
        new(pooling.LowerBound(mu), pooling.Bound(l), objectives)
        {
            Sites = Sites, Pooling = pooling, Whitening = Whitening, _noise = _noise, _batch = _batch, IsSingle = IsSingle,
            LeastScales = LeastScales,
        };

    /// <summary>The same with <see cref="LeastScales"/>.</summary>
    internal Curvature WithLeastScales(double[]? scales) =>
        new(mu, l, objectives) { Sites = Sites, Whitening = Whitening, InFile = InFile, LeastScales = scales };

    /// <summary>N, exact where it is more than a method of this tolerance bears.</summary>
    private double Noise(double tolerance) =>
        _noise ??= Greatest("variance of batches", tolerance * Math.Sqrt(mu * l), BatchNoise.Variance);

    /// <summary>The greatest over the nodes' batches, exact where it is above <paramref name="enough"/>.</summary>
    private double Greatest(string topic, double enough, Func<IRowHessians, int, double, double> bound) =>
        Sites?.Max(topic, () => GreatestHere(enough, bound)) ?? GreatestHere(enough, bound);

    private double GreatestHere(double enough, Func<IRowHessians, int, double, double> bound)
    {
        double most = 0;
        foreach (IObjective f in objectives?.Invoke() ?? [])
            if (f is Minibatch { Full: IRowHessians full, Batch: var batch }) most = Math.Max(most, bound(full, batch, Math.Max(most, enough)));
        return most;
    }
}
