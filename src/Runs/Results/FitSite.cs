namespace Gossip.Experiments.Running;

/// <summary>A site, process or node that took part in a fit.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Rows">Its training rows.</param>
/// <param name="SendsTo">The site that gets its sums; null for the first site, which gets the totals.</param>
public sealed record FitSite(string Name, long Rows, string? SendsTo);
