using Gossip.Experiments.Tests.Drawn;

namespace Gossip.Experiments.Tests;

/// <summary>
/// Experiments over the whole grammar, valid and almost so. Each is refused in a line, or comes to the same bytes on actors, on processes, in a
/// sweep, from its resolved file, after an interruption, when its stream is live, and when it is replayed.
/// </summary>
public sealed class Experiments_drawn_by_chance
{
    [FullFact]
    public void Come_to_the_same_bytes_in_every_way() => Trial.Many(Effort.Of(800UL, 2000UL), Draft.Of);

    [Fact]
    public void Do_so_too_where_they_diverge() => Trial.Many(300, seed => Draft.Diverging(Draft.Of, seed));
}
