using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Linear;
using Gossip.Objectives;
using Gossip.Peers;
using Gossip.Torch;
using Gossip.Torch.Tests;
using TorchSharp;

namespace Gossip.Benchmarks.Torch;

/// <summary>
/// The CPU time that a step on a device costs the host outside forward and backward, beside a plain TorchSharp loop.
/// It needs the stand-in for CUDA, which tells how much of the process's time a GPU would have taken over.
/// </summary>
internal static unsafe class HostCost
{
    private const int Features = 784;
    private const int Classes = 10;
    private const int Rows = 16;
    private const int Steps = 20;
    private const double Rate = 1e-5;

    /// <summary>The usual steps of a network between two exchanges.</summary>
    private const int Usual = 5;

    /// <summary>The hidden layers of networks with 1 and 11 million parameters.</summary>
    private static readonly int[] s_small = [1024, 256];
    private static readonly int[] s_large = [4096, 1920];

    private static Counters* s_counters;

    /// <summary>Milliseconds of the process so far, without the device's kernels and copies.</summary>
    private static double Host => Environment.CpuUsage.TotalTime.TotalMilliseconds - Kernels;

    private static double Kernels => s_counters->KernelNanoseconds / 1e6;

    public static void Print(int turns)
    {
        Libtorch.Require("host");
        if (
            !NativeLibrary.TryLoad("libtorch_cuda.so", out nint library)
            || !NativeLibrary.TryGetExport(library, "standin_counters", out nint counters)
        )
            throw new InputException("host: no stand-in for CUDA; run benchmarks/host-cost.sh");
        s_counters = ((delegate* unmanaged<Counters*>)counters)();

        Console.WriteLine($"CPU milliseconds outside forward and backward, medians of {turns} turns");
        Console.WriteLine(
            $"steps     parameters  plain with kernels  plain  here  exchange  here/plain  (here + exchange/{Usual})/plain with kernels"
        );
        foreach (int[] hidden in (int[][])[s_small, s_large])
        {
            Network network = new(
                new()
                {
                    Model = "mlp",
                    Hidden = hidden,
                    Device = "cuda:0",
                },
                Features,
                Classes
            );
            Table table = new(
                "ones",
                [.. Enumerable.Repeat("x", Features)],
                [.. Enumerable.Repeat(1.0, Rows * Features)],
                new double[Rows]
            );
            IFiniteSum rows = network.Objective(table, 0, 0);

            DeviceSteps steps = DeviceSteps.Of(new Minibatch(rows, 1, new(1, RandomStreamId.Minibatch)), new Sgd())!;
            DeviceSteps copies = DeviceSteps.Of(rows, new Sgd())!;
            double[] x = Core.Padding.Copy(network.Start);
            Compare(
                "sgd",
                network.Dimension,
                turns,
                () => Plain(hidden, false),
                count => (count == 0 ? copies : steps).Take(new(new Sgd(), 0, [.. Enumerable.Repeat(Rate, count)]), x)
            );

            using TrainingModule peer = new(network, new(DeviceType.CUDA, 0), [.. network.Start.Select(number => (float)number)], null);
            Compare(
                "peers",
                network.Dimension,
                turns,
                () => Plain(hidden, true),
                count => Repeat(count, () => peer.Step((TorchRows)rows, [0], Rate, 0.01, null))
            );
        }
    }

    private static void Repeat(int count, Action step)
    {
        for (int k = 0; k < count; k++)
            step();
    }

    /// <summary>Taking no steps costs the copies of an exchange alone. Peers have none around their steps.</summary>
    private static void Compare(string name, int dimension, int turns, Func<(double, double, double)> plain, Action<int> take)
    {
        List<double[]> measured = [];
        for (int turn = 0; turn <= turns; turn++)
        {
            (double passes, double update, double withKernels) = plain();
            (double copies, double all) = (Cost(0), Cost(Steps));
            measured.Add([withKernels, update, (all - copies) / Steps - passes, copies]);
        }
        // The first turn compiles the code and uploads the rows.
        double[] m = [.. Enumerable.Range(0, 4).Select(column => Step.Median([.. measured.Skip(1).Select(each => each[column])]))];
        Console.WriteLine(
            $"{name, -10}{dimension, 10}{m[0], 20:F2}{m[1], 7:F2}{m[2], 6:F2}{m[3], 10:F2}{m[2] / m[1], 12:F2}{(m[2] + m[3] / Usual) / m[0], 12:F2}"
        );

        double Cost(int count)
        {
            double before = Host;
            take(count);
            return Host - before;
        }
    }

    /// <summary>The host's time in forward and backward, its time for all else, and the same with the kernels of all else.</summary>
    private static (double Passes, double Others, double WithKernels) Plain(int[] hidden, bool isAdam)
    {
        using DisposeScope all = torch.NewDisposeScope();
        torch.Device device = new(DeviceType.CUDA, 0);
        using torch.nn.Module<torch.Tensor, torch.Tensor> module = torch
            .nn.Sequential(
                torch.nn.Flatten(),
                torch.nn.Linear(Features, hidden[0]),
                torch.nn.ReLU(),
                torch.nn.Linear(hidden[0], hidden[1]),
                torch.nn.ReLU(),
                torch.nn.Linear(hidden[1], Classes)
            )
            .to(device);
        torch.Tensor rows = torch.ones([Rows, Features], device: device);
        torch.Tensor labels = torch.zeros([Rows], torch.ScalarType.Int64, device);
        using torch.optim.Optimizer optimizer = isAdam
            ? torch.optim.AdamW(module.parameters(), Rate)
            : torch.optim.SGD(module.parameters(), Rate);
        (double passes, double kernels, double began) = (0, 0, Host);
        for (long k = 0; k < Steps; k++)
        {
            using DisposeScope scope = torch.NewDisposeScope();
            double kernelsBefore = Kernels;
            torch.Tensor index = torch.tensor(new[] { k % Rows }).to(device);
            (torch.Tensor batch, torch.Tensor targets) = (rows.index_select(0, index), labels.index_select(0, index));
            optimizer.zero_grad();
            (double host, double inPass) = (Host, Kernels);
            torch.nn.functional.cross_entropy(module.call(batch), targets).backward();
            (passes, inPass) = (passes + Host - host, Kernels - inPass);
            optimizer.step();
            kernels += Kernels - kernelsBefore - inPass;
        }
        double rest = Host - began - passes;
        return (passes / Steps, rest / Steps, (rest + kernels) / Steps);
    }
}
