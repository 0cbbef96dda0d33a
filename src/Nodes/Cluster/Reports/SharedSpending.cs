using System.Globalization;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>
/// The privacy that each node has spent, as the members of a cluster remember it. A node that moves to another process gets its count from them.
/// </summary>
/// <remarks>
/// Two rules keep a count from falling. A node releases only what every reachable member has stored beforehand, so a model never reaches a member
/// without its count. And a node releases nothing until its process has merged the tables of all reachable members, and one of them or its own disk
/// knows the node. A count begins at 0 only while all nodes are present, because an absent process might know better.
/// The class knows no clock or socket. The threads that compute gradients wait in it.
/// </remarks>
/// <param name="stored">What the process's disk knows.</param>
/// <param name="store">Writes the whole table to disk; its first argument is the process's first node.</param>
internal sealed class SharedSpending(IReadOnlyDictionary<int, Spending> stored, Action<int, IReadOnlyDictionary<int, Spending>> store)
{
    private readonly object _gate = new();
    private readonly Dictionary<int, Spending> _table = new(stored);
    private readonly Dictionary<string, Dictionary<int, long>> _confirmed = [];
    private IReadOnlyList<int> _own = [];
    private int _allNodes;
    private View? _view;

    /// <summary>The largest ε of all nodes that the members have heard of, absent nodes too.</summary>
    public double Epsilon
    {
        get
        {
            lock (_gate)
                return _table.Values.Select(spent => spent.Epsilon).DefaultIfEmpty().Max();
        }
    }

    /// <summary>Whether all nodes of this process have their counts.</summary>
    internal bool IsEstablished
    {
        get
        {
            lock (_gate)
                return HasHeardAll && _own.All(_table.ContainsKey);
        }
    }

    /// <summary>The nodes of this process that no reachable member knows; none while some members have yet to answer.</summary>
    internal IReadOnlyList<int> Unknown
    {
        get
        {
            lock (_gate)
                return HasHeardAll ? [.. _own.Where(node => !_table.ContainsKey(node))] : [];
        }
    }

    private bool HasHeardAll => _view?.Others.Keys.All(_confirmed.ContainsKey) == true;

    /// <summary>Waits until a node's releases are established, and returns them. Null while the process does not host the node in a cluster.</summary>
    public long? WaitForCount(int node)
    {
        lock (_gate)
        {
            while (_own.Contains(node) && !IsEstablished)
                Monitor.Wait(_gate);
            return _own.Contains(node) ? _table[node].Releases : null;
        }
    }

    /// <summary>Waits until the members have stored a node's spending, which its own disk has already. False if the process leaves first.</summary>
    public bool WaitForMembers(int node, Spending spent)
    {
        lock (_gate)
        {
            Announce(node, spent);
            while (_own.Contains(node) && !IsConfirmed(node))
                Monitor.Wait(_gate);
            return _own.Contains(node);
        }
    }

    /// <summary>The process hosts these nodes from now on; none when it leaves.</summary>
    internal void Host(IReadOnlyList<int> nodes, int allNodes)
    {
        lock (_gate)
        {
            (_own, _allNodes) = (nodes, allNodes);
            See(null);
        }
    }

    /// <summary>Raises the spending of one of the process's nodes, and asks the members to store it.</summary>
    internal void Announce(int node, Spending spent)
    {
        lock (_gate)
        {
            if (Raise(node, spent))
                Ask();
        }
    }

    /// <summary>Whether all reachable members have stored all that a node has announced.</summary>
    internal bool IsConfirmed(int node)
    {
        lock (_gate)
            return IsEstablished && _view!.Others.Keys.All(member => !Lacks(member, node));
    }

    /// <summary>Called several times a second with the members, or with null while the process is none. Repeats open questions.</summary>
    internal void See(View? view)
    {
        lock (_gate)
        {
            // a member that is gone may have told the others something last
            if (view is null || view.Self != _view?.Self || _view.Others.Keys.Except(view.Others.Keys).Any())
                _confirmed.Clear();
            _view = view;
            Ask();
            Settle();
        }
    }

    /// <summary>Takes a line of another member; false if it is about something else.</summary>
    internal bool Hear(string text)
    {
        if (SpendingLine.Parse(text) is not { } line)
            return false;
        lock (_gate)
        {
            if (_own.Count == 0)
                return true;
            Merge(line.Entries);
            if (line.IsQuestion)
                Send(line.Sender, isQuestion: false, line.IsWhole, line.IsWhole ? _table.Keys : line.Entries.Keys);
            else
                Confirm(line);
            Settle();
        }
        return true;
    }

