using Gossip.Data.Formats;
using Gossip.Objectives;
using Gossip.Runs.Results;

namespace Gossip.Torch.Tests;

public class Parameters : NeedsLibtorch
{
    [Fact]
    public void Have_the_names_and_sizes_of_their_layers()
    {
        new Network(new() { Model = "mlp", Hidden = [5] }, 3, 2).Parameters.Select(p => $"{p.Name}[{string.Join(',', p.Shape)}]")
            .ShouldBe(["fc1.weight[5,3]", "fc1.bias[5]", "fc2.weight[2,5]", "fc2.bias[2]"]);
        // 16·9 + 16 + 32·16·9 + 32 + 64·(32·7·7) + 64 + 10·64 + 10
        new Network(new() { Model = "cnn" }, 784, 10).Dimension.ShouldBe(105_866);
        // the 11,173,962 of ResNet-18 for CIFAR-10: group norms have as many numbers as batch norms learn
        new Network(new() { Model = "resnet18" }, 3 * 32 * 32, 10).Dimension.ShouldBe(11_173_962);
    }

    [Fact]
    public void Go_in_and_out_as_one_vector()
    {
        foreach (bool single in (bool[])[true, false])
        {
            using TorchSharp.Modules.Sequential module = TorchSharp.torch.nn.Sequential(TorchSharp.torch.nn.Linear(3, 2), TorchSharp.torch.nn.Linear(2, 4));
            ThreadModule replica = new(module, TorchSharp.torch.CPU, single);
            double[] x = [.. Enumerable.Range(1, replica.Dimension).Select(k => (double)k)];
            replica.Set(x);
            replica.Get().ShouldBe(x);
            // the second layer's bias is the last of all
            using TorchSharp.torch.Tensor last = module.parameters().Last().to(TorchSharp.torch.ScalarType.Float64);
            last.data<double>().ToArray().ShouldBe(x[^4..]);
        }
    }

    /// <summary>A module of the same kind finds all that it has in the file: PyTorch refuses one that lacks a buffer.</summary>
    [Fact]
    public void Are_saved_with_the_running_statistics_of_their_layers()
    {
        static TorchSharp.Modules.Sequential Module() => TorchSharp.torch.nn.Sequential(TorchSharp.torch.nn.BatchNorm1d(3), TorchSharp.torch.nn.Linear(3, 2));
        Network network = new(new() { Module = Module, IsSingle = false }, 3, 2);
        IObjective rows = network.Objective(Made.Table(6, 3, 2), 0, 0);
        using Lab lab = new(3);
        double[] x = [.. Enumerable.Range(1, network.Dimension).Select(k => (double)k)];
        new RunFolder(lab.Folder).WriteModel(new([rows], 0, 1), x);
        using TorchSharp.Modules.Sequential fresh = Module();
        foreach ((string name, TorchSharp.torch.Tensor value) in fresh.state_dict())
        {
            double[] saved = Safetensors.Read(lab[RunFolder.Parameters], [new(name, value.shape)]);
            if (name == "0.running_var") saved.ShouldBe([1, 1, 1]);
            if (name == "0.running_mean") saved.ShouldBe([0, 0, 0]);
            if (name == "0.weight") saved.ShouldBe([1, 2, 3]);
        }
        fresh.state_dict().Count.ShouldBe(7);
    }

    [Fact]
    public void Start_from_the_seed_and_nothing_else()
    {
        double[] one = First(1), again = First(1), two = First(2);
        again.ShouldBe(one);
        two.ShouldNotBe(one);
        // fc1.weight of 4 × 9 within ±1/3 and of that spread, biases zero
        one[..36].ShouldAllBe(v => Math.Abs(v) < 1.0 / 3);
        one[..36].Max().ShouldBeGreaterThan(0.2);
        one[36..40].ShouldAllBe(v => v == 0);

        static double[] First(ulong seed) => new Network(new() { Model = "mlp", Hidden = [4], Seed = seed }, 9, 2).Start;
    }

    [Fact]
    public void Of_a_module_of_ones_own_start_where_it_has_them()
    {
        List<TorchSharp.Modules.Linear> made = [];
        Network network = new(new()
        {
            Module = () =>
            {
                TorchSharp.Modules.Linear layer = TorchSharp.torch.nn.Linear(2, 3);
                TorchSharp.torch.nn.init.constant_(layer.weight!, 0.5);
                TorchSharp.torch.nn.init.constant_(layer.bias!, -1);
                made.Add(layer);
                return layer;
            },
        }, 2, 3);
        network.Start.ShouldBe([.. Enumerable.Repeat(0.5, 6), .. Enumerable.Repeat(-1.0, 3)]);
        // equal scores for all classes: the loss is ln 3
        network.Objective(Made.Table(9, 2, 3), 0, 0).Value(Made.Padded(network.Start)).ShouldBe(Math.Log(3), 1e-6);
        made.Count.ShouldBe(1);
    }
}
