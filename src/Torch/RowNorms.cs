using TorchSharp;
using TorchSharp.Modules;

namespace Gossip.Torch;

/// <summary>
/// The length of every row's gradient from one pass over a batch: a layer's part follows from its input and the slope at its output (Goodfellow, 2015).
/// For the built-in architectures, which use each layer once. It listens to a module until it is disposed of.
/// </summary>
internal sealed class RowNorms : IDisposable
{
    private readonly List<(string Name, torch.nn.Module Layer, torch.Tensor Input, torch.Tensor Output)> _seen = [];
    private readonly List<Action> _removals = [];

    public RowNorms(torch.nn.Module module)
    {
        foreach ((string name, torch.nn.Module layer) in module.named_modules().Where(each => each.module.parameters(recurse: false).Any()))
            _removals.Add(((torch.nn.Module<torch.Tensor, torch.Tensor>)layer).register_forward_hook((_, input, output) =>
            {
                // a sequence of layers frees what lies between them
                _seen.Add((name, layer, input.alias().DetachFromDisposeScope(), output.alias().DetachFromDisposeScope()));
                // a ReLU in place would change the kept output, and its slope
                return output.clone();
            }).remove);
    }

    /// <summary>The inputs of the layers in the pass that it has seen.</summary>
    public IEnumerable<torch.Tensor> Inputs => _seen.Select(each => each.Input);

    /// <summary>The gradients of the losses [rows] at the outputs of these layers.</summary>
    public IList<torch.Tensor> Slopes(torch.Tensor losses) => torch.autograd.grad([losses.sum()], [.. _seen.Select(each => each.Output)], retain_graph: true);

    /// <summary>The lengths, [rows], for the losses [rows] of the pass that it has seen.</summary>
    public torch.Tensor Of(torch.Tensor losses)
    {
        IList<torch.Tensor> slopes = Slopes(losses);
        using IDisposable off = torch.no_grad();
        // a transformer adds its places to the output of its patches
        return _seen.Zip(slopes, (each, g) => each.Name == "patches" ? Squares(each.Layer, each.Input, g).Plus(Square(g)) : Squares(each.Layer, each.Input, g)).Aggregate(Sums.Plus).sqrt();
    }

    public void Dispose()
    {
        foreach (Action remove in _removals) remove();
        foreach (torch.Tensor kept in _seen.SelectMany(each => new[] { each.Input, each.Output })) kept.Dispose();
    }

    private static torch.Tensor Squares(torch.nn.Module layer, torch.Tensor a, torch.Tensor g) => layer switch
    {
        Linear when a.dim() == 2 => Square(a).add(Sums.One, Sums.One) * Square(g),
        Linear => OfProduct(a.transpose(1, 2), g.transpose(1, 2), hasBias: true),
        Conv2d c => OfProduct(torch.nn.functional.unfold(a, Pair(c.kernel_size), (1, 1), Pair(c.padding!), Pair(c.stride!)), g.flatten(2), c.bias is not null),
        LayerNorm norm => Square((g * torch.nn.functional.layer_norm(a, norm.normalized_shape)).sum(1)).Plus(Square(g.sum(1))),
        GroupNorm norm => Square((g * torch.nn.functional.group_norm(a, norm.num_groups)).flatten(2).sum(2)).Plus(Square(g.flatten(2).sum(2))),
        _ => throw new NotSupportedException($"no row norms for {layer.GetName()}"),
    };

    /// <summary>|g aᵀ|² for [rows, channels, places], by the smaller of two products.</summary>
    private static torch.Tensor OfProduct(torch.Tensor a, torch.Tensor g, bool hasBias)
    {
        torch.Tensor ofWeights = a.shape[2] * (a.shape[1] + g.shape[1]) < a.shape[1] * g.shape[1]
            ? (a.transpose(1, 2).bmm(a) * g.transpose(1, 2).bmm(g)).flatten(1).sum(1).clamp_min(Sums.Zero)
            : Square(g.bmm(a.transpose(1, 2)));
        return hasBias ? Square(g.sum(2)).Plus(ofWeights) : ofWeights;
    }

    private static torch.Tensor Square(torch.Tensor each) => each.square().flatten(1).sum(1);

    private static (long, long) Pair(long[] two) => (two[0], two[1]);
}
