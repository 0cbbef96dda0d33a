using System.Diagnostics;
using Gossip.Core;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Objectives;
using Gossip.Torch;
using TorchSharp;
using Padding = Gossip.Core.Padding;

namespace Gossip.Benchmarks.Torch;

/// <summary>A step of SGD through the objective and the managed optimizer, beside the same step written directly in TorchSharp; in turns, one thread.</summary>
internal static class Step
{
    private const int Batch = 64, Features = 784, Classes = 10, Rows = 2000;

    public static void Print(int rounds)
    {
        Console.WriteLine($"One SGD step of {Batch} rows of 28 x 28, float32, one thread: microseconds, medians of {rounds} turns");
        Console.WriteLine($"{"model",-10}{"parameters",12}{"direct",12}{"here",12}{"ratio",8}");
        foreach ((string model, int steps) in new[] { ("softmax", 2000), ("mlp", 1000), ("cnn", 100) })
        {
            Table data = Made();
            Network network = new(new() { Model = model }, Features, Classes);
            List<double> direct = [], here = [];
            for (int turn = 0; turn < rounds; turn++)
            {
                direct.Add(Direct(model, data, steps));
                here.Add(Here(network, data, steps));
            }
            double a = Median(direct), b = Median(here);
            Console.WriteLine($"{model,-10}{network.Dimension,12}{a,12:F1}{b,12:F1}{b / a,8:F2}");
        }
    }

    private static double Here(Network network, Table data, int steps)
    {
        Minibatch f = new(network.Objective(data, 0, 0), Batch, new CounterStream(1, RandomStreamId.Minibatch));
        using AlignedBuffer memory = new(2L * Padding.Of(f.Dimension));
        Span<double> x = memory.Slice(0, Padding.Of(f.Dimension)), g = memory.Slice(Padding.Of(f.Dimension), Padding.Of(f.Dimension));
        network.Start.CopyTo(x);
        Sgd sgd = new();
        f.Gradient(x, 0, g);
        long began = Stopwatch.GetTimestamp();
        for (int k = 0; k < steps; k++)
        {
            f.Gradient(x, k, g);
            sgd.Step(0.01, k + 1, x, g, []);
        }
        return Stopwatch.GetElapsedTime(began).TotalMicroseconds / steps;
    }

    /// <summary>The loop of TorchSharp's own examples, with the same layers.</summary>
    private static double Direct(string model, Table data, int steps)
    {
        using torch.nn.Module<torch.Tensor, torch.Tensor> module = model switch
        {
            "softmax" => torch.nn.Linear(Features, Classes),
            "mlp" => torch.nn.Sequential(torch.nn.Linear(Features, 128), torch.nn.ReLU(), torch.nn.Linear(128, Classes)),
            _ => torch.nn.Sequential(
                torch.nn.Conv2d(1, 16, 3, padding: 1), torch.nn.ReLU(), torch.nn.MaxPool2d(2),
                torch.nn.Conv2d(16, 32, 3, padding: 1), torch.nn.ReLU(), torch.nn.MaxPool2d(2),
                torch.nn.Flatten(), torch.nn.Linear(32 * 49, 64), torch.nn.ReLU(), torch.nn.Linear(64, Classes)),
        };
        float[] features = [.. data.Features.Select(v => (float)v)];
        using torch.Tensor rows = torch.tensor(features, model == "cnn" ? [Rows, 1, 28, 28] : [Rows, Features]);
        using torch.Tensor labels = torch.tensor(data.Targets.Select(y => (long)y).ToArray());
        using torch.optim.Optimizer sgd = torch.optim.SGD(module.parameters(), 0.01);
        CounterStream stream = new(1, RandomStreamId.Minibatch);
        long began = 0;
        for (int k = -1; k < steps; k++)
        {
            if (k == 0) began = Stopwatch.GetTimestamp();
            using DisposeScope scope = torch.NewDisposeScope();
            long[] some = new long[Batch];
            for (int r = 0; r < Batch; r++) some[r] = (long)Math.BigMul(stream.Bits((long)(k + 1) * Batch + r), Rows, out ulong _);
            torch.Tensor index = torch.tensor(some);
            sgd.zero_grad();
            torch.Tensor loss = torch.nn.functional.cross_entropy(module.call(rows.index_select(0, index)), labels.index_select(0, index));
            loss.backward();
            sgd.step();
        }
        return Stopwatch.GetElapsedTime(began).TotalMicroseconds / steps;
    }

    private static Table Made()
    {
        Draws draws = new CounterStream(1, RandomStreamId.Solver).From();
        double[] x = new double[Rows * Features], y = new double[Rows];
        for (int k = 0; k < x.Length; k++) x[k] = draws.Uniform();
        for (int r = 0; r < Rows; r++) y[r] = draws.Below(Classes);
        return new("made", [.. Enumerable.Range(1, Features).Select(c => $"x{c}")], x, y);
    }

    internal static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);
}
