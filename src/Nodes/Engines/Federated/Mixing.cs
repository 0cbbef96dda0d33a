using Gossip.Methods.Trust;
using Gossip.Topology;
using Vectors = Gossip.Methods.Vectors;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>What the nodes of a graph do with their models at a tick: xᵢ ← Σⱼ Wᵢⱼ xⱼ, with W the graph's <see cref="MixingWeights"/>. It keeps their mean.</summary>
internal sealed class Mixing(MixingWeights weights, ClippedGossip? clipped)
{
    private double[] _mixed = [];

    public void Mix(FederationState state)
    {
        int length = state.Server.Model.Length;
        if (_mixed.Length == 0) _mixed = new double[state.Servers.Length * length];
        Array.Clear(_mixed);
        for (int i = 0; i < weights.Nodes; i++)
        {
            Span<double> own = state.Servers[i].Model, mixed = _mixed.AsSpan(i * length, length);
            for (int k = 0; k < weights.Of(i).Length; k++)
            {
                (int j, double w) = (weights.Of(i)[k], weights.For(i)[k]);
                Vectors.Add(w, clipped is null ? state.Servers[j].Model : own, mixed);
                if (j != i) clipped?.Hear(j, w, state.Servers[j].Model, own);
            }
            clipped?.AddTo(i, mixed);
        }
        for (int i = 0; i < weights.Nodes; i++) _mixed.AsSpan(i * length, length).CopyTo(state.Servers[i].Model);
    }
}
