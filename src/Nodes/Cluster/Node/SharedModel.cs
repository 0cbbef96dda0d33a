namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// Starts an era of a method without dual rows. Newcomers and nodes that return take the mean of the models that go on. Gossip would
/// otherwise average their old models into the new ones.
/// </summary>
internal sealed class SharedModel : IEraStart
{
    private readonly TreeMean _mean;
    private readonly LiveRows _rows;
    private readonly bool _isCurrent;

    /// <param name="means">The members' means.</param>
    /// <param name="rows">The node's rows.</param>
    /// <param name="isCurrent">Whether the node's own model is among those that go on.</param>
    public SharedModel(EraMeans means, LiveRows rows, bool isCurrent)
    {
        _mean = means[EraMean.Present];
        _rows = rows;
        _isCurrent = isCurrent;
        _mean.Give(isCurrent ? rows.EstimateAt(rows.Time) : []);
    }

    public bool Advance() => _mean.IsKnown;

    public AgreedStart Finish()
    {
        if (!_isCurrent && !_mean.Mean.IsEmpty)
            _rows.Reset(_mean.Mean);
        return AgreedStart.Plain;
    }
}
