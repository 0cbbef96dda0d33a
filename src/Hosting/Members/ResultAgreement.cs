using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Drawing;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>Gathers what each member knows at the end of a run, such as its privacy and its absences, into one result for all.</summary>
internal sealed class ResultAgreement(MemberModel model, IMemberContext site, Ledger? ledger)
{
    public async Task<MemberResult> Agree(MemberRound state, StopReason reason, AbsenceLog log)
    {
        MemberReading reading = state.Last!;
        Quorum quorum = state.Quorum;
        (SumRound round, ProcessReport report, Row last) = (state.Round, state.Report, reading.Row);
        MemberPrivacy[] spent = [];
        if (ledger?.Account is { } account)
        {
            IEnumerable<int> own = model.Own.Intersect(account.Opened);
            spent = await round.Union(own.Select(node => MemberPrivacy.Of(ledger, node, quorum.NameOf(node), last)).ToArray());
        }
        string[] slow = [.. (await round.Union([.. report.Underweighted])).Order().Select(quorum.NameOf).Distinct()];
        foreach (string warning in RealTimeNotes.OfWeights(model.Experiment, slow))
            site.Notice($"warning: {warning}");
        double[] away = (await round.Sum(new() { Maxima = site.Host.TimeAway.Seconds(model.Nodes) })).Maxima;
        // A member that has started again has not seen the earlier absences.
        Interruption[][] seen =
            !site.Ownership.TellsOfMembers && away.Any(seconds => seconds > 0)
                ? await round.Union<Interruption[]>([
                    [.. log.Interruptions],
                ])
                : [];
        // Nodes may have gone on since the last pulse.
        Dictionary<string, double> cells = last.Cells();
        foreach ((string name, double value) in reading.Measured.Measures.Where(each => each.Column == MemberScore.TestR2))
            cells[name] = value;
        foreach (MemberPrivacy node in spent)
            cells["epsilon"] = Math.Max(cells.GetValueOrDefault("epsilon"), node.Epsilon);
        int[] lacking = reading.Lacking ?? await state.Roll.Agree(round, report, state.Averaged, state.IsHalted);
        int[] silent = await round.Union([.. report.Server?.Weightless ?? []]);
        CoordinateLag[] ownLag = report.Lag is { } lag ? [lag] : [];
        CoordinateLag[] lags = model.Experiment.IsAdaptive ? await round.Union(ownLag) : [];
        return new(
            reason,
            cells,
            [.. quorum.Names, .. quorum.Awaited.Select(quorum.NameOf)],
            [.. quorum.Lacking.Union(lacking.Union(silent).Select(quorum.NameOf))]
        )
        {
            LackingNodes = [.. quorum.GivenUp.Union(lacking).Union(silent).Order()],
            Lag = lags.FirstOrDefault(),
            Privacy = [.. spent.OrderBy(node => node.Node)],
            Underweighted = slow,
            Away = RealTimeNotes.OfAbsences(away, report.Excluded, quorum.NameOf),
            Absences = AbsenceLog.Merge(seen.SelectMany(all => all)),
            Model = reading.Measured.Model,
            Confusion = reading.Measured.Confusion,
        };
    }
}
