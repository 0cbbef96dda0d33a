namespace Gossip.Objectives.Models;

/// <summary>A hidden unit of a model with gates, in the units of the file.</summary>
/// <param name="Gate">The unit counts for rows where this is 0 or more.</param>
/// <param name="Terms">What it adds to each output there.</param>
public sealed record GatedUnit(LinearOutput Gate, IReadOnlyList<LinearOutput> Terms);
