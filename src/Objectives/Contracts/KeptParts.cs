using Gossip.Data.Tables;

namespace Gossip.Objectives.Contracts;

/// <summary>
/// The costly parts that a member of a pool keeps from one set of nodes to the next, such as prepared rows and their copies on a device.
/// The builders run anew for each set, and ask here before they make a part. A part stays as long as its node, or as the run's inputs.
/// </summary>
internal sealed class KeptParts
{
    private const string Probe = "probe of ";

    private readonly Lock _gate = new();
    private readonly Dictionary<(string Name, int? Node), Part> _parts = [];
    private readonly List<IFreesRows> _lent = [];
    private HashSet<int> _nodes = [];

    /// <summary>Keeps nothing, as outside a pool.</summary>
    public static KeptParts None { get; } = new();

    public bool IsNone => this == None;

    /// <summary>The most nodes that the member can hold.</summary>
    public int Most { get; set; } = int.MaxValue;

    /// <summary>The part that was made under a name before, or else a new one. Parts of other members' nodes are not kept.</summary>
    /// <param name="name">Tells the part from others of the same node.</param>
    /// <param name="node">The node that the part belongs to; null for a part of the whole run.</param>
    /// <param name="make">Makes the part.</param>
    /// <param name="rowsOf">The rows to free when the part is given up; null for none.</param>
    public T Of<T>(string name, int? node, Func<T> make, Func<T, IEnumerable<IFreesRows>>? rowsOf = null)
    {
        lock (_gate)
            if (_parts.TryGetValue((name, node), out Part? kept))
                return (T)kept.Value!;
        // A builder may wait for other members here, so it holds no lock.
        T made = make();
        lock (_gate)
            if (!IsNone && Stays(node))
                _parts[(name, node)] = new(made, [.. rowsOf?.Invoke(made) ?? []]);
        return made;
    }

    /// <summary>What the user's code has answered for a node when it was first probed. Each probe takes several gradients.</summary>
    public T Probed<T>(string name, int node, Func<T> probe) => Of(Probe + name, node, probe);

    /// <summary>Forgets these answers, since the code is loaded anew.</summary>
    public void GiveUpProbes() => GiveUp(key => key.Name.StartsWith(Probe, StringComparison.Ordinal));

    public bool Has(string name, int? node)
    {
        lock (_gate)
            return _parts.ContainsKey((name, node));
    }

    /// <summary>Takes the member's next nodes, and frees the parts of all others.</summary>
    public void KeepFor(IEnumerable<int> nodes)
    {
        lock (_gate)
            _nodes = [.. nodes];
        GiveUp(key => !Stays(key.Node));
    }

    /// <summary>Frees one part of the whole run.</summary>
    public void GiveUp(string name) => GiveUp(key => key == (name, null));

    /// <summary>Notes rows that only the set-up needs, unless a kept part has them too.</summary>
    public void Lend(IFreesRows rows)
    {
        lock (_gate)
            if (!IsNone)
                _lent.Add(rows);
    }

    /// <summary>Frees those rows, the last ones first.</summary>
    public void EndSetUp()
    {
        IFreesRows[] lent;
        lock (_gate)
        {
            lent = [.. Enumerable.Reverse(_lent)];
            _lent.Clear();
        }
        FreeOthers(lent);
    }

    /// <summary>Frees all parts.</summary>
    public void Clear() => GiveUp(_ => true);

    /// <summary>Frees some rows, except those of kept parts.</summary>
    public void FreeOthers(IEnumerable<IFreesRows> rows)
    {
        HashSet<IFreesRows> kept;
        lock (_gate)
            kept = [.. _parts.Values.SelectMany(part => part.Rows)];
        foreach (IFreesRows other in rows.Except(kept))
            other.FreeRows();
    }

    private bool Stays(int? node) => node is null || _nodes.Contains(node.Value);

    private void GiveUp(Func<(string Name, int? Node), bool> goes)
    {
        List<IFreesRows> rows = [];
        lock (_gate)
        {
            foreach ((string Name, int? Node) key in _parts.Keys.Where(goes).ToList())
            {
                rows.AddRange(_parts[key].Rows);
                _parts.Remove(key);
            }
        }
        FreeOthers(rows);
    }

    private sealed record Part(object? Value, IFreesRows[] Rows);
}
