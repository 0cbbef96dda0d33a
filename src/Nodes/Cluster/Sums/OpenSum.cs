namespace Gossip.Nodes.Cluster.Sums;

/// <summary>
/// A sum that belongs to one fixed point, so that its parts need not come at the same time. Each member adds its part when it is there,
/// and all present members keep what has been added so far. The total and its nodes only change together, so no part counts twice.
/// </summary>
internal sealed class OpenSum
{
    /// <summary>The nodes whose parts are in <see cref="Total"/>.</summary>
    public int[] Added { get; set; } = [];

    public byte[] Total { get; set; } = [];

    /// <summary>Adds the parts of the present members. Returns the total once it has all parts, and null until then.</summary>
    /// <param name="round">The members' sums.</param>
    /// <param name="givers">Who has to give a part.</param>
    /// <param name="own">Gives this member's part. A later call must go on with the computation of an earlier one.</param>
    /// <param name="add">Adds two parts. It may overwrite the first.</param>
    /// <param name="finish">What the root makes of the whole total. That travels down in its place, and is not kept.</param>
    public async Task<byte[]?> Add(
        SumRound round,
        Givers givers,
        Func<Task<byte[]>> own,
        Func<byte[], byte[], byte[]> add,
        Func<byte[], byte[]>? finish = null
    )
    {
        int[] due = [.. givers.Present.Except(Added)];
        bool isWhole = !givers.Awaited.Except(Added).Any();
        if (due is [] && !(isWhole && finish is not null))
            return isWhole ? Total : null;
        Task<byte[]>? part = givers.Own.Intersect(Added).Any() ? null : own();
        int[] coming = isWhole ? due : await Ready(round, givers, part);
        if (!isWhole && coming is [])
            return null;
        byte[] given = part is not null && (isWhole || givers.Own.Intersect(coming).Any()) ? await part.WaitAsync(round.Over) : [];
        if (isWhole && finish is not null)
            return await round.Fold(given, Plus, sum => finish(Plus(sum, Total)));
        Total = await round.Fold(given, Plus, sum => Plus(sum, Total));
        Added = [.. Added, .. coming];
        return isWhole ? Total : null;

        byte[] Plus(byte[] a, byte[] b) =>
            a is [] ? b
            : b is [] ? a
            : add(a, b);
    }

    /// <summary>The nodes whose parts are computed. Waiting for all would never end if members came faster than they compute.</summary>
    private static async Task<int[]> Ready(SumRound round, Givers givers, Task? part)
    {
        if (part is not null)
            await Task.WhenAny(part, Task.Delay(Timeouts.LateAddend, givers.Clock, round.Over));
        return await round.Union<int>(part is { IsCompleted: true } ? [.. givers.Own] : []);
    }
}

/// <summary>The nodes whose parts an <see cref="OpenSum"/> needs.</summary>
/// <param name="Own">Those of this member.</param>
/// <param name="Present">Those of all members of the round.</param>
/// <param name="Awaited">Those that are away, and will give their parts in a later round.</param>
/// <param name="Clock">The member's clock.</param>
internal sealed record Givers(IReadOnlyList<int> Own, IReadOnlyList<int> Present, IReadOnlyList<int> Awaited, TimeProvider Clock);
