using Gossip.Experiments.Tests.Drawn;

namespace Gossip.Torch.Tests;

/// <summary>The experiments drawn by chance that need libtorch.</summary>
public sealed class Networks_drawn_by_chance : NeedsLibtorch
{
    [Fact]
    public void Come_to_the_same_bytes_in_every_way() => Trial.Many(150, Draft.OfNetwork);

    [Fact]
    public void Do_so_too_where_they_diverge() => Trial.Many(50, seed => Draft.Diverging(Draft.OfNetwork, seed));
}
