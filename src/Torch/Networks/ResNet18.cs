using TorchSharp;
using TorchSharp.Modules;
using static TorchSharp.torch;
using static TorchSharp.torch.nn;

namespace Gossip.Torch.Networks;

/// <summary>
/// ResNet-18 (He, Zhang, Ren and Sun, CVPR 2016) for small images: a first convolution of 3 × 3 and no pooling after it, as is
/// usual below 64 pixels, and normalisation over groups of channels (Wu and He, ECCV 2018) instead of over the batch, which has
/// statistics that are no parameters and that nodes with different data cannot share.
/// </summary>
internal sealed class ResNet18 : Module<Tensor, Tensor>
{
    private readonly Conv2d conv1;
    private readonly GroupNorm norm1;
    private readonly Sequential layer1, layer2, layer3, layer4;
    private readonly Linear fc;

    public ResNet18(long channels, int classes) : base("resnet18")
    {
        conv1 = Conv2d(channels, 64, 3, padding: 1, bias: false);
        norm1 = ResidualBlock.Norm(64);
        layer1 = Stage(64, 64, 1);
        layer2 = Stage(64, 128, 2);
        layer3 = Stage(128, 256, 2);
        layer4 = Stage(256, 512, 2);
        fc = Linear(512, classes);
        RegisterComponents();
    }

    public override Tensor forward(Tensor input)
    {
        Tensor x = norm1.call(conv1.call(input)).relu_();
        x = layer4.call(layer3.call(layer2.call(layer1.call(x))));
        return fc.call(functional.adaptive_avg_pool2d(x, 1).flatten(1));
    }

    private static Sequential Stage(long from, long to, long stride) => Sequential(("0", new ResidualBlock(from, to, stride)), ("1", new ResidualBlock(to, to, 1)));
}
