namespace Gossip.Cluster.Tests.Simulated;

/// <summary>Keeps some machines away at all times: when one returns, another goes. All follows from the world's seed.</summary>
/// <param name="world">The world.</param>
/// <param name="all">The processes. One that starts again takes its earlier place.</param>
internal sealed class Turns(World world, Process[] all)
{
    private readonly Random _random = world.RandomFor("turns");

    /// <summary>How many machines are away.</summary>
    public required int Away { get; init; }

    /// <summary>What may happen to a machine.</summary>
    public required Mishap[] Mishaps { get; init; }

    /// <summary>The mean seconds of an absence. Each lasts between half and one and a half times as long.</summary>
    public required double Seconds { get; init; }

    /// <summary>Machines that take no turns.</summary>
    public int[] Spared { get; init; } = [];

    public List<(int Machine, double From, double Until)> Absences { get; } = [];

    /// <summary>To be called about once a second. The next machine goes before the last is back, so all are never there at once.</summary>
    public void Follow()
    {
        if (Absences.Count(each => each.Until > world.Now + 2) >= Away)
            return;
        IEnumerable<int> gone = Absences.Where(each => each.Until > world.Now - 1).Select(each => each.Machine);
        if (Enumerable.Range(0, all.Length).Except(gone).Except(Spared).ToArray() is not [_, ..] here)
            return;
        Accident accident = new(_random.GetItems(Mishaps, 1)[0], _random.GetItems(here, 1)[0], Seconds * (0.5 + _random.NextDouble()));
        Absences.Add((accident.Victim, world.Now, world.Now + accident.Seconds));
        accident.Strike(world, all, hang: () => { });
    }
}
