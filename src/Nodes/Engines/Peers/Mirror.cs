namespace Gossip.Nodes.Engines.Peers;

/// <summary>The memory that a node shares with its driver. One task at a time holds a fragment, and the driver has at most one order for it.</summary>
internal sealed class Mirror(Fragments fragments, IPeerDriver driver)
{
    private readonly bool[] _isHeld = new bool[fragments.Count];
    private readonly Dictionary<int, (Action Then, double At)> _orders = [];

    public Fragments Fragments => fragments;

    /// <summary>The node's time in seconds.</summary>
    public double Now { get; set; }

    /// <summary>Whether no task holds any fragment.</summary>
    public bool IsIdle => Array.IndexOf(_isHeld, true) < 0;

    /// <summary>Seconds for which the oldest order has been waiting for the driver.</summary>
    public double Delay => _orders.Count == 0 ? 0 : Now - _orders.Values.Min(order => order.At);

    public Span<float> this[int fragment] => driver.Mirror(fragments[fragment].Offset, fragments[fragment].Count);

    public bool IsFree(int fragment) => !_isHeld[fragment];

    public bool TryHold(int fragment) => IsFree(fragment) && (_isHeld[fragment] = true);

    public void Release(int fragment) => _isHeld[fragment] = false;

    /// <summary>Gives the driver an order for a fragment that is held, and goes on with <paramref name="then"/> when it is done.</summary>
    public void Order(DriverOrder order, int fragment, Action then)
    {
        _orders.Add(fragment, (then, Now));
        driver.Order(order, fragment, fragments[fragment].Offset, fragments[fragment].Count);
    }

    public bool IsOrdered(int fragment) => _orders.ContainsKey(fragment);

    /// <summary>The driver has carried out its order for a fragment.</summary>
    public void Done(int fragment)
    {
        if (_orders.Remove(fragment, out (Action Then, double) order))
            order.Then();
    }
}
