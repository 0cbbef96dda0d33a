using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Gossip.Peers;

/// <summary>The memory that a node shares with its driver. One task at a time holds a fragment, and the driver has at most one order for it.</summary>
internal sealed class Mirror(Fragments fragments, IPeerDriver driver)
{
    private readonly bool[] _isHeld = new bool[fragments.Count];
    private readonly bool[] _isCurrent = new bool[fragments.Count];
    private readonly byte[]?[] _hashes = new byte[fragments.Count][];
    private readonly Dictionary<int, (Action Then, double At, bool MakesCurrent)> _orders = [];

    public Fragments Fragments => fragments;

    /// <summary>The node's time in seconds.</summary>
    public double Now { get; set; }

    /// <summary>Whether the loop has ended. A fragment that has been read or written since then stays as the model has it.</summary>
    public bool IsStill { get; set; }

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
        _orders.Add(fragment, (then, Now, IsStill && order != DriverOrder.Add));
        (_isCurrent[fragment], _hashes[fragment]) = (false, null);
        driver.Order(order, fragment, fragments[fragment].Offset, fragments[fragment].Count);
    }

    /// <summary>Brings the model's numbers into the mirror, and goes on with <paramref name="then"/>; false if a task holds the fragment.</summary>
    public bool TryRead(int fragment, Action<int> then)
    {
        if (!TryHold(fragment))
            return false;
        if (_isCurrent[fragment])
            GoOn();
        else
            Order(DriverOrder.Copy, fragment, GoOn);
        return true;

        void GoOn()
        {
            Release(fragment);
            then(fragment);
        }
    }

    /// <summary>Replaces the model's numbers of a free fragment, and goes on with <paramref name="then"/>.</summary>
    public void Write(int fragment, ReadOnlySpan<float> numbers, byte[] hash, Action then)
    {
        TryHold(fragment);
        numbers.CopyTo(this[fragment]);
        Order(DriverOrder.Set, fragment, () =>
        {
            Release(fragment);
            then();
        });
        _hashes[fragment] = hash;
    }

    /// <summary>The SHA-256 of a fragment that has been read or written.</summary>
    public byte[] HashOf(int fragment) => _hashes[fragment] ??= SHA256.HashData(MemoryMarshal.AsBytes(this[fragment]));

    /// <summary>Whether others may take a fragment. Statistics may hold masks of infinities on purpose.</summary>
    public bool IsSound(int fragment) =>
        fragment < fragments.Mixed ? GridCode.IsFinite(this[fragment]) : !this[fragment].Contains(float.NaN);

    public bool IsOrdered(int fragment) => _orders.ContainsKey(fragment);

    /// <summary>The driver has carried out its order for a fragment.</summary>
    public void Done(int fragment)
    {
        if (!_orders.Remove(fragment, out (Action Then, double, bool MakesCurrent) order))
            return;
        _isCurrent[fragment] = order.MakesCurrent;
        order.Then();
    }
}
