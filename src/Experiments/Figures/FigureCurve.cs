using Gossip.Experiments.Sweeps;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Experiments.Figures;

/// <summary>A curve of a figure.</summary>
/// <param name="Name">Its name in the legend.</param>
/// <param name="Panel">The value of the key whose values have panels; empty for one panel.</param>
/// <param name="Y">What it shows.</param>
/// <param name="X">Along the x-axis, ascending.</param>
/// <param name="Values">The measurements there, with a band if they are of several seeds.</param>
/// <param name="IsReached">Whether the run reached its target.</param>
internal sealed record FigureCurve(string Name, string Panel, Column Y, IReadOnlyList<double> X, IReadOnlyList<Estimate> Values, bool IsReached)
{
    /// <summary>What it has in common with the same measure on held-out rows: both are in one panel.</summary>
    public Column Axis => Y.Name.StartsWith("test_", StringComparison.Ordinal) ? Column.Of(Y.Name[5..]) : Y;
}
