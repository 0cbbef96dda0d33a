using Gossip.Runs.Cache;

namespace Gossip.Experiments.Sweeps;

/// <summary>What surrounds a sweep without changing its numbers.</summary>
internal sealed record SweepOptions
{
    /// <summary>The output folder. The beginning of the same sweep in it is gone on from.</summary>
    public required string Folder { get; init; }

    /// <summary>Whether there must be one.</summary>
    public bool Resume { get; init; }

    /// <summary>Whether what is there is left aside.</summary>
    public bool Fresh { get; init; }

    /// <summary>Whether a sweep that <see cref="Fresh"/> leaves aside is deleted once this one has its results.</summary>
    public bool Replace { get; init; }

    /// <summary>The folder in which the <c>gossip</c> command keeps what it has computed: <c>GOSSIP_CACHE</c>, or one of the user's; null for none.</summary>
    public static string? UsualCache => PlanCache.Folder();

    /// <summary>A folder with the cells of all sweeps, which are then not run again unless <see cref="Fresh"/>; null for none.</summary>
    public string? Cache { get; init; }

    /// <summary>Cells that run at once; null runs one for each processor that this process may use.</summary>
    public int? Threads { get; init; }

    /// <summary>Told whenever a cell begins or ends, by any thread but one at a time.</summary>
    public Action<SweepProgress>? Progress { get; init; }

    /// <summary>Told in words what the user should know while it runs.</summary>
    public Action<string>? Notice { get; init; }

    /// <summary>Ends the sweep; cells that are done by then are kept.</summary>
    public CancellationToken Stop { get; init; }
}
