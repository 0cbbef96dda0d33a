using TorchSharp.Modules;
using static TorchSharp.torch;
using static TorchSharp.torch.nn;

namespace Gossip.Torch.Networks;

/// <summary>A small vision transformer (Dosovitskiy et al., ICLR 2021): an image is 4 × 4 patches, which two blocks mix, and their mean is classified.</summary>
internal sealed class VisionTransformer : Module<Tensor, Tensor>
{
    /// <summary>Patches along a side, numbers of a patch, and heads.</summary>
    public const long Side = 4, Width = 32, Heads = 2;

    private readonly Conv2d patches;
    private readonly Parameter places;
    private readonly AttentionBlock block1 = new(), block2 = new();
    private readonly LayerNorm norm = LayerNorm(Width);
    private readonly Linear fc;

    /// <summary>For images whose sides are multiples of <see cref="Side"/>.</summary>
    public VisionTransformer(long[] shape, int classes) : base("transformer")
    {
        (long, long) patch = (shape[1] / Side, shape[2] / Side);
        patches = Conv2d(shape[0], Width, patch, stride: patch);
        places = Parameter(zeros(Side * Side, Width));
        fc = Linear(Width, classes);
        RegisterComponents();
    }

    public override Tensor forward(Tensor input) => fc.call(norm.call(block2.call(block1.call(patches.call(input).flatten(2).transpose(1, 2).Plus(places)))).mean([1L]));
}
