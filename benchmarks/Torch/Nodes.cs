using System.Diagnostics;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Nodes.Engines.Events;
using Gossip.Runs.Families.Graphs;

namespace Gossip.Benchmarks.Torch;

/// <summary>
/// Eight nodes that train a small convolutional network with A²CiD², as a program of PyTorch and as a built-in model, beside a plain PyTorch loop
/// with as many steps: they take turns, each on one thread.
/// </summary>
internal static class Nodes
{
    private const int Rows = 2000;

    public static void Print(int rounds)
    {
        rounds *= 5; // many short turns: the speed of a shared machine changes within seconds
        Console.WriteLine($"Steps per second of eight nodes with A²CiD², beside a plain PyTorch loop; medians of {rounds} turns, one thread");
        Console.WriteLine($"{"images",10}{"batch",7}{"PyTorch",12}{"served",12}{"ratio",8}{"built-in",12}{"ratio",8}");
        foreach ((int side, int batch, int time) in new[] { (8, 16, 10), (28, 64, 2) })
        {
            string folder = Directory.CreateTempSubdirectory("gossip-nodes").FullName;
            Write(Path.Combine(folder, "images.csv"), side * side);
            string python = File.Exists("/usr/bin/python3") ? "/usr/bin/python3" : "python3";
            using GossipSetup served = Setup(folder, $"{{ loss: process, command: [{python}, {Path.GetFullPath("benchmarks/Torch/network.py")}, '{side}', '{batch}', '{8 * time}'] }}");
            using GossipSetup builtIn = Setup(folder, $"{{ loss: torch, model: cnn, data: images.csv, batch: {batch} }}");
            using IRuntime one = served.Runtime(), other = builtIn.Runtime();
            double[] x = new double[Padding.Of(served.Problem.Dimension)];
            List<double> plain = [], first = [], second = [];
            for (int turn = 0; turn < rounds; turn++)
            {
                plain.Add(1 / served.Problem.Objectives[0].Value(x));
                first.Add(Rate(one, time));
                second.Add(Rate(other, time));
            }
            (double a, double b, double c) = (Step.Median(plain), Step.Median(first), Step.Median(second));
            Console.WriteLine($"{$"{side}x{side}",10}{batch,7}{a,12:F0}{b,12:F0}{b / a,8:F2}{c,12:F0}{c / a,8:F2}");
            Directory.Delete(folder, recursive: true);
        }
    }

    private static GossipSetup Setup(string folder, string problem) => GossipSetup.Of(Experiment.Parse(
        $"purpose: paper\nproblem: {problem}\ngraph: ring:8\nmethod: {{ name: a2cid2, step-size: 0.01 }}\nstop: {{ time: 1 }}",
        Path.Combine(folder, "nodes.yaml")));

    private static double Rate(IRuntime run, double time)
    {
        (long before, long began) = (run.Gradients, Stopwatch.GetTimestamp());
        run.Advance(run.Time + time);
        return (run.Gradients - before) / Stopwatch.GetElapsedTime(began).TotalSeconds;
    }

    private static void Write(string path, int width)
    {
        Draws draws = new CounterStream(1, RandomStreamId.Solver).From();
        File.WriteAllLines(path, Enumerable.Range(0, Rows).Select(row => string.Join(',', Enumerable.Range(0, width).Select(_ => $"{draws.Uniform():F3}").Append($"{row % 10}"))));
    }
}
