namespace Gossip.Experiments.Studies;

/// <summary>The common model at one moment, the same at all members.</summary>
/// <param name="Model">Its d numbers.</param>
/// <param name="Measures">What was measured of it, by the names of columns.</param>
/// <param name="Confusion">Its confusion matrix; null where none was asked for, or it has no classes.</param>
internal sealed record SiteMeasurement(double[] Model, IReadOnlyList<(string Column, double Value)> Measures, long[][]? Confusion);
