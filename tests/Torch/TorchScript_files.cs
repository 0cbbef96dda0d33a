using System.IO.Compression;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Objectives.Losses;

namespace Gossip.Torch.Tests;

/// <summary>Files that PyTorch's torch.jit.save wrote (data/make_modules.py).</summary>
public sealed class TorchScript_files : NeedsLibtorch, IDisposable
{
    private static readonly string Mlp = Repository.PathOf("tests/Torch/data/mlp.pt"), Robust = Repository.PathOf("tests/Torch/data/huber.pt");
    private static readonly double[] s_effects = [0.06841319, -0.28543222, 0.40047147, 0.01341247, -0.14855492, -0.15007661];
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public void Compute_what_their_layers_say()
    {
        Table data = Made.Table(25, 64, 3);
        Network network = new(new() { Script = Mlp, IsSingle = false }, 64, 3);
        network.Parameters.Select(p => $"{p.Name}[{string.Join(',', p.Shape)}]").ShouldBe(["first.weight[6,64]", "first.bias[6]", "second.weight[3,6]", "second.bias[3]"]);
        network.Notes.Single().ShouldStartWith("mlp.pt is a program that runs with your permissions");
        double[] x = network.Start;
        // tanh between two linear layers, and the mean of −log softmax, written out
        double expected = 0;
        for (int r = 0; r < data.Rows; r++)
        {
            double[] a = data[r].ToArray();
            double[] hidden = [.. Enumerable.Range(0, 6).Select(i => Math.Tanh(x[384 + i] + Enumerable.Range(0, 64).Sum(k => x[64 * i + k] * a[k])))];
            double[] scores = [.. Enumerable.Range(0, 3).Select(c => x[408 + c] + Enumerable.Range(0, 6).Sum(i => x[390 + 6 * c + i] * hidden[i]))];
            expected += Math.Log(scores.Sum(Math.Exp)) - scores[(int)data.Targets[r]];
        }
        network.Objective(data, 0, 0).Value(Made.Padded(x)).ShouldBe(expected / data.Rows, 1e-12);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Keep_their_integer_buffers(bool isSingle)
    {
        Network network = new(new() { Script = Repository.PathOf("tests/Torch/data/positions.pt"), IsSingle = isSingle }, 64, 3);
        network.Parameters.Select(p => p.Name).ShouldBe(["0.table.weight", "1.weight", "1.bias"]);
        // each position is looked up once, so each has a slope
        Made.Gradient(network.Objective(Made.Table(25, 64, 3), 0, 0), Made.Padded(network.Start))[..64].ShouldAllBe(slope => slope != 0);
    }

    /// <summary>Huber's loss by PyTorch, next to the managed one, whose last feature is 1.</summary>
    [Fact]
    public void May_return_the_loss_of_each_row()
    {
        Table data = Made.Table(600, 5, 40);
        IFiniteSum script = new Network(new() { Script = Robust, ReturnsLoss = true, IsSingle = false }, 5, 1).Objective(data, 0.1, 0);
        IFiniteSum managed = new Huber().Of(new(data.Source, [.. data.Columns, "one"], [.. Enumerable.Range(0, data.Rows).SelectMany(r => data[r].ToArray().Append(1))], data.Targets), 0.1, 0);
        double[] x = Made.Point(6, 3);
        script.Value(x).ShouldBe(managed.Value(x), 1e-9);
        Made.Distance(Made.Gradient(script, x), Made.Gradient(managed, x)).ShouldBeLessThan(1e-9);
        CounterStream rows = new(3, RandomStreamId.Minibatch);
        Made.Distance(Made.Gradient(new Minibatch(script, 7, rows), x, 4), Made.Gradient(new Minibatch(managed, 7, rows), x, 4)).ShouldBeLessThan(1e-9);
    }

    /// <summary>Where patients are compared with those of their own hospital alone; the effects are those of R's <c>coxph(… + strata(inst))</c>, in standard deviations.</summary>
    [Fact]
    public void Or_one_for_all_rows_of_a_node()
    {
        Experiment example = Experiment.Read(Repository.PathOf("examples/python/survival.yaml"), ["stop.time=150"]);
        Runner.Run(example, new() { Folder = _lab["out"] }).Summary.Loss!.Value.ShouldBe(311.7073158102978 / 18, 1e-4);
        double[] found = Safetensors.Read(_lab["out/model.safetensors"], [new("effects", [6])]);
        for (int k = 0; k < 6; k++) found[k].ShouldBe(s_effects[k], 0.01);
    }

    [Fact]
    public void Have_the_same_bits_on_both_runtimes()
    {
        string yaml = $$"""
            problem: { loss: torch, module: "{{Mlp}}", data: rows.csv, batch: 8, test: 0.2 }
            graph: ring:4
            method: { name: a2cid2, step-size: 0.1 }
            stop: { time: 40 }
            record: { every: 10 }
            """;
        string digest = _lab.Run(yaml, "one").Digest;
        _lab.Run(yaml, "two", "runtime={kind: actors, threads: 2}", "actors.nodes-per-actor=1").Digest.ShouldBe(digest);
        _lab.Run(yaml, "again").Digest.ShouldBe(digest);
    }

    [Fact]
    public void That_do_not_fit_are_refused_in_one_line()
    {
        Refusal(Mlp, 64, 4).ShouldBe($"{Mlp}: found scores of shape [2, 3] for two samples, expected [2, 4]: one score for each class");
        Refusal(Mlp, 63, 3).ShouldStartWith($"{Mlp}: found a module that rejects samples of shape [63] (");
        byte[] whole = File.ReadAllBytes(Mlp);
        File.WriteAllBytes(_lab["half.pt"], whole[..(whole.Length / 2)]);
        Refusal(_lab["half.pt"], 64, 3).ShouldBe($"{_lab["half.pt"]}: found a file that is not TorchScript, expected a file written by torch.jit.save");
        File.Copy(Mlp, _lab["new.pt"]);
        using (ZipArchive archive = ZipFile.Open(_lab["new.pt"], ZipArchiveMode.Update))
        {
            ZipArchiveEntry code = archive.GetEntry("mlp/code/__torch__.py")!;
            string text;
            using (StreamReader from = new(code.Open())) text = from.ReadToEnd();
            code.Delete();
            using StreamWriter to = new(archive.CreateEntry(code.FullName, CompressionLevel.NoCompression).Open());
            to.Write(text.Replace("torch.tanh", "torch.tanq", StringComparison.Ordinal));
        }
        Refusal(_lab["new.pt"], 64, 3).ShouldStartWith($"{_lab["new.pt"]}: found a program with unknown operators, expected only operators of libtorch 2");
        string frozen = Repository.PathOf("tests/Torch/data/frozen.pt");
        Refusal(frozen, 64, 3).ShouldBe($"{frozen}: found no parameters to train, expected a module with parameters that require a gradient");
        Refusal(Repository.PathOf("tests/Torch/data/pair.pt"), 64, 3).ShouldContain("pair.pt: found a module that ");
        Refusal(Robust, 5, 1).ShouldStartWith($"{Robust}: found a module that rejects samples of shape [5] (");
    }

    private static string Refusal(string path, int features, int classes)
    {
        string message = Should.Throw<InputException>(() => new Network(new() { Script = path }, features, classes)).Message;
        message.ShouldNotContain("\n");
        return message;
    }
}
