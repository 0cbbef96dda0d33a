using System.Collections.Immutable;

namespace Gossip.Methods.Linear;

/// <summary>
/// The rows of a method with dual rows that belong to a common point x: rows = s ⊗ x + u ⊗ (∇fᵢ(x) − ∇F(x)), where F is the mean of the fᵢ.
/// The flow and exchanges leave these rows as they are. At the optimum, gradients do too.
/// </summary>
/// <param name="Point">s, one number for each row.</param>
/// <param name="Deviation">u, one number for each row.</param>
internal sealed record RestState(ImmutableArray<double> Point, ImmutableArray<double> Deviation);
