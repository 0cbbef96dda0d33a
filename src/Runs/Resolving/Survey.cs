using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives;

namespace Gossip.Runs.Resolving;

/// <summary>Reads the rows that defaults depend on. It keeps their cells for the set-up, so that no file is parsed twice.</summary>
/// <param name="reading">Who looks on; null for nobody.</param>
internal sealed class Survey(ReadOptions? reading = null)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, TableFacts> _facts = [];
    private readonly Dictionary<string, (long Bytes, DateTime Written)> _stamps = [];
    private ReadCache? _parsed;

    /// <summary>The question that has ended the last reading of the file; null for none.</summary>
    public DataQuestion? OpenQuestion { get; set; }

    /// <summary>Whether the rows here may stand for those of all nodes, since one process resolves the defaults for all.</summary>
    public bool StandsForAll { get; set; }

    public TableFacts FactsOf(DataSource source, ColumnOptions options)
    {
        using Lock.Scope alone = _gate.EnterScope();
        string key = $"{string.Join('\n', source.Files)}\n{options}";
        if (_facts.TryGetValue(key, out TableFacts? known))
            return known;
        foreach (string file in source.Files)
            _stamps.TryAdd(file, StampOf(file));
        return _facts[key] = TableFacts.Of(source, options, (reading ?? new()) with { Cache = _parsed ??= new() });
    }

    /// <summary>Gives the cells away, once. It is null where there are none, or a file has changed since.</summary>
    public ReadCache? TakeParsed()
    {
        using Lock.Scope alone = _gate.EnterScope();
        (ReadCache? parsed, _parsed) = (_parsed, null);
        return parsed is not null && _stamps.All(file => file.Value == StampOf(file.Key)) ? parsed : null;
    }

    /// <summary>A pipe and a folder of parts have no length, and count as unchanged.</summary>
    private static (long, DateTime) StampOf(string file) =>
        TableSize.LengthOf(file) is > 0 and var bytes ? (bytes, File.GetLastWriteTimeUtc(file)) : default;
}
