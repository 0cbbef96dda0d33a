using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Objectives;

namespace Gossip.Papers.ValuesOnly;

/// <summary>
/// Consensus-based optimisation (Pinnau, Totzeck, Tse and Martin, 2017; Riedl, Klock, Geldhauser and Fornasier, 2023): particles drift to
/// v = Σ xₖ e^(−αf(xₖ)) / Σ e^(−αf(xₖ)) by xₖ ← xₖ − λ dt (xₖ − v) + σ √dt |xₖ − v| ξ. A node's estimate is its v.
/// </summary>
[Choice("cbo", "consensus-based optimisation: particles, no gradients, for many minima (Pinnau et al., 2017)")]
internal sealed record Cbo(
    [Key("true: all nodes have the same f, and particles of their own; false: f is the mean of the nodes' objectives, and all nodes move the same particles")] bool Shared = false,
    [Key("the particles at a node; default 8 if shared, or else 128", Least = 2, Most = 1000)] int? Particles = null,
    [Key("α: how strongly the mean prefers low values", Above = 0)] double Alpha = 30,
    [Key("λ: the drift towards the mean", Above = 0)] double Lambda = 1,
    [Key("the time of a round; at most 1/λ", Above = 0)] double Dt = 0.1,
    [Key("σ: the noise; default √λ, or √(λ/d) if isotropic", Least = 0)] double? Sigma = null,
    [Key("whether noise follows a particle's whole distance to the mean, and not each coordinate's")] bool Isotropic = false,
    [Key("the standard deviation of the first particles around the start", Above = 0)] double Spread = 3,
    [Key("if shared: the gossip steps of a round; default 1", Least = 0, Most = 1000)] int? GossipSteps = null) : RoundOptions
{
    // rows: v, the logarithm l of its weight, the particles, their values
    private const int V = 0, L = 1, X = 2;

    /// <summary>ξ by node, step (0 for the start) and entry, to replay another program's numbers; null draws them from the seed.</summary>
    public Func<int, long, int, double>? Noise { get; init; }

    private int P => Particles ?? (Shared ? 8 : 128);

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        int d = facts.Dimension, values = (P + d - 1) / d;
        double most = Math.Sqrt(2 * Lambda / (Isotropic ? d : 1)), σ = Sigma ?? Math.Sqrt(Lambda / (Isotropic ? d : 1));
        LocalRules.RefuseBatches(facts, Name);
        if (σ >= most) throw facts.Refusal("method.sigma", FormattableString.Invariant($"less than {most:G4}: with more noise the particles spread out"));
        if (Lambda * Dt > 1) throw facts.Refusal("method.dt", "at most 1/lambda: particles would overshoot the mean");
        if (!Shared && GossipSteps is not null) throw facts.Refusal("method.gossip-steps", "no gossip-steps without shared: true: an all-reduce averages the values");
        if (Shared && !AreEqual(facts.Objectives)) throw facts.Refusal("method.shared", "false: the nodes' objectives differ");

        Combination v = Combination.Row(V), l = Combination.Row(L);
        RoundStep evaluate = RoundStep.Local(P, Evaluate), weigh = RoundStep.Local(0, Weigh), move = RoundStep.Local(0, node => Move(node, σ)), scatter = RoundStep.Local(0, Scatter);
        ImmutableArray<RoundStep> round = Shared
            ? [evaluate, weigh, .. Enumerable.Range(0, GossipSteps ?? 1).SelectMany(_ => (RoundStep[])[RoundStep.Gossip([v, l]), RoundStep.Local(0, Mix)]), move]
            : [evaluate, RoundStep.Means([.. Enumerable.Range(X + P, values)]), weigh, move];
        return LocalRules.Method(Name, [Shared ? [scatter, .. round] : [RoundStep.Means(V), scatter, .. round], round], ("log_weight", 1), ("particle", P), ("values", values));
    }

    private static bool AreEqual(IReadOnlyList<IObjective> objectives)
    {
        double[] x = Padding.Copy([.. Enumerable.Range(1, objectives[0].Dimension).Select(k => Math.Sin(k))]), values = [.. objectives.Select(f => f.Value(x))];
        return values.All(value => value.Equals(values[0]) || Math.Abs(value - values[0]) <= 1e-9 * Math.Abs(value));
    }

    private void Scatter(RoundNode node)
    {
        Draws draws = Shared ? node.Random() : node.Common(0);
        for (int e = 0; e < P * node.Dimension; e++) node.At(X, e) = node.At(V, e % node.Dimension) + Spread * (Noise?.Invoke(node.Number, 0, e) ?? draws.Normal());
    }

    private void Evaluate(RoundNode node)
    {
        for (int k = 0; k < P; k++) node.At(X + P, k) = node.Value(node.Row(X + k));
    }

    private void Weigh(RoundNode node)
    {
        node.At(L) = double.NegativeInfinity;
        for (int k = 0; k < P; k++) Add(node, -Alpha * node.At(X + P, k), node.Row(X + k));
    }

    /// <summary>One gossip step of (v eˡ, eˡ).</summary>
    private static void Mix(RoundNode node)
    {
        double own = 1;
        foreach (double w in node.Weights) own -= w;
        node.At(L) += Math.Log(Math.Max(0, own));
        for (int j = 0; j < node.Neighbours.Length; j++) Add(node, Math.Log(node.Weights[j]) + node.Heard(node.Neighbours[j], L)[0], node.Heard(node.Neighbours[j], V));
    }

    /// <summary>Takes a point of weight eˡ into the mean, in logarithms: nothing under- or overflows.</summary>
    private static void Add(RoundNode node, double l, ReadOnlySpan<double> x)
    {
        if (double.IsNegativeInfinity(l)) return;
        double before = node.At(L);
        Vectors.Mix(1 / (1 + Math.Exp(before - l)), x, node.Row(V));
        node.At(L) = Math.Max(before, l) + Math.Log(1 + Math.Exp(-Math.Abs(before - l)));
    }

    private void Move(RoundNode node, double σ)
    {
        Draws draws = Shared ? node.Random() : node.Common(node.Round + 1);
        Span<double> v = node.Row(V);
        for (int k = 0, d = node.Dimension; k < P; k++)
        {
            Span<double> x = node.Row(X + k);
            double distance = Math.Sqrt(Vectors.SquaredDistance(x, v));
            for (int c = 0; c < d; c++)
                x[c] += -Lambda * Dt * (x[c] - v[c]) + σ * Math.Sqrt(Dt) * (Isotropic ? distance : Math.Abs(x[c] - v[c])) * (Noise?.Invoke(node.Number, node.Round + 1, k * d + c) ?? draws.Normal());
        }
    }
}
