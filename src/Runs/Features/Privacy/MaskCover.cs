using Gossip.Core;
using Gossip.Experiments;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Runs.Features.Privacy;

/// <summary>The members that a masked sum needs to hide each share.</summary>
internal static class MaskCover
{
    /// <summary>The totals with and without a member would differ by its share, and one of two members could subtract its own.</summary>
    public static void Require(Experiment experiment, SumRound round, Quorum quorum)
    {
        if (experiment is not { Profile.MasksAmongAll: true, Exchange.Secure: true })
            return;
        if (!quorum.IsComplete)
            throw new RunFailedException(
                $"exchange.secure needs all {quorum.Unit}: totals without {string.Join(", ", quorum.Missing)} could reveal that share; "
                    + "start the same command again when all are ready"
            );
        if (round.Members.Count < 3)
            throw experiment.Refusal("exchange.secure", "false, or at least 3 processes: each of two could subtract its own share");
    }
}
