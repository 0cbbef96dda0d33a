using Gossip.Core;
using Gossip.Runs.Features.Constraints;

namespace Gossip.Experiments.Constraints;

/// <summary>Which coefficients a regulariser or a domain has left.</summary>
/// <param name="Coefficients">How many there are, without intercepts.</param>
/// <param name="Nonzero">The names of those that are not zero, the largest first.</param>
public sealed record Sparsity(int Coefficients, IReadOnlyList<string> Nonzero)
{
    /// <summary>In a line.</summary>
    public override string ToString() => $"{Nonzero.Count} of {Coefficients} are not zero{(Nonzero.Count > 0 ? ": " : "")}{WordList.Of(Nonzero, 4)}";

    internal static Sparsity Of(Coefficient[] all) => new(all.Length, [.. all.Where(c => c.Scaled != 0).OrderByDescending(c => Math.Abs(c.Scaled)).Select(c => c.Name)]);
}
