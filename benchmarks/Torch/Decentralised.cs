using Gossip.Core;
using Gossip.Experiments;
using Gossip.Nodes.Engines.Events;
using Gossip.Objectives;
using Gossip.Runs.Families.Graphs;

namespace Gossip.Benchmarks.Torch;

/// <summary>A²CiD² beside AD-PSGD at equal communications: one exchange of every node for each of its gradients.</summary>
internal static class Decentralised
{
    private const int Train = 6000, Test = 2000, Time = 200, Every = 20;
    private static readonly double[] Rates = [0.02, 0.05, 0.1];

    public static void Print(string graph, string pictures)
    {
        string data = FashionMnist.Cut(Train, Test);
        Console.WriteLine($"\n{graph}: cnn, {Train} images, Dirichlet 1, batches of 32, total rate n/2, time {Time}; of all nodes' models on {Test} test images");
        Console.WriteLine("\n| Method | step | exchanges | consensus distance | accuracy of the mean | mean of the nodes' | worst node's |");
        Console.WriteLine("|---|---|---|---|---|---|---|");
        List<(string, double[])> curves = [];
        foreach (double rate in Rates)
        {
            foreach ((string label, string name) in new[] { ("AD-PSGD", "ad-psgd"), ("A²CiD²", "a2cid2") })
            {
                GossipSetup setup = GossipSetup.Of(Experiment.Parse(FormattableString.Invariant($$"""
                    purpose: paper
                    problem: { loss: torch, model: cnn, data: train-images-idx3-ubyte, test: t10k-images-idx3-ubyte, scale: 255, batch: 32, split: { kind: dirichlet, alpha: 1 } }
                    graph: {{graph}}
                    edge-rates: { kind: uniform, total: {{int.Parse(graph.Split(':')[1], null) / 2}} }
                    method: { name: {{name}}, step-size: {{rate}} }
                    stop: { time: {{Time}} }
                    """), Path.Combine(data, "fashion.yaml")));
                using IRuntime run = setup.Runtime();
                List<double> consensus = [];
                for (int time = Every; time <= Time; time += Every)
                {
                    run.Advance(time);
                    consensus.Add(Spread(run, setup.Problem.Dimension).Distance);
                }
                double[] mean = Spread(run, setup.Problem.Dimension).Mean;
                IClassifier test = (IClassifier)setup.Problem.Test!;
                double[] nodes = [.. Enumerable.Range(0, setup.Problem.Nodes).Select(i =>
                {
                    double[] x = new double[Padding.Of(setup.Problem.Dimension)];
                    run.State.Estimate(i, x);
                    return test.Accuracy(x);
                })];
                Console.WriteLine($"| {label} | {rate} | {run.Exchanges} | {consensus.TakeLast(5).Average():G3} | {test.Accuracy(mean):P1} | {nodes.Average():P1} | {nodes.Min():P1} |");
                curves.Add(($"{label}, {rate}", [.. consensus]));
                run.State.Dispose();
            }
        }
        Picture.Write(Path.Combine(pictures, $"consensus-{graph.Replace(':', '-')}.svg"), $"{graph}: consensus distance", "time, in expected gradients per node",
            [.. Enumerable.Range(1, Time / Every).Select(k => (double)k * Every)], curves);
    }

    private static (double Distance, double[] Mean) Spread(IRuntime run, int d)
    {
        double[] mean = new double[Padding.Of(d)], x = new double[mean.Length];
        double sum = 0;
        for (int i = 0; i < run.State.Nodes; i++)
        {
            run.State.Estimate(i, x);
            for (int k = 0; k < d; k++) mean[k] += x[k] / run.State.Nodes;
        }
        for (int i = 0; i < run.State.Nodes; i++)
        {
            run.State.Estimate(i, x);
            for (int k = 0; k < d; k++) sum += (x[k] - mean[k]) * (x[k] - mean[k]) / run.State.Nodes;
        }
        return (sum, mean);
    }
}
