using Gossip.Core;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>Where a process keeps its checkpoints by name: in a folder, or in the <see cref="PoolState"/> of a pool's member.</summary>
internal abstract class CheckpointShelf
{
    /// <summary>Where they are, for messages.</summary>
    public abstract string Place { get; }

    public static implicit operator CheckpointShelf(string folder) => new InFolder(folder);

    /// <summary>Whether there is a checkpoint, whole or not.</summary>
    public abstract bool Has(string name);

    /// <summary>The newest whole version of a checkpoint; null for none.</summary>
    public abstract BinaryReader? Open(string name);

    /// <summary>Keeps a checkpoint. Its <paramref name="progress"/> grows with the training.</summary>
    public abstract void Write(string name, double progress, Action<BinaryWriter> write);

    /// <summary>The checkpoint that each of some nodes starts from, given how one is found; null for none.</summary>
    public virtual NodeCheckpoint?[] StartsOf(IReadOnlyList<int> own, Func<int, NodeCheckpoint?> find) => [.. own.Select(find)];

    public string PlaceOf(string name) => Path.Combine(Place, name);

    private sealed class InFolder(string folder) : CheckpointShelf
    {
        public override string Place => folder;

        public override bool Has(string name) => File.Exists(PlaceOf(name));

        public override BinaryReader? Open(string name) =>
            ChecksummedFile.Newest(PlaceOf(name), PreviousOf(name)) is { } whole ? ChecksummedFile.Open(whole) : null;

        public override void Write(string name, double progress, Action<BinaryWriter> write)
        {
            Directory.CreateDirectory(folder);
            ChecksummedFile.Write(PlaceOf(name), PreviousOf(name), write);
        }

        private string PreviousOf(string name) => $"{PlaceOf(name)}.previous";
    }
}
