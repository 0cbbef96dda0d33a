using TorchSharp;
using static TorchSharp.torch;
using static TorchSharp.torch.nn;
using Layer = TorchSharp.torch.nn.Module<TorchSharp.torch.Tensor, TorchSharp.torch.Tensor>;

namespace Gossip.Torch.Networks;

/// <summary>The built-in architectures.</summary>
internal static class Architectures
{
    /// <summary>One of <see cref="NetworkOptions.Architectures"/> for samples of a shape.</summary>
    public static Layer Build(string name, long[] shape, int classes, IReadOnlyList<int> hidden) => name switch
    {
        "softmax" => Sequential(("flatten", Flatten()), ("fc", Linear(Product(shape), classes))),
        "mlp" => Mlp(Product(shape), classes, hidden),
        "cnn" => Cnn(shape, classes),
        "resnet18" => new ResNet18(shape[0], classes),
        "transformer" => new VisionTransformer(shape, classes),
        _ => throw new ArgumentException($"no architecture '{name}'"),
    };

    /// <summary>Linear layers with rectifiers between.</summary>
    private static Layer Mlp(long inputs, int classes, IReadOnlyList<int> hidden)
    {
        List<(string, Layer)> layers = [("flatten", Flatten())];
        for (int k = 0; k < hidden.Count; k++)
        {
            layers.Add(($"fc{k + 1}", Linear(inputs, hidden[k])));
            layers.Add(($"relu{k + 1}", ReLU()));
            inputs = hidden[k];
        }
        layers.Add(($"fc{hidden.Count + 1}", Linear(inputs, classes)));
        return Sequential(layers);
    }

    /// <summary>Two convolutions of 16 and 32 channels, each with a rectifier and a pooling to half size, and two linear layers with 64 units between.</summary>
    private static Layer Cnn(long[] shape, int classes) => Sequential(
        ("conv1", Conv2d(shape[0], 16, 3, padding: 1)), ("relu1", ReLU()), ("pool1", MaxPool2d(2)),
        ("conv2", Conv2d(16, 32, 3, padding: 1)), ("relu2", ReLU()), ("pool2", MaxPool2d(2)),
        ("flatten", Flatten()),
        ("fc1", Linear(32 * (shape[1] / 4) * (shape[2] / 4), 64)), ("relu3", ReLU()),
        ("fc2", Linear(64, classes)));

    private static long Product(long[] shape) => shape.Aggregate(1L, (product, size) => product * size);
}
