using System.Globalization;

namespace Gossip.Cluster.Tests;

public sealed class A_late_joiner : IDisposable
{
    /// <summary>The first two nodes learn x = 1 in 30 gradients. Later gradients are 0, as at the end of a schedule, and so are all of the third.</summary>
    private const string Model = """
        import numpy as np, gossip
        class Model:
            def __init__(self, node): self.node = node
            def start(self): return np.zeros(4)
            def measure(self, x): return ((x - 1) ** 2).mean()
            def gradient(self, x, draw):
                if draw % 20 == 0: print("draw", draw, "at", x[0])
                return (x - 1) * (draw < 30 and self.node < 2)
        gossip.serve(Model)
        """;

    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullTheory]
    [InlineData("ad-psgd")]
    [LongData("a2cid2")]
    public void Takes_the_model_of_a_neighbour_and_gives_nothing(string method)
    {
        _lab.Write("model.py", Model);
        _lab.Write(
            "late.yaml",
            $$"""
            problem: { loss: process, command: [{{Python.With("numpy")}}, model.py] }
            graph: complete:3
            method: { name: {{method}}, step-size: 0.5 }
            edge-rates: { local-steps: 2 }
            cluster: { min-time-scale: 0.02 }
            """
        );
        string port = $"{Ports.Reserve()}";
        Running first = _lab.Start("node", "late.yaml", "--nodes", "0-1", "--port", port);
        Seen(first, 0, 60).ShouldBe(1, 1e-3);

        Running late = _lab.Start("node", "late.yaml", "--nodes", "2", "--seeds", $"127.0.0.1:{port}");

        // Had its start counted, all would be at 2/3.
        Seen(late, 2, 60).ShouldBe(1, 1e-3);
    }

    private static double Seen(Running process, int node, int draw) =>
        double.Parse(process.Tells($"node {node}: draw {draw} at").Split(' ')[^1], CultureInfo.InvariantCulture);
}
