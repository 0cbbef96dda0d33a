using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The keys of the section <c>problem</c> that a neural network has (docs/how-to/neural-networks.md).</summary>
public sealed record NetworkSettings(
    [Key("(required, or module) a built-in architecture", Words = "softmax | mlp | cnn | resnet18 | transformer")] string? Model = null,
    [Key("a TorchScript file instead, which takes a batch and returns a score for each class", Scope = KeyScope.Member)] string? Module = null,
    [Key("scores | loss: the module takes a batch and its targets, and returns their loss: a number for each row, or one for the batch", Words = "scores | loss", Beside = "module")] string Returns = "scores",
    [Key("the sizes of the hidden layers; default [128]", Least = 1, Beside = "model: mlp")] IReadOnlyList<int>? Hidden = null,
    [Key("the shape of a sample, such as [1, 28, 28]; default: square images for cnn, resnet18 and transformer, a vector for others", Least = 1)] IReadOnlyList<int>? Shape = null,
    [Key("where rows live and gradients are taken: cpu | auto (the faster of GPU and CPU) | cuda:0 | ... | round-robin (nodes take turns on all CUDA devices) | mps", Scope = KeyScope.Process)] string Device = "cpu",
    [Key("the precision of computations", Name = "dtype", Words = "float32 | float64")] string Type = "float32") : IChecked
{
    /// <summary>The task before this one; null for none.</summary>
    [Key("the task that this network has learned before: the folder of a finished run, or an experiment file, which then runs first. Training starts from its model")]
    public string? After { get; init; }

    /// <summary>The narrower type of products and convolutions; null for none.</summary>
    [Key("products and convolutions take fewer bits, and parameters keep float32; tf32 needs CUDA", Words = "tf32 | bfloat16")]
    public string? MixedPrecision { get; init; }

    /// <summary>Whether the module has a loss of its own.</summary>
    public bool ReturnsLoss => Returns == "loss";

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Model is null == Module is null) yield return new(Module is null ? "model" : "module", "either a model (softmax, mlp, cnn, resnet18 or transformer) or a module (a TorchScript file)");
        if (MixedPrecision is not null && Type != "float32") yield return new("mixed-precision", "null, or problem.dtype: float32");
        if (Hidden is [] || Shape is []) yield return new(Hidden is [] ? "hidden" : "shape", "a list of whole numbers above 0");
    }
}
