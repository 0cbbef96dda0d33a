namespace Gossip.Cluster.Tests;

/// <summary>Processes that differ in their number alone, as a StatefulSet's pods: what they say about their number and their checkpoints.</summary>
public sealed class Shares_that_follow_the_number_of_processes : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public void A_number_that_does_not_fit_is_told_in_one_line()
    {
        (string Line, Finished Process)[] mistakes =
        [
            ("--replicas: found 9 processes, expected at most 8, one node for each: the graph has 8 nodes", Node([], "--replica", "set-0", "--replicas", "9")),
            ("--replica: found 'set', expected a process's number, or a name that ends in one", Node([], "--replica", "set", "--replicas", "2")),
            ("--nodes: found '0-3' with GOSSIP_REPLICAS, expected one of the two", Node(new() { ["GOSSIP_REPLICAS"] = "2" }, "--nodes", "0-3")),
        ];
        foreach ((string line, Finished process) in mistakes)
        {
            process.Code.ShouldBe(2, process.Error);
            process.Error.Split('\n').Single(l => l.StartsWith("error: ", StringComparison.Ordinal)).ShouldContain(line);
        }
        // a pod too many waits for its end, so that nothing starts it again and again
        Running surplus = _lab.Start("node", "lab.yaml", "--replica", "2", "--replicas", "2", "--http", "127.0.0.1:0");
        surplus.Tells("^process 2 of 2 has no nodes; standing by$");
        surplus.Signal(Running.Terminate);
        surplus.Code(20).ShouldBe(0, surplus.Said);
    }

    [LongFact]
    public void A_checkpoint_of_another_experiment_or_that_cannot_be_written_is_told_in_one_line()
    {
        DirectoryInfo inTheWay = Directory.CreateDirectory(_lab["kept/node-3.checkpoint.tmp"]);
        Running first = _lab.Start("node", "lab.yaml", "--nodes", "0-7", "--checkpoint", "kept");
        first.Tells(@"^checkpoints cannot be written to \S+kept \(.+\); the run continues and retries$");
        inTheWay.Delete();
        first.Tells("^checkpoints are written again$");
        first.Signal(Running.Terminate);
        first.Code(30).ShouldBe(0, first.Said);
        Running changed = _lab.Start("node", "lab.yaml", "--nodes", "0-7", "--checkpoint", "kept", "--set", "problem.l2=5");
        changed.Code(60).ShouldBe(2, changed.Said);
        changed.Error.Single(l => l.StartsWith("error: ", StringComparison.Ordinal)).ShouldContain("kept: problem.l2: found '5', expected '4', as in the interrupted run");
        Running same = _lab.Start("node", "lab.yaml", "--nodes", "0-7", "--checkpoint", "kept", "--set", "stop.error=1e-3");
        same.Tells("^node 7 resumes from its checkpoint");
    }

    private Finished Node(Dictionary<string, string> environment, params string[] arguments) => InProcess.Gossip(_lab.Folder, environment, ["node", "lab.yaml", .. arguments]);
}
