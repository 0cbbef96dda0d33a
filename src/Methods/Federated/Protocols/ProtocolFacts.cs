using Gossip.Core;
using Gossip.Methods.Trust;
using Gossip.Objectives;
using Gossip.Objectives.Losses;

namespace Gossip.Methods.Federated;

/// <summary>A protocol, and what it is told of a run.</summary>
/// <param name="Protocol">The protocol.</param>
/// <param name="Objectives">fᵢ: each is an <see cref="IFiniteSum"/>, or a <see cref="Minibatch"/> of one.</param>
/// <param name="Importance">pᵢ.</param>
/// <param name="Local">What clients do with their gradients.</param>
/// <param name="Seed">The root seed.</param>
public sealed record ProtocolFacts(Protocol Protocol, IReadOnlyList<IObjective> Objectives, IReadOnlyList<double> Importance, LocalUpdate Local, ulong Seed)
{
    /// <summary>The clip, σ and the limit of releases for a private protocol, with its noise as the secret; null without privacy.</summary>
    public ClientPrivacy? Privacy { get; init; }

    /// <summary>(client, k, m) ↦ the client's k-th random row, uniform in 0 … m − 1.</summary>
    public Func<int, long, int, int> Row { get; init; } = (client, k, m) => (int)Math.BigMul(new CounterStream(Seed, RandomStreamId.Minibatch, client).Bits(k), (ulong)m, out _);

    /// <summary>M.</summary>
    public int Clients => Objectives.Count;

    /// <summary>The length of a padded model.</summary>
    public int Length => Padding.Of(Objectives[0].Dimension);

    /// <summary>All rows of a client.</summary>
    public IFiniteSum Rows(int client) => (IFiniteSum)Minibatch.WholeOf(Objectives[client]);

    /// <summary>The same rows for their losses, without any penalty; null where the loss does not tell its rows apart.</summary>
    public IRowLosses? Losses(int client) => WeightedRows.Split(Rows(client)).Plain as IRowLosses;
}
