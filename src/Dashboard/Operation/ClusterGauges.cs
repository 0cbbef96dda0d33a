using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Dashboard.Operation;

/// <summary>What is measured of a whole cluster as metrics: a gauge for each column, whichever there are.</summary>
internal sealed class ClusterGauges : IDisposable
{
    private readonly Meter _meter = new(Instruments.Name);
    private readonly ConcurrentDictionary<string, double> _values = new(StringComparer.Ordinal);

    /// <summary>Takes the newest numbers by the names of their columns; where one is NaN there is no metric.</summary>
    public void Show(IEnumerable<(string Column, double Value)> measured)
    {
        foreach ((string column, double value) in measured)
        {
            if (_values.TryAdd(column, value)) _meter.CreateObservableGauge($"gossip.{column}", () => Known(column), null, $"{Column.Of(column).Heading} of the cluster");
            _values[column] = value;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _meter.Dispose();

    private IEnumerable<Measurement<double>> Known(string column) => _values[column] is var value && double.IsNaN(value) ? [] : [new(value)];
}
