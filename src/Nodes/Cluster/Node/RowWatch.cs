namespace Gossip.Nodes.Cluster.Node;

/// <summary>Tells from the lengths of a node's rows alone whether its run has converged to rounding, or has diverged.</summary>
/// <param name="isFloat32">Whether messages are rounded to single precision.</param>
/// <param name="diverged">Told how the rows have diverged.</param>
internal sealed class RowWatch(bool isFloat32, Action<string> diverged)
{
    /// <summary>The gradients between two looks, while the node is not at rest.</summary>
    private const int Every = 16;

    /// <summary>The first gradients of an era show how long rows usually are. They have diverged when they are this many times longer.</summary>
    private const int Learning = 64;
    private const double MostGrowth = 1e8;

    /// <summary>Rows are calm while no length changes by more than this share of its largest value.</summary>
    private readonly double _calm = isFloat32 ? 1e-5 : 1e-10;

    /// <summary>The lengths when the rows last moved, so that a slow drift adds up.</summary>
    private double[] _lengths = [];
    private double[] _largest = [];
    private double _usual;
    private ulong? _era;
    private long _beganAt;
    private long _wokeAt;
    private long _movedAt;
    private long _lookedAt;

    /// <summary>Whether the rows have been calm for half as long as it took them to become so. Only rounding moves them then.</summary>
    public bool IsAtRest => _lookedAt - _movedAt > (_movedAt - _wokeAt) / 2 + 4 * Learning;

    public bool HasDiverged { get; private set; }

    /// <summary>Looks at the rows if that is due. A change of members or of rates ends a rest at once.</summary>
    public void Follow(LiveNode node)
    {
        if (IsAtRest || node.Gradients >= _lookedAt + Every || _era != node.Era)
            Look(node);
    }

    /// <summary>Looks at the rows now.</summary>
    public void Look(LiveNode node)
    {
        double[] lengths = [.. Enumerable.Range(0, node.Epoch.Kernel.Method.Rows.Length).Select(node.Rows.Store.Length)];
        long now = node.Gradients;
        if (_era != node.Era)
            (_era, _beganAt, _wokeAt, _movedAt, _lengths, _largest) = (node.Era, now, now, now, lengths, lengths);
        _largest = [.. _largest.Zip(lengths, Math.Max)];
        if (Enumerable.Range(0, lengths.Length).Any(row => Math.Abs(lengths[row] - _lengths[row]) > _calm * _largest[row]))
            (_wokeAt, _movedAt, _lengths) = (IsAtRest ? now : _wokeAt, now, lengths);
        _lookedAt = now;

        double longest = _largest.Sum();
        if (now <= _beganAt + Learning)
            _usual = Math.Max(1, longest);
        if (HasDiverged || (double.IsFinite(longest) && longest <= MostGrowth * _usual))
            return;
        HasDiverged = true;
        diverged(double.IsFinite(longest) ? $"have grown by a factor of more than {MostGrowth:0e0}" : "are no longer finite");
    }
}
