namespace Gossip.Core;

/// <summary>Keeps what was parsed, for a command that needs the same files more than once. One thread uses it at a time.</summary>
internal sealed class ReadCache
{
    private readonly Dictionary<string, object> _parsed = [];

    /// <summary>What <paramref name="parse"/> returned when this key was first asked for.</summary>
    public T Get<T>(string key, Func<T> parse)
        where T : notnull
    {
        if (!_parsed.TryGetValue(key, out object? kept))
            _parsed[key] = kept = parse();
        return (T)kept;
    }

    /// <summary>What is kept under a key; null for nothing.</summary>
    public T? Find<T>(string key)
        where T : class => (T?)_parsed.GetValueOrDefault(key);

    /// <summary>Frees what is kept.</summary>
    public void Clear() => _parsed.Clear();
}
