using TorchSharp;
using TorchSharp.Modules;
using static TorchSharp.torch;
using static TorchSharp.torch.nn;

namespace Gossip.Torch.Networks;

/// <summary>Two convolutions with a way around them.</summary>
internal sealed class ResidualBlock : Module<Tensor, Tensor>
{
    private readonly Conv2d conv1, conv2;
    private readonly GroupNorm norm1, norm2;
    private readonly Sequential? downsample;

    public ResidualBlock(long from, long to, long stride) : base("block")
    {
        conv1 = Conv2d(from, to, 3, stride: stride, padding: 1, bias: false);
        norm1 = Norm(to);
        conv2 = Conv2d(to, to, 3, padding: 1, bias: false);
        norm2 = Norm(to);
        if (stride != 1 || from != to) downsample = Sequential(("0", Conv2d(from, to, 1, stride: stride, bias: false)), ("1", Norm(to)));
        RegisterComponents();
    }

    /// <summary>Normalisation over 32 groups of channels.</summary>
    public static GroupNorm Norm(long channels) => GroupNorm(32, channels);

    public override Tensor forward(Tensor input)
    {
        // only what the gradient needs outlives the block
        using DisposeScope scope = NewDisposeScope();
        Tensor x = norm1.call(conv1.call(input)).relu_();
        x = norm2.call(conv2.call(x));
        return x.Plus(downsample is null ? input : downsample.call(input)).relu_().MoveToOuterDisposeScope();
    }
}
