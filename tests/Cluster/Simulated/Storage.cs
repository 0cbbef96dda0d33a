using Gossip.Nodes.Cluster;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>The shared folders of a <see cref="World"/>. They hold real files, but may be gone or full, or act as a bucket does.</summary>
internal sealed class Storage(World world)
{
    /// <summary>Who has written each file, and when.</summary>
    private readonly Dictionary<string, (string Host, double At)> _written = [];

    /// <summary>The second until which no folder can be used.</summary>
    public double GoneUntil { get; set; }

    /// <summary>The second until which calls block, in the folders whose paths end in some way.</summary>
    public (string Ending, double Until) Silent { get; set; } = ("", 0);

    /// <summary>The files that are listed, but cannot be read.</summary>
    public HashSet<string> Unreadable { get; } = [];

    /// <summary>The second until which no file can be written.</summary>
    public double FullUntil { get; set; }

    /// <summary>The seconds after which other hosts see a new file.</summary>
    public double Lateness { get; set; }

    /// <summary>The names under which a file has been written more than once.</summary>
    public HashSet<string> Rewritten { get; } = [];

    /// <summary>Whether every host can see whose the folders are.</summary>
    public bool ShowsOwner()
    {
        lock (_written)
            return _written.Any(file => file.Key.EndsWith(".gossip-inputs") && File.Exists(file.Key) && Now >= file.Value.At + Lateness);
    }

    public SharedFolder Mount(Machine machine, string path) => new Mounted(this, machine, path);

    private double Now => world.Now;

    private sealed class Mounted(Storage storage, Machine machine, string path) : SharedFolder(path)
    {
        public override string[] List()
        {
            RequireMounted();
            return [.. base.List().Where(IsSeen).Order(StringComparer.Ordinal)];
        }

        public override Stream? Open(string name)
        {
            RequireMounted();
            if (storage.Unreadable.Contains(PathOf(name)))
                throw new IOException("Input/output error");
            return IsSeen(name) ? base.Open(name) : null;
        }

        /// <summary>A bucket takes the later of two files whose writers have not seen each other.</summary>
        public override void Create(string name, Action<Stream> write)
        {
            RequireMounted();
            if (storage.Now < storage.FullUntil)
                throw new IOException("No space left on device");
            if (!IsSeen(name))
                base.Delete(name);
            base.Create(name, write);
            lock (storage._written)
            {
                if (storage._written.ContainsKey(PathOf(name)))
                    storage.Rewritten.Add(name);
                storage._written[PathOf(name)] = (machine.Name, storage.Now);
            }
        }

        public override void Delete(string name)
        {
            RequireMounted();
            if (IsSeen(name))
                base.Delete(name);
        }

        private string PathOf(string name) => System.IO.Path.Combine(Path, name);

        private bool IsSeen(string name)
        {
            lock (storage._written)
                return !storage._written.TryGetValue(PathOf(name), out var file)
                    || file.Host == machine.Name
                    || storage.Now >= file.At + storage.Lateness;
        }

        private void RequireMounted()
        {
            if (storage.Silent is var (ending, until) && Path.EndsWith(ending, StringComparison.Ordinal) && storage.Now < until)
                machine.Wait(Task.Delay(TimeSpan.FromSeconds(until - storage.Now), machine));
            if (storage.Now < storage.GoneUntil)
                throw new IOException("Transport endpoint is not connected");
        }
    }
}
