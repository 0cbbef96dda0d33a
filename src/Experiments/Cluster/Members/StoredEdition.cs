using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;

namespace Gossip.Experiments.Cluster.Members;

/// <summary>
/// An experiment without <c>reading</c> has the latest edition, also where it continues checkpoints of an earlier release. It only does
/// so while its data are prepared alike, so the objective stays.
/// </summary>
internal static class StoredEdition
{
    /// <summary>Tells a run that goes on with another edition than it began with.</summary>
    public static void Note(StoredRun stored, RunIdentity now, Action<string> notice)
    {
        string? then = stored.Members.Select(member => Of(member.Identity)).FirstOrDefault(edition => edition != Of(now));
        if (then is null || stored.HasEnded)
            return;
        notice(
            $"note: the stored run began with reading: {then}, and goes on with reading: {Of(now)} on the same objective; "
                + "docs/how-to/upgrading.md lists the rules that differ"
        );
    }

    private static string? Of(RunIdentity identity) => identity.Parts.FirstOrDefault(part => part.Key == ReadingRules.Key)?.Value;
}
