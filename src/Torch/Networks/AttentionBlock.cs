using TorchSharp.Modules;
using static Gossip.Torch.Networks.VisionTransformer;
using static TorchSharp.torch;
using static TorchSharp.torch.nn;

namespace Gossip.Torch.Networks;

/// <summary>Self-attention and two linear layers, each after a normalisation and with a way around it.</summary>
internal sealed class AttentionBlock : Module<Tensor, Tensor>
{
    private readonly LayerNorm norm1 = LayerNorm(Width), norm2 = LayerNorm(Width);
    private readonly Linear qkv = Linear(Width, 3 * Width), mix = Linear(Width, Width), fc1 = Linear(Width, 2 * Width), fc2 = Linear(2 * Width, Width);

    public AttentionBlock() : base("block") => RegisterComponents();

    /// <summary>[images, patches, width] to the same.</summary>
    public override Tensor forward(Tensor input)
    {
        Tensor[] parts = qkv.call(norm1.call(input)).view(-1, Side * Side, 3 * Heads, Width / Heads).transpose(1, 2).chunk(3, 1);
        Tensor x = input.Plus(mix.call(functional.scaled_dot_product_attention(parts[0], parts[1], parts[2]).transpose(1, 2).flatten(2)));
        return x.Plus(fc2.call(functional.relu(fc1.call(norm2.call(x)))));
    }
}
