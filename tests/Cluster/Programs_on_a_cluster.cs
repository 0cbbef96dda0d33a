namespace Gossip.Cluster.Tests;

/// <summary>Objectives that a Python program serves to every process. Node 2 is far from the others, whose optimum without it is at 0.</summary>
public sealed class Programs_on_a_cluster : IDisposable
{
    private const string Hashing = "os.system('head -c 40000000 /dev/zero | md5sum >/dev/null')";

    private readonly Lab _lab = new();

    public Programs_on_a_cluster()
    {
        _lab.Write("model.py", """
            import os, sys, numpy as np, gossip
            class Quadratic:
                mu = l = 1
                def __init__(self, node):
                    self.node, self.centre = node, 100.0 if node == 2 else 0.0
                def start(self):
                    return np.ones(3)
                def gradient(self, x, draw):
                    if self.node == 2 and draw == 5 and len(sys.argv) > 1:
                        print("out of memory")
                        os._exit(9)
                    return x - self.centre
                def measure(self, x):
                    return ((x - self.centre) ** 2).sum() / 2 + os.path.exists("hold")
            gossip.serve(Quadratic)
            """);
        _lab.Write("served.yaml", $"problem: {{ loss: process, command: [{Python.With("numpy")}, model.py, fragile] }}\ngraph: complete:4\nstop: {{ loss: 0.001, time: 100000 }}\ncluster: {{ min-time-scale: 0.02 }}");
    }

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public void End_their_own_node_when_they_die()
    {
        // This file keeps the loss above its goal, so that the run cannot end while p2 is still leaving.
        _lab.Write("hold", "");
        Running run = _lab.Start("cluster", "served.yaml", "--processes", "4", "--out", "out");
        run.Tells("^p2: process [0-9]+ ended with code 1; its node 2 is lost$");
        File.Delete(_lab["hold"]);
        run.Code().ShouldBe(1, run.Said);
        run.Tells("^p2: node 2: out of memory$");
        run.Tells("^p2: error: node 2, draw 5: .*python3 model.py fragile ended with code 9; it last said: out of memory$");
        run.Prints("reached loss .* at time .*without node 2");
    }

    /// <summary>With one processor, two copies are in a gradient at the same time only if the program has got a spare one.</summary>
    [FullTheory]
    [InlineData("time.sleep(0.1)", 2)]
    [LongData(Hashing, 1)]
    public void Get_a_second_copy_for_each_processor_if_they_wait_and_no_child_computes(string work, int copies)
    {
        _lab.Write("model.py", $"""
            import os, time, numpy as np, gossip
            class Remote:
                mu = l = 1
                def __init__(self, node): pass
                def start(self): return np.ones(3)
                def measure(self, x): return x @ x / 2
                def gradient(self, x, draw):
                    with open("calls", "a", buffering=1) as calls:
                        calls.write("(")
                        calls.flush()
                        {work}
                        calls.write(")")
                    return x
            gossip.serve(Remote)
            """);
        string[] command = ["node", "served.yaml", "--nodes", "0-3", "--out", "out", "--set", "stop={ time: 12 }"];

        Running run = _lab.Start(new Dictionary<string, string> { ["DOTNET_PROCESSOR_COUNT"] = "1" }, command);

        run.Code().ShouldBe(0, run.Said);
        int open = 0;
        File.ReadAllText(_lab["calls"]).Max(mark => open += mark == '(' ? 1 : -1).ShouldBe(copies);
    }

    [LongFact]
    public void Give_the_bits_of_one_thread_in_virtual_time()
    {
        string[] changes = ["--set", $"problem.command=[{Python.With("numpy")}, model.py]", "--set", "stop={ time: 50 }"];
        _lab.Start(["run", "served.yaml", "--out", "one", .. changes]).Code().ShouldBe(0);
        _lab.Start(["cluster", "served.yaml", "--time", "virtual", "--processes", "2", "--out", "two", .. changes]).Code().ShouldBe(0);
        _lab.Summary("two")["digest"]!.GetValue<string>().ShouldBe(_lab.Summary("one")["digest"]!.GetValue<string>());
    }
}
