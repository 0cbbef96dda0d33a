namespace Gossip.Experiments.Worth;

/// <summary>What one row does for the model.</summary>
/// <param name="File">The name of its file.</param>
/// <param name="Line">Its line there, from 1; in a file without lines, its number among the records.</param>
/// <param name="Label">Its class or its targets.</param>
/// <param name="Worth">By how much the validation loss rises without it, to first order.</param>
internal sealed record RowWorth(string File, int Line, string Label, double Worth);
