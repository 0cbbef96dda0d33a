namespace Gossip.Objectives.Measures;

/// <summary>Writes the model of the k-th of some nodes, length d, padding zero.</summary>
public delegate void ModelOf(int k, Span<double> x);
