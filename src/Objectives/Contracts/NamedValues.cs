namespace Gossip.Objectives;

/// <summary>An array of a module that training leaves as it is, such as the running means of a normalisation.</summary>
/// <param name="Array">Its name and shape.</param>
/// <param name="Values">Its numbers, row-major.</param>
public sealed record NamedValues(NamedArray Array, double[] Values);
