using System.Text;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>
/// Measures what no sum gives, where the members can read the rows of all nodes. They send their reports to the root of their sums, and
/// only the root reads those rows.
/// </summary>
internal sealed class AllRowsMeter(Experiment experiment) : IDisposable
{
    private readonly Lock _gate = new();
    private (Setup Setup, ClusterMeter Meter)? _opened;

    /// <summary>The same measures at all members; none where the reports have no model.</summary>
    /// <param name="round">The members' sums.</param>
    /// <param name="own">The own nodes, with their estimates.</param>
    /// <param name="counts">The time and the counts of the run.</param>
    public async Task<(string Column, double Value)[]> Measure(SumRound round, ProcessReport own, Row counts)
    {
        byte[] gathered = [];
        await round.Fold([.. new ReportWire { Report = own }.ToBytes(), (byte)'\n'], (a, b) => [.. a, .. b], Keep);
        byte[]? cells =
            round.Self == MemberTree.Root ? await Task.Run(() => Folds.Lines(Of(gathered, counts))).WaitAsync(round.Over) : null;
        return [.. Folds.Items<KeyValuePair<string, double>>(await round.Broadcast(cells)).Select(cell => (cell.Key, cell.Value))];

        byte[] Keep(byte[] all)
        {
            gathered = all;
            return [0];
        }
    }

    public void Dispose()
    {
        // A measurement that is still under way keeps what it uses, until the process ends.
        if (!_gate.TryEnter())
            return;
        _opened?.Meter.Dispose();
        _opened?.Setup.Dispose();
        _gate.Exit();
    }

    private Dictionary<string, double> Of(byte[] gathered, Row counts)
    {
        using Lock.Scope turn = _gate.EnterScope();
        (Setup setup, ClusterMeter meter) = _opened ??= Open();
        string[] lines = Encoding.UTF8.GetString(gathered).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        ProcessReport[] reports = [.. lines.Select(line => ReportWire.Parse(Encoding.UTF8.GetBytes(line))!.Report!)];
        if (Turnout.Of(setup, reports) is not { } turnout || meter.Measure(turnout, counts) is not { } row)
            return [];
        return new(row.Cells()) { [ClusterMeter.ErrorOfAll] = meter.LastErrorOfAll };
    }

    private (Setup, ClusterMeter) Open()
    {
        Setup setup = Setup.Of(experiment with { OnlyMeasures = true }, new() { Predicts = false, Advises = false });
        return (setup, setup.Meter());
    }
}
