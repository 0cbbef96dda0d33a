namespace Gossip.Peers;

/// <summary>A peer's taking of the others' model: who has that model, and who gives it.</summary>
/// <param name="download">The weights that have come so far.</param>
/// <param name="first">The peer whose model is wanted.</param>
/// <param name="wanted">In a pool, the counts of that model. Only peers that have these steps may give it.</param>
internal sealed class Adoption(Download download, PeerStanding first, JobCounts? wanted)
{
    public Download Download => download;

    /// <summary>The last status of a peer that has been sending its weights.</summary>
    public PeerStanding Donor { get; private set; } = first;

    /// <summary>The present peers that have the wanted model.</summary>
    public (string Address, PeerStanding Standing)[] Holders { get; private set; } = [];

    public bool HasModel => download.Model.IsWhole;

    /// <summary>Goes on, and returns whether it has ended. Loops that run are the best donors, since other weights are older.</summary>
    /// <param name="roster">The other peers.</param>
    /// <param name="isMoving">Whether the loop at an address takes steps.</param>
    public bool Advance(PeerRoster roster, Func<string, bool> isMoving)
    {
        Holders = [.. roster.Present.Where(peer => Holds(peer.Standing, roster.CountsOf(peer.Address)))];
        (string Address, PeerStanding Standing)[] running =
        [
            .. Holders.Where(peer => peer.Standing.Phase == PeerPhase.Training && isMoving(peer.Address)),
        ];
        (string Address, PeerStanding Standing)[] donors = running.Length > 0 ? running : Holders;
        Donor = donors.Length > 0 ? donors[0].Standing : Donor;
        download.Advance(donors.Select(peer => peer.Address));
        if (HasModel)
            download.Model.Apply();
        return download.Model.IsApplied || download.HasFailed;
    }

    private bool Holds(PeerStanding other, byte[] counts) =>
        other.HasModel()
        && other.Lineage == Donor.Lineage
        && (wanted is null || !JobCounts.IsFarAhead(wanted.StepsWith(counts), other.Clock));
}
