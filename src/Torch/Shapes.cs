using Gossip.Core;
using Gossip.Torch.Networks;

namespace Gossip.Torch;

/// <summary>The shape of a sample whose numbers are given one after another.</summary>
internal static class Shapes
{
    public static IReadOnlyList<int> Of(NetworkOptions options, int features)
    {
        IReadOnlyList<int> shape = Any(options, features);
        return options.Model != "transformer" || shape.Skip(1).All(side => side % VisionTransformer.Side == 0) ? shape
            : throw InputException.At(options.Place("model"), $"'transformer' for images of {shape[1]} × {shape[2]}", $"cnn, or sides that are multiples of {VisionTransformer.Side}");
    }

    private static IReadOnlyList<int> Any(NetworkOptions options, int features)
    {
        if (options.Shape is { } given)
        {
            if (options.Model is "cnn" or "resnet18" or "transformer" && given.Count != 3) throw InputException.At(options.Place("shape"), $"[{string.Join(", ", given)}]", "channels, height and width: images have three sizes");
            long size = given.Aggregate(1L, (product, each) => product * each);
            return size == features ? given : throw InputException.At(options.Place("shape"), $"[{string.Join(", ", given)}] with {size} numbers", $"{features}, the features of a sample");
        }
        if (options.Model is not ("cnn" or "resnet18" or "transformer")) return [features];
        foreach (int channels in (int[])[1, 3])
        {
            int side = (int)Math.Round(Math.Sqrt((double)features / channels));
            if (channels * side * side == features) return [channels, side, side];
        }
        throw InputException.At(options.Place("shape"), $"nothing for {features} features, which are not a square image", "channels, height and width, such as [1, 28, 20]");
    }
}
