using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Papers.ValuesOnly;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers.Relu;

/// <summary>
/// A <see cref="ReluNetwork"/> as a convex program (Pilanci and Ergen, 2020), by the ADMM of Bai, Gautam and Sojoudi (2023):
/// min mean |Fu − y|² + β Σ|uⱼ| with Gu ≥ 0, where Fu = Σ ±DⱼXuⱼ and (Gu)ⱼ = (2Dⱼ − I)Xuⱼ. Units 2p and 2p + 1 share the pattern D = [Xg ≥ 0] of a
/// random gate g, and have opposite signs; β is l2. Each node keeps the slacks of its own rows, and an all-reduce sums what needs all rows.
/// </summary>
[Choice("relu-admm", "trains loss: relu-network as a convex program; for small networks (Bai et al., 2023)")]
internal sealed record ReluAdmm(
    [Key("ρ: the weight of the augmented Lagrangian; default 5·l2, at least 0.01", Above = 0)] double? Rho = null) : RoundOptions
{
    // rows: the network, v, λ, the nodes' part of the right side, the gates, the matrix, t = Gu + ν
    private const int V = 1, Λ = 2, B = 3, Gates = 4, A = 5, Largest = 400;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        LocalRules.RefuseBatches(facts, Name);
        if (facts.Objectives[0] is not ReluNetwork.Fit { Units: var H, Width: var d, L2: var β }) throw facts.Refusal("problem.loss", $"relu-network: {Name} trains nothing else; for this loss use extra");
        if (facts.Objectives.Count < facts.Nodes) throw facts.Refusal("runtime.kind", $"sequential or actors: {Name} must know how many rows the largest node has");
        if (H * d > Largest) throw facts.Refusal("problem.units", $"at most {Largest} weights in the hidden layer: {Name} inverts a matrix of that size; problem.features.gates takes more");
        int K = H * d, T = A + K;
        double ρ = Rho ?? Math.Max(5 * β, 0.01);
        RoundStep[] round = [RoundStep.Local(1, Send), RoundStep.Means(B), RoundStep.Local(0, Solve)];
        return LocalRules.Method(Name, [[RoundStep.Local(0, Begin), RoundStep.Means([.. Enumerable.Range(A, K)]), RoundStep.Local(0, Invert), .. round], [.. round]],
            ("v", 1), ("lambda", 1), ("side", 1), ("gates", 1), ("inverse", K), ("slacks", (facts.Objectives.Max(f => ((ReluNetwork.Fit)f).Rows) + d) / (d + 1)));

        // the node's (2FᵀF/ρ + GᵀG)/m
        void Begin(RoundNode node)
        {
            ReluNetwork.Fit X = (ReluNetwork.Fit)node.Objective;
            Draws draws = node.Common(0);
            for (int k = 0; k < K; k++) node.At(Gates, k) = k / d % 2 == 0 ? draws.Normal() : node.At(Gates, k - d);
            for (int r = 0; r < X.Rows; r++)
            {
                Span<double> F = node.Spare();
                for (int k = 0; k < K; k++) F[k] = Side(node, r, k / d) > 0 ? Sign(k / d) * X[r][k % d] : 0;
                for (int k = 0; k < K; k++)
                {
                    Vectors.Add(2 / ρ * F[k] / X.Rows, F, node.Row(A + k));
                    for (int c = 0; c < d; c++) node.At(A + k, k / d * d + c) += X[r][k % d] * X[r][c] / X.Rows;
                }
            }
        }

        void Invert(RoundNode node)
        {
            Matrix<double> inverse = Matrix<double>.Build.Dense(K, K, (k, l) => node.At(A + k, l) + (k == l ? 1 : 0)).Inverse();
            foreach ((int k, int l, double entry) in inverse.EnumerateIndexed()) node.At(A + k, l) = entry;
        }

        // the node's (2Fᵀy/ρ + Gᵀ(s − ν))/m, where s = max(0, t) and ν = min(0, t)
        void Send(RoundNode node)
        {
            ReluNetwork.Fit X = (ReluNetwork.Fit)node.Objective;
            Span<double> b = node.Row(B);
            b.Clear();
            for (int r = 0; r < X.Rows; r++)
                for (int j = 0; j < H; j++)
                {
                    double side = Side(node, r, j), factor = (side > 0 ? 2 / ρ * Sign(j) * X.Target(r, 0) : 0) + side * Math.Abs(node.At(T, r * H + j));
                    for (int c = 0; c < d; c++) b[j * d + c] += factor * X[r][c] / X.Rows;
                }
        }

        // u = A⁻¹(b + v − λ), t = Gu + ν, v = shrink(u + λ, β/ρ), λ += u − v; unit j is vⱼ/√|vⱼ| with the weight ±√|vⱼ|
        void Solve(RoundNode node)
        {
            ReluNetwork.Fit X = (ReluNetwork.Fit)node.Objective;
            Span<double> x = node.Row(0), v = node.Row(V), λ = node.Row(Λ), b = node.Row(B), u = node.Spare();
            for (int k = 0; k < K; k++) b[k] += v[k] - λ[k];
            for (int k = 0; k < K; k++) λ[k] += u[k] = Vectors.Dot(node.Row(A + k), b);
            for (int j = 0; j < H; j++)
            {
                for (int r = 0; r < X.Rows; r++) node.At(T, r * H + j) = Side(node, r, j) * X.Input(r, j, u) + Math.Min(0, node.At(T, r * H + j));
                double before = Dense.Length(λ.Slice(j * d, d)), after = Math.Max(0, before - β / ρ);
                x[K + j] = Sign(j) * Math.Sqrt(after);
                for (int k = j * d; k < (j + 1) * d; k++)
                {
                    (v[k], x[k]) = after == 0 ? (0, 0) : (λ[k] * after / before, λ[k] * Math.Sqrt(after) / before);
                    λ[k] -= v[k];
                }
            }
        }
    }

    private static int Sign(int j) => j % 2 == 0 ? 1 : -1;

    /// <summary>2Dⱼ − 1 of a row.</summary>
    private static int Side(RoundNode node, int row, int j) => ((ReluNetwork.Fit)node.Objective).Input(row, j, node.Row(Gates)) >= 0 ? 1 : -1;
}
