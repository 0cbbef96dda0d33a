using System.Globalization;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>
/// Agrees with the other processes on what exchanges cost. Each tells the cluster's present leader what its own edges take. The leader puts
/// that together and asks the <see cref="PlanChooser"/>. It tells all a new table, from which every process plans the same rates.
/// Times and tables are told again and again, so a line that is lost comes later.
/// </summary>
internal sealed class EdgeCostEstimator(LiveHost host, ClusterListener listener)
{
    private const string Word = "trips";

    /// <summary>The seconds after which a line is sent again.</summary>
    private const double Again = 3;

    /// <summary>A process looks at its edges once in so many seconds for each member, so the leader hears fifty lines a second at most.</summary>
    private const double PerMember = 0.02;

    private readonly ICluster _cluster = listener.Cluster;
    private readonly Graph _graph = host.Planner.Graph;
    private readonly PlanChooser _chooser = new(host.Planner, host.Pacer);
    private readonly char[] _known = CostTable.Blank(host.Planner.Graph.Edges.Length);
    private (string Levels, Address? Leader, double At) _told = ("", null, 0);
    private double _measuredAt = double.NegativeInfinity;
    private double _sharedAt = double.NegativeInfinity;
    private bool _isMeasuring;

    /// <summary>The table in force.</summary>
    public CostTable Table { get; private set; } = CostTable.None;

    private double Now => host.Clock.Wall.Seconds();

    /// <summary>Called several times a second, with the graph in use.</summary>
    public void Beat(Graph used)
    {
        if (MemberRoles.Leader(_cluster) is not { } leader)
            return;
        if (Now >= _sharedAt + Again)
            Share(leader);
        if (_isMeasuring || used.Edges.IsEmpty || Now < _measuredAt + PerMember * _cluster.State.Members.Count)
            return;
        (_isMeasuring, _measuredAt) = (true, Now);
        (char[]? known, CostTable table) = (leader == _cluster.SelfAddress ? [.. _known] : null, Table);
        listener.RunBeside(() => Measure(known, table), Take);
    }

    /// <summary>This process has measured its edges. It tells the leader, or as the leader tells all its choice.</summary>
    private void Take(Measured own)
    {
        _isMeasuring = false;
        CostTable.Merge(_known, own.Levels);
        if (MemberRoles.Leader(_cluster) is not { } leader)
            return;
        if (own.Choice is { } choice)
        {
            Adopt(choice);
            Share(leader);
        }
        bool isNews = leader != _told.Leader || Now >= _told.At + Again || !CostTable.AreNear(own.Levels, _told.Levels, default);
        // The edges of a process lie together, so its line does not grow with the cluster.
        string fromFirst = own.Levels.TrimStart(CostTable.Unknown);
        if (leader == _cluster.SelfAddress || !isNews || fromFirst.Length == 0)
            return;
        _told = (own.Levels, leader, Now);
        Send(
            leader,
            string.Create(CultureInfo.InvariantCulture, $"{Word} {_known.Length - fromFirst.Length} {fromFirst.TrimEnd(CostTable.Unknown)}")
        );
    }

    /// <summary>Takes a line that is about costs; false if it is about something else.</summary>
    public bool Heard(string line)
    {
        if (line.Split(' ') is [Word, var number, var levels])
        {
            bool isNumber = int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out int first);
            if (isNumber && first <= _known.Length - levels.Length && CostTable.IsValid(levels))
                CostTable.Merge(_known.AsSpan(first), levels);
            return true;
        }
        if (CostTable.Parse(line, _known.Length) is not { } table)
            return false;
        Adopt(table);
        return true;
    }

    /// <summary>Runs beside the listener, since a choice may take long. <paramref name="known"/> is null unless this process leads.</summary>
    private async Task<Measured> Measure(char[]? known, CostTable table)
    {
        string levels;
        try
        {
            levels = CostTable.LevelsOf(_graph, (await host.Report(Detail.Counts).ConfigureAwait(false)).Nodes);
        }
        catch (TimeoutException)
        {
            return new("", null);
        }
        if (known is null || host.Epoch is not { } epoch || !host.Clock.IsRunning)
            return new(levels, null);
        CostTable.Merge(known, levels);
        return new(levels, _chooser.Choose(epoch, table, RateOrder.Parse(host.Orders.Rates), new(known), Now));
    }

    /// <summary>The leader tells all its table. The others tell the leader theirs, since it may have come later than the table.</summary>
    private void Share(Address leader)
    {
        _sharedAt = Now;
        if (Table.Version == 0)
            return;
        string line = Table.ToLine();
        foreach (Member member in _cluster.State.Members.Where(member => member.UniqueAddress != _cluster.SelfUniqueAddress))
        {
            if (leader == _cluster.SelfAddress || leader == member.Address)
                Send(member.Address, line);
        }
    }

    private void Adopt(CostTable table)
    {
        if (!Table.IsBefore(table))
            return;
        Graph members = host.Epoch?.Rated.Graph is { Edges.IsEmpty: false } used ? used : _graph;
        host.Notice(_chooser.Explain(members, Table, table, host.Options.NameOf));
        Table = table;
    }

    private void Send(Address to, string line) => NodeLine.Send(_cluster, to, line);

    /// <summary>What this process has measured of its own edges, and the table that it has chosen as the leader, if any.</summary>
    private sealed record Measured(string Levels, CostTable? Choice);
}
