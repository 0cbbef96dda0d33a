namespace Gossip.Experiments.Running;

/// <summary>How people speak of one kind of run.</summary>
/// <param name="Clock">What its time is called.</param>
/// <param name="Measured">What it is followed by: the title of a column.</param>
/// <param name="Events">What its speed counts.</param>
/// <param name="Node">Who takes part.</param>
public sealed record RunWords(string Clock, string Measured, string Events, string Node);
