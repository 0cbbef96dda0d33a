using Gossip.Core;
using Gossip.Core.Choices;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Experiments.Measures;

/// <summary>How good measures are to be, by the names of their columns: a run may end with any of them.</summary>
public sealed class Goals : Dictionary<string, double>, IKeyed
{
    IReadOnlyList<Key> IKeyed.Keys => Catalogue.Derive<Key[]>(static () => [.. Column.All.Where(column => column.IsGoal).Select(column => new Key(column.Key, typeof(double), column.Goal, null, false))]);

    /// <inheritdoc/>
    public void Set(Key key, object value) => this[Column.All.First(column => column.IsGoal && column.Key == key.Name).Name] = (double)value;
}