    private void Ask()
    {
        if (_view is null || _own.Count == 0)
            return;
        foreach (string member in _view.Others.Keys)
        {
            if (!_confirmed.ContainsKey(member))
                Send(member, isQuestion: true, isWhole: true, _table.Keys);
            else if (_own.Where(node => Lacks(member, node)).ToArray() is [_, ..] nodes)
                Send(member, isQuestion: true, isWhole: false, nodes);
        }
    }

    private void Send(string member, bool isQuestion, bool isWhole, IEnumerable<int> nodes)
    {
        Dictionary<int, Spending> entries = nodes.Where(_table.ContainsKey).ToDictionary(node => node, node => _table[node]);
        _view?.Send(member, new SpendingLine(_view.Self, isQuestion, isWhole, entries).ToString());
    }

    private void Confirm(SpendingLine answer)
    {
        if (answer.IsWhole)
            _confirmed.TryAdd(answer.Sender, []);
        if (!_confirmed.TryGetValue(answer.Sender, out Dictionary<int, long>? releases))
            return;
        foreach ((int node, Spending spent) in answer.Entries)
            releases[node] = Math.Max(releases.GetValueOrDefault(node), spent.Releases);
    }

    private bool Lacks(string member, int node) => _confirmed[member].GetValueOrDefault(node) < _table.GetValueOrDefault(node).Releases;

    /// <summary>Begins the counts of unknown nodes where everybody is there, and wakes the waiting threads.</summary>
    private void Settle()
    {
        bool hasUnknown = _own.Count > 0 && _table.Count < _allNodes;
        if (
            hasUnknown
            && HasHeardAll
            && _view!.ReachesAll
            && _view.Others.Values.SelectMany(nodes => nodes).Union(_own).Count() == _allNodes
        )
            Merge(Enumerable.Range(0, _allNodes).ToDictionary(node => node, _ => default(Spending)));
        Monitor.PulseAll(_gate);
    }

    private void Merge(IReadOnlyDictionary<int, Spending> entries)
    {
        bool hasChanged = false;
        foreach ((int node, Spending spent) in entries.Where(entry => entry.Key < _allNodes))
            hasChanged |= Raise(node, spent);
        if (hasChanged)
            store(_own[0], _table);
    }

    private bool Raise(int node, Spending spent)
    {
        bool isKnown = _table.TryGetValue(node, out Spending before);
        _table[node] = before.Max(spent);
        return !isKnown || _table[node] != before;
    }

    /// <summary>The cluster as one of its processes sees it.</summary>
    /// <param name="Self">The process's life.</param>
    /// <param name="Others">The lives of the other reachable members, with their nodes.</param>
    /// <param name="ReachesAll">Whether no member is unreachable.</param>
    /// <param name="Send">Sends a line to a life; it may be lost.</param>
    internal sealed record View(
        string Self,
        IReadOnlyDictionary<string, IReadOnlyList<int>> Others,
        bool ReachesAll,
        Action<string, string> Send
    );
}

/// <summary>What one member tells another of the privacy that nodes have spent.</summary>
/// <param name="Sender">The sender's life, without spaces.</param>
/// <param name="IsQuestion">Whether the receiver is to store the entries and answer with its own.</param>
/// <param name="IsWhole">Whether the entries are all that the sender knows.</param>
/// <param name="Entries">The spending of some nodes.</param>
internal sealed record SpendingLine(string Sender, bool IsQuestion, bool IsWhole, IReadOnlyDictionary<int, Spending> Entries)
{
    private const string Word = "spent";

    /// <summary>Reads a line of <see cref="ToString"/>; null if it is something else.</summary>
    public static SpendingLine? Parse(string line)
    {
        if (line.Split(' ') is not [Word, var sender, var mood, var extent, .. var cells])
            return null;
        Dictionary<int, Spending> entries = [];
        foreach (string cell in cells)
        {
            if (
                cell.Split(':') is not [var first, var second, var third]
                || !int.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out int node)
                || !long.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out long releases)
                || !double.TryParse(third, CultureInfo.InvariantCulture, out double epsilon)
                || double.IsNaN(epsilon)
            )
                return null;
            entries[node] = new(releases, epsilon);
        }
        return new(sender, mood == "question", extent == "whole", entries);
    }

    /// <inheritdoc/>
    public override string ToString()
    {
        IEnumerable<string> cells = Entries.Select(entry =>
            string.Create(CultureInfo.InvariantCulture, $" {entry.Key}:{entry.Value.Releases}:{entry.Value.Epsilon}")
        );
        return $"{Word} {Sender} {(IsQuestion ? "question" : "answer")} {(IsWhole ? "whole" : "part")}{string.Concat(cells)}";
    }
}
