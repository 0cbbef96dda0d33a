using Gossip.Data.Tables;

namespace Gossip.Objectives.Problems;

/// <summary>The loss of the rows that no node learns from, also without those that were held out at some nodes.</summary>
internal sealed class TestSet
{
    /// <summary>The nodes at which rows were held out; empty where the rows belong to no node.</summary>
    private readonly int[] _nodes = [];

    /// <summary>The rows, and what makes a loss of them. They take memory, so they are kept only if they are of several nodes.</summary>
    private readonly (Table Rows, Func<Table, IObjective> LossOf)? _source;
    private readonly IObjective _all;
    private (int[] Excluded, IObjective Loss)? _part;

    public TestSet(IObjective all) => _all = all;

    public TestSet(Table rows, Func<Table, IObjective> lossOf)
    {
        _nodes = [.. rows.Keys.Nodes?.Distinct() ?? []];
        _source = _nodes.Length > 1 ? (rows, lossOf) : null;
        _all = lossOf(rows);
    }

    /// <summary>The copies of its rows on a device, or from a file.</summary>
    public IEnumerable<IFreesRows> Copies => new[] { _all, _part?.Loss }.OfType<IObjective>().SelectMany(Losses.DeviceObjective.CopiesOf);

    /// <summary>The loss without the rows of some nodes; null if no row is left.</summary>
    public IObjective? Without(IEnumerable<int> nodes)
    {
        int[] excluded = [.. _nodes.Intersect(nodes)];
        if (excluded.Length == 0)
            return _all;
        if (excluded.Length == _nodes.Length)
            return null;
        if (_part is not { } known || !known.Excluded.SequenceEqual(excluded))
        {
            (Table table, Func<Table, IObjective> lossOf) = _source!.Value;
            int[] rows = [.. Enumerable.Range(0, table.Rows).Where(row => !excluded.Contains(table.Keys.Nodes![row]))];
            _part = (excluded, lossOf(table.Take(rows)));
        }
        return _part.Value.Loss;
    }
}
