using Gossip.Core;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Runs.Config;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>A result that lacks the rows of nodes which the user has not excluded. Its model is written, but the run has failed.</summary>
/// <param name="Nodes">These nodes.</param>
/// <param name="Names">Their names, or those of their sites.</param>
internal sealed record PartialResult(IReadOnlyList<int> Nodes, IReadOnlyList<string> Names)
{
    /// <summary>Judges a result that members have agreed on; null if it lacks no rows, or only excluded ones.</summary>
    public static PartialResult? Of(Setup setup, byte[] result, DecisionLog log, AbsencePolicy policy)
    {
        IReadOnlyList<string> lacking = setup.LackingIn(result);
        if (lacking.Count == 0)
            return null;
        Quorum roster = new(new(setup.Nodes, NodeCount.GraphOf(setup.Experiment), policy), members: [], log);
        IEnumerable<int> needed = Enumerable.Range(0, setup.Nodes).Except(log.Excluded).Except(policy.Excluded);
        return Of([.. needed.Where(node => lacking.Contains(roster.NameOf(node)))], roster.NameOf);
    }

    /// <summary>The result without some nodes; null for none.</summary>
    public static PartialResult? Of(IReadOnlyList<int> nodes, Func<int, string> nameOf) =>
        nodes.Count == 0 ? null : new(nodes, [.. nodes.Select(nameOf)]);

    /// <summary>The last line of the run, which has both ways to a finished one.</summary>
    /// <param name="wayOn">What gives a model of all rows.</param>
    /// <param name="again">What repeats the command.</param>
    /// <param name="policy">The policy, whose excluded nodes stay so.</param>
    public string Line(string wayOn, string again, AbsencePolicy policy) =>
        $"the model lacks the data of {WordList.Of(Names, 8)}; to go on with all rows, {wayOn}; "
        + $"to exclude these data, {again} with --set cluster.exclude={NodeList.Text(Nodes.Union(policy.Excluded))}";
}
