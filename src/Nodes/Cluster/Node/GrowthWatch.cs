namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// Tells that absences make a run diverge. A node that returns raises the differences w of the exchanges to about those at its loss. So
/// in a run that converges, they never pass by much the largest that the nodes have seen before the first absence.
/// </summary>
internal sealed class GrowthWatch
{
    private const double Factor = 30;

    private bool _isArmed;

    /// <summary>The largest |w| before the first absence.</summary>
    public double Peak { get; private set; }

    public bool HasGrown { get; private set; }

    /// <summary>Rows are kept across an absence. The members have the largest of their peaks in common, unless nobody has had an exchange.</summary>
    public void Arm(double peak) => (_isArmed, Peak) = (peak > 0, peak);

    /// <summary>Takes |w| of an exchange.</summary>
    public void Add(double disagreement)
    {
        if (_isArmed)
            HasGrown |= disagreement > Factor * Peak;
        else
            Peak = Math.Max(Peak, disagreement);
    }
}
