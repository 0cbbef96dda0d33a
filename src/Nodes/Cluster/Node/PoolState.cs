using System.Collections.Concurrent;
using Gossip.Core;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// What a member of a pool knows of the run, in memory: checkpoints, measurements and decisions. Each part has a name and a progress, and
/// the further one holds. So the states of members, and the snapshots that they have left, merge in any order. For several threads.
/// </summary>
/// <param name="nodes">The number of all nodes.</param>
/// <param name="needsEachNode">Whether no node can go on from the checkpoint of another, as a learner cannot in its own stream.</param>
internal sealed class PoolState(int nodes, bool needsEachNode) : CheckpointShelf
{
    /// <summary>
    /// The checkpoints of all nodes are passed on while they have no more bytes together. Of larger ones, the furthest is.
    /// </summary>
    private const long Small = 4 << 20;

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<string, Part> _parts = [];
    private TaskCompletionSource _advanced = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public override string Place => "the pool's state";

    public bool NeedsEachNode => needsEachNode;

    public bool HasModel => _parts.Values.Any(part => part.IsModel);

    /// <summary>Done when the model has next come further.</summary>
    public Task Advanced => _advanced.Task;

    /// <summary>Counts the changes of all parts.</summary>
    public long Version { get; private set; }

    /// <summary>The progress of each part.</summary>
    public Dictionary<string, double> Progress => _parts.ToDictionary(part => part.Key, part => part.Value.Progress);

    public override bool Has(string name) => _parts.ContainsKey(name);

    /// <summary>−1 for a part that it lacks.</summary>
    public double ProgressOf(string name) => _parts.GetValueOrDefault(name)?.Progress ?? -1;

    public override BinaryReader? Open(string name) => _parts.GetValueOrDefault(name) is { } part ? new(part.Content.Value.Open()) : null;

    /// <summary>The bytes of a part; null for none.</summary>
    public Blob? ContentOf(string name) => _parts.GetValueOrDefault(name)?.Content.Value;

    /// <summary>The bytes of a small part; null for none.</summary>
    public byte[]? Read(string name) => _parts.GetValueOrDefault(name)?.Content.Value.ToArray();

    public override void Write(string name, double progress, Action<BinaryWriter> write) =>
        Put(new(name, progress, new(Blob.Of(write))) { IsModel = true });

    public override NodeCheckpoint?[] StartsOf(IReadOnlyList<int> own, Func<int, NodeCheckpoint?> find) =>
        NodeCheckpoint.Inherit(this, own, nodes, find);

    /// <summary>Keeps a part whose bytes are made only when somebody needs them.</summary>
    public void Keep(string name, double progress, Func<byte[]> content, bool isModel = false) =>
        Put(new(name, progress, new(() => Blob.Of(to => to.Write(content())))) { IsModel = isModel });

    /// <summary>Takes a part, unless its own has come further.</summary>
    public void Put(Part part)
    {
        lock (_gate)
        {
            double before = ProgressOf(part.Name);
            if (part.Progress < before)
                return;
            _parts[part.Name] = part;
            Version++;
            if (part.IsModel && part.Progress > before)
                Interlocked.Exchange(ref _advanced, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
        }
    }

    /// <summary>Whether a part of so many bytes adds anything to a state whose parts have some progress.</summary>
    public bool Adds(string name, double progress, long bytes, IReadOnlyDictionary<string, double> known) =>
        progress > (StandsForAll(name, bytes) ? FurthestNode(known) : known.GetValueOrDefault(name, -1));

    /// <summary>The parts that add to a state whose parts have some progress.</summary>
    public Part[] NewsFor(IReadOnlyDictionary<string, double> known)
    {
        Dictionary<string, double> given = new(known);
        List<Part> news = [];
        foreach (Part part in _parts.Values.OrderByDescending(part => part.Progress).ThenBy(part => part.Name, StringComparer.Ordinal))
        {
            if (!Adds(part.Name, part.Progress, IsOfNode(part.Name) ? part.Content.Value.Length : 0, given))
                continue;
            given[part.Name] = part.Progress;
            news.Add(part);
        }
        return [.. news];
    }

    /// <summary>Frees the large checkpoints of other members' nodes, except the furthest.</summary>
    public void KeepFor(IEnumerable<int> own)
    {
        HashSet<string> needed =
        [
            .. own.Select(NodeCheckpoint.NameOf),
            .. NewsFor(new Dictionary<string, double>()).Select(part => part.Name),
        ];
        foreach (KeyValuePair<string, Part> part in _parts.Where(part => IsOfNode(part.Key) && !needed.Contains(part.Key)))
            _parts.TryRemove(part);
    }

    private static bool IsOfNode(string name) => name.StartsWith("node-", StringComparison.Ordinal);

    private static double FurthestNode(IReadOnlyDictionary<string, double> known) =>
        known.Where(part => IsOfNode(part.Key)).Select(part => part.Value).DefaultIfEmpty(-1).Max();

    private bool StandsForAll(string name, long bytes) => IsOfNode(name) && !needsEachNode && bytes * nodes > Small;

    /// <summary>One named part of the state.</summary>
    public sealed record Part(string Name, double Progress, Lazy<Blob> Content)
    {
        /// <summary>Whether it holds a model, so that a snapshot should follow.</summary>
        public bool IsModel { get; init; }
    }
}
