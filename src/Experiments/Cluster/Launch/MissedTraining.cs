namespace Gossip.Experiments.Cluster.Launch;

/// <summary>The time for which a run has trained without each node that it had given up, less the time with that node since.</summary>
internal sealed class MissedTraining
{
    private readonly Dictionary<int, double> _debts = [];
    private double? _time;

    /// <summary>The nodes that have trained for less time since their return than the others did without them.</summary>
    public int[] NotMadeUp => [.. _debts.Where(debt => debt.Value > 0).Select(debt => debt.Key)];

    /// <summary>Counts the run's time since the last call.</summary>
    public void Take(double time, IEnumerable<int> givenUp)
    {
        double passed = Math.Max(0, time - (_time ?? time));
        _time = time;
        HashSet<int> missing = [.. givenUp];
        foreach (int node in missing.Union(_debts.Keys).ToArray())
            _debts[node] = Math.Max(0, _debts.GetValueOrDefault(node) + (missing.Contains(node) ? passed : -passed));
    }
}
