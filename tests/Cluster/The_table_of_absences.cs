using Gossip.Experiments;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Cluster.Tests;

/// <summary>The manual says who waits for a missing process. Each row of its table stands for some experiments here.</summary>
public sealed class The_table_of_absences
{
    private const string Problem = "problem: { loss: process, command: given, mu: 0.1, l: 1 }\n";
    private const string OnGraph = Problem + "graph: ring:4\n";
    private const string WithServer = Problem + "clients: { count: 4 }\n";
    private const string OnTables = "problem: { loss: logistic, data: tables, l2: 0.1 }\ngraph: ring:4\n";

    private static readonly ClusterKind[] s_columns = [ClusterKind.Endless, ClusterKind.Job, ClusterKind.Launched, ClusterKind.Invited];

    private static readonly Dictionary<string, string[]> s_rows = new()
    {
        ["`dadao`, or `ad-psgd` with `memory`"] = [OnGraph + "method: dadao", OnGraph + "method: { name: ad-psgd, memory: true }"],
        ["`ad-psgd` or `a2cid2`, if `stop` has only `error`"] =
        [
            OnGraph + "method: { name: ad-psgd, step-size: 0.1 }\nstop: { error: 1e-3 }",
            OnGraph + "method: { name: a2cid2, step-size: 0.1 }\nstop: { error: 1e-3 }",
        ],
        ["other runs on a graph, and learners"] =
        [
            OnGraph + "method: { name: ad-psgd, step-size: 0.1 }\nstop: { time: 100 }",
            OnGraph + "method: { name: a2cid2, step-size: 0.1 }\nstop: { error: 1e-3, gradients: 100 }",
            "problem: { stream: { kind: iid } }\ngraph: ring:4\nmethod: { name: sea-omd, schedule: asynchronous }",
        ],
        ["private runs on a graph, and a server at every node"] =
        [
            OnTables + "method: { name: ad-psgd, step-size: 0.1 }\nprivacy: { epsilon: 1, delta: 1e-5, clip: 1 }\nstop: { time: 100 }",
            OnGraph + "method: fedavg",
        ],
        ["methods with one server"] =
        [
            WithServer + "method: fedavg",
            WithServer + "method: async-fedavg",
            WithServer + "method: { name: fedbuff, buffer: 2 }",
            WithServer + "method: { name: fedfix, interval: 1 }",
        ],
        ["`newton` and `lbfgs`"] = [OnTables + "method: newton", OnTables + "method: lbfgs"],
    };

    [Fact]
    public void Has_the_mode_and_the_seconds_of_the_policy_in_each_cell()
    {
        string[][] table =
        [
            .. File.ReadLines(Repository.PathOf("docs/how-to/cluster.md"))
                .SkipWhile(line => !line.StartsWith("| Method | `gossip node` |", StringComparison.Ordinal))
                .TakeWhile(line => line.StartsWith('|'))
                .Skip(2)
                .Select(line => line.Trim('|').Split('|', StringSplitOptions.TrimEntries)),
        ];

        table.Select(row => row[0]).ShouldBe(s_rows.Keys);
        foreach (string[] row in table)
        foreach (string keys in s_rows[row[0]])
            s_columns.Select(kind => CellOf(Read(keys), kind)).ShouldBe(row[1..], keys);
    }

    [Fact]
    public void Is_right_that_the_key_sets_each_wait()
    {
        foreach (string keys in s_rows.Values.SelectMany(all => all))
        foreach (ClusterKind kind in (ClusterKind[])[ClusterKind.Job, ClusterKind.Invited])
        {
            AbsencePolicy policy = AbsenceRules.PolicyOf(Read(keys + "\ncluster: { wait-for-return: 7 }"), kind);
            policy.WaitForReturn.ShouldBe(7);
            policy.LongestBackOff.ShouldBe(0);
        }
    }

    private static Experiment Read(string keys) => Experiment.Parse(Paper.Of(keys + "\nruntime: cluster"), "absences.yaml");

    private static string CellOf(Experiment experiment, ClusterKind kind)
    {
        if (experiment.Profile.EndsByItself && kind == ClusterKind.Endless)
            return "refused";
        AbsencePolicy policy = AbsenceRules.PolicyOf(experiment, kind);
        // Only members that want a result pause a run that a majority could continue.
        bool pauses = kind != ClusterKind.Endless && policy.WaitForReturn > 0;
        return policy.Mode switch
        {
            AbsenceMode.TrainOn => $"train on, {policy.WaitForReturn} s",
            AbsenceMode.Majority when pauses => $"wait {policy.WaitForReturn} s",
            _ => "go on",
        };
    }
}
