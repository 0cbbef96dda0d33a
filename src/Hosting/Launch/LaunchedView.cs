using Gossip.Experiments.Measures;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Launch;

/// <summary>Shows what the members of <c>gossip cluster</c> report of nodes with clocks: in the files, the terminal and the page.</summary>
internal sealed class LaunchedView(Setup setup, LaunchedRecord record, AbsencePolicy policy, RunOptions options)
{
    private readonly Dictionary<int, long> _gradients = [];
    private readonly ClusterLaunch _launch = options.Cluster!;
    private (string Members, bool AwaitsOthers) _told = (NodeList.Text(Enumerable.Range(0, setup.Nodes)), false);
    private string _toldPause = "";

    /// <summary>Who took part when that was last known; null before the run has begun.</summary>
    public Turnout? Turnout { get; private set; }

    public ClusterState State { get; private set; } = new(setup.Nodes, setup.Nodes, 0, double.NaN, double.NaN, double.NaN, "");

    public long Resends { get; private set; }

    /// <summary>The nodes that do not take part.</summary>
    public int[] Absent => Turnout is null ? [] : [.. Enumerable.Range(0, setup.Nodes).Except(Turnout.Members)];

    /// <summary>Those of them whose rows no longer count.</summary>
    public int[] GivenUp => [.. Absent.Except(Turnout?.Away ?? [])];

    public IReadOnlyList<int> Excluded => Turnout?.Leader.Excluded ?? policy.Excluded;

    /// <summary>A server counts on from its checkpoint.</summary>
    public double EventsPerSecond =>
        record.Seconds > 0 ? (EventsOf(record.Rows[^1]) - EventsOf(record.Found ?? record.Rows[0])) / record.Seconds : 0;

    /// <summary>The most gradients that a node has reported.</summary>
    public long GradientsOf(int node) => _gradients.GetValueOrDefault(node);

    /// <summary>Takes the latest reports, and the measurements that have come with them.</summary>
    public void Take(ClusterSnapshot sight)
    {
        Follow(sight.Reports);
        foreach (Row row in record.News())
        {
            Add(row);
            _launch.Seen?.Invoke(sight with { Point = record.Shown(row), Seconds = record.Seconds });
        }
        Row last = record.Rows[^1];
        _launch.Seen?.Invoke(sight with { Point = record.Shown(last), IsOnAgenda = last.Time == 0, Seconds = record.Seconds });
        if (Turnout is null || (last.Time == 0 && State.Paused.Length > 0))
            return;
        TellMembers(Turnout, last);
        TellPause();
        ClusterState state = _told.AwaitsOthers ? State with { ErrorOfAll = double.NaN } : State;
        options.Progress?.Invoke(new(setup.Words, last.Time, last[setup.Words.Measured], EventsPerSecond, null, state));
    }

    public void Add(Row row)
    {
        State = State with { ErrorOfAll = row[ClusterMeter.ErrorOfAll] };
        record.Add(row, Turnout?.Leader.Epoch ?? 0, State, Resends);
    }

    private static double EventsOf(Row row) =>
        double.IsNaN(row["updates"]) ? row.Count("gradients") + row.Count("exchanges") : row["updates"];

    private void Follow(IReadOnlyList<ProcessReport> reports)
    {
        NodeReport[] nodes = [.. reports.SelectMany(report => report.Nodes)];
        foreach (NodeReport node in nodes)
            _gradients[node.Node] = Math.Max(node.Gradients, GradientsOf(node.Node));
        Resends = Math.Max(Resends, nodes.Sum(node => node.Resends));
        if (Turnout.Of(setup, reports) is not { } now)
            return;
        Turnout = now;
        State = State with
        {
            Nodes = now.Members.Length,
            Processes = reports.Count,
            Unit = reports.Max(report => report.Unit),
            Margin = reports.Min(report => report.Margin),
            Paused = reports.All(report => report.Paused.Length > 0) ? now.Leader.Paused : "",
        };
    }

    private void TellMembers(Turnout turnout, Row last)
    {
        (string Members, bool AwaitsOthers) now = (NodeList.Text(turnout.Members), turnout.Away.Length > 0);
        bool isWhole = turnout.Nodes.Length == turnout.Leader.Members || !setup.Experiment.Profile.IsOnGraph;
        if (now == _told || !isWhole || last.Time == 0)
            return;
        string some = $"{turnout.Members.Length} of {setup.Nodes} {setup.Words.Node}s";
        string all = $"all {setup.Nodes} {setup.Words.Node}s";
        string without = $"without {NodeList.Text(Absent)}";
        double error = last["relative_squared_distance"];
        if (now.AwaitsOthers)
            _launch.Told(
                $"{some} {(policy.Mode == AbsenceMode.TrainOn ? "train on" : "wait")}, {without}; the run's time stands still meanwhile"
            );
        else if (Absent is [])
            _launch.Told($"{all} take part again{(setup.KnowsOptimum ? "; the error refers to the optimum of all" : "")}");
        else if (!setup.KnowsOptimum)
            _launch.Told($"{some} take part, {without}");
        else if (error != State.ErrorOfAll && !double.IsNaN(State.ErrorOfAll))
            _launch.Told(
                $"{some} take part, {without}; the error now refers to their own optimum "
                    + $"({NumberFormat.Number(error)}; of {all}: {NumberFormat.Number(State.ErrorOfAll)})"
            );
        else
            return;
        _told = now;
    }

    /// <summary>Nodes that have been said to train on may pause later.</summary>
    private void TellPause()
    {
        string pause = _told.AwaitsOthers && policy.Mode == AbsenceMode.TrainOn ? State.Paused : "";
        if (pause != _toldPause && pause.Length > 0)
            _launch.Told(pause);
        _toldPause = pause;
    }
}
