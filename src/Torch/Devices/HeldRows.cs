namespace Gossip.Torch.Devices;

/// <summary>
/// A node's rows in the memory of libtorch. They are loaded at their first use. Once they are given up, the last thread that uses them
/// frees them, so nobody waits for a kernel that hangs.
/// </summary>
/// <param name="load">Loads the rows, also for a use that begins after they were freed.</param>
internal sealed class HeldRows<T>(Func<T> load)
    where T : IDisposable
{
    private readonly Lock _gate = new();
    private Lazy<T>? _rows;
    private int _users;
    private bool _isGivenUp;

    /// <summary>The rows. A caller that may meet <see cref="Free"/> calls <see cref="Keep"/> first.</summary>
    public T Value => LazyInitializer.EnsureInitialized(ref _rows, () => new(load)).Value;

    /// <summary>Keeps the rows from being freed, until the result is disposed of.</summary>
    public Use Keep()
    {
        lock (_gate)
            _users++;
        return new(this);
    }

    public void Free()
    {
        using Use last = Keep();
        lock (_gate)
            _isGivenUp = true;
    }

    private void EndUse()
    {
        lock (_gate)
        {
            if (--_users > 0 || !_isGivenUp)
                return;
            if (_rows is { IsValueCreated: true })
                _rows.Value.Dispose();
            _rows = null;
        }
    }

    internal readonly struct Use(HeldRows<T> rows) : IDisposable
    {
        public void Dispose() => rows.EndUse();
    }
}
