using Gossip.Core;

namespace Gossip.Torch.Tests;

public sealed class Mistakes_are_one_line : NeedsLibtorch, IDisposable
{
    private const string Rest = "graph: ring:4\nmethod: { name: ad-psgd, step-size: 0.1 }\nstop: { time: 1 }";
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Theory]
    [InlineData("model: cn", "experiment.yaml:1: problem.model: found 'cn', expected one of softmax, mlp, cnn, resnet18, transformer (did you mean 'cnn'?)")]
    [InlineData("seed: 1", "unknown key 'seed'")]
    [InlineData("dtype: float32", "problem.model: found nothing, expected either a model (softmax, mlp, cnn, resnet18 or transformer) or a module (a TorchScript file)")]
    [InlineData("model: mlp, module: m.pt", "problem.module: found 'm.pt', expected either a model")]
    [InlineData("model: mlp, device: 'cuda:7'", "problem.device: found 'cuda:7', expected cpu, cuda:0, cuda:1, … or round-robin; libtorch sees ")]
    [InlineData("model: mlp, device: gpu", "problem.device: found 'gpu', expected cpu, cuda:0")]
    [InlineData("model: cnn, shape: [1, 8, 9]", "problem.shape: found [1, 8, 9] with 72 numbers, expected 64, the features of a sample")]
    [InlineData("model: cnn, shape: [64]", "problem.shape: found [64], expected channels, height and width")]
    [InlineData("model: softmax, hidden: [3]", "problem.hidden: found a list, expected model: mlp as well")]
    [InlineData("model: mlp, bias: true", "problem.bias does not apply with loss: torch")]
    [InlineData("model: mlp, classes: 2", "rows.csv, line 3: found label 2, expected one of the 2 classes 0 to 1")]
    [InlineData("model: mlp, test: 1.5", "problem.test: found '1.5', expected a file, or a share of the rows above 0 and below 1")]
    [InlineData("model: mlp, test: there.csv", "there.csv: found no such file or folder, expected data")]
    [InlineData("module: there.pt", "there.pt: found no such file, expected a TorchScript file")]
    [InlineData("module: rows.csv", "rows.csv: found a file that is not TorchScript, expected a file written by torch.jit.save")]
    public void In_the_section_problem(string keys, string expected) => _lab.Refusal($"problem: {{ loss: torch, data: rows.csv, {keys} }}\n{Rest}").ShouldContain(expected);

    [Fact]
    public void In_what_must_be_said_where_nothing_is_known()
    {
        const string Problem = "problem: { loss: torch, model: mlp, data: rows.csv }";
        _lab.Refusal($"{Problem}\ngraph: ring:4\nmethod: dadao").ShouldContain("mu = 0: this loss is not strongly convex");
        _lab.Refusal($"{Problem}\ngraph: ring:4\nmethod: {{ name: ad-psgd, step-size: 1 }}\nstop: {{ error: 0.1 }}").ShouldContain("stop.time: found nothing, expected a time");
        _lab.Refusal($"{Problem}\ngraph: ring:4\nmethod: {{ name: ad-psgd, step-size: 1 }}\nstart: x0.safetensors").ShouldContain("x0.safetensors: found no such file");
        _lab.Refusal("problem: { loss: softmax, model: mlp, data: rows.csv }\ngraph: ring:4").ShouldContain("problem.model: found 'mlp', expected loss: torch as well");
        _lab.Refusal("problem: { loss: softmax, data: rows.csv, l2: 1 }\ngraph: ring:4\nstart: x0.safetensors").ShouldContain("only a network (loss: torch) has named parameters");
    }

    [Fact]
    public void In_images_that_are_no_squares() =>
        Should.Throw<InputException>(() => new Network(new() { Model = "cnn" }, 60, 3)).Message
            .ShouldBe("shape: found nothing for 60 features, which are not a square image, expected channels, height and width, such as [1, 28, 20]");

    [Fact]
    public void In_a_module_with_other_scores() =>
        Should.Throw<InputException>(() => new Network(new() { Module = () => TorchSharp.torch.nn.Linear(4, 7) }, 4, 3)).Message
            .ShouldBe("module: found scores of shape [2, 7] for two samples, expected [2, 3]: one score for each class");

    [Fact]
    public void In_a_module_for_other_samples() =>
        Should.Throw<InputException>(() => new Network(new() { Module = () => TorchSharp.torch.nn.Linear(5, 3) }, 4, 3)).Message
            .ShouldStartWith("module: found a module that rejects samples of shape [4] (mat1 and mat2 shapes cannot be multiplied");
}
