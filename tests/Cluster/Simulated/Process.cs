using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Cluster.Hosting;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>A process in a <see cref="World"/>. The folders that its options name lie on the disk of its host.</summary>
internal sealed class Process
{
    private const int Killed = 137;

    private readonly World _world;
    private readonly GossipNodeOptions _options;
    private readonly Func<GossipNodeOptions, GossipNode> _make;
    private readonly Machine _machine;
    private readonly CancellationTokenSource _stop = new();
    private readonly List<string> _said = [];

    public Process(World world, GossipNodeOptions options, Func<GossipNodeOptions, GossipNode> make)
    {
        (_world, _options, _make, _machine) = (world, options, make, new(world, options.Name!));
        Directory.CreateDirectory(this[""]);
        GossipNodeOptions own = options with
        {
            Host = world.AddressOf(Name).Host,
            Port = world.AddressOf(Name).Port,
            Seeds = options.Seeds ?? $"{world.AddressOf(world.NameAt(new("127.0.1.101", 0)))}",
            Folder = options.Folder is null ? null : this[options.Folder],
            Checkpoint = options.Checkpoint is null ? null : this[options.Checkpoint],
            TimeProvider = _machine,
        };
        _machine.After(world.Random.NextDouble(), () => _ = Run(own));
    }

    public string Name => _machine.Name;

    /// <summary>The exit code; null while it runs.</summary>
    public int? Code { get; private set; }

    /// <summary>The time of the run at its last measurement; null before the first.</summary>
    public double? Time { get; private set; }

    /// <summary>The common model at that measurement.</summary>
    public double[] Model { get; private set; } = [];

    /// <summary>Its lines, with that of its failure.</summary>
    public string Said => string.Join('\n', _said);

    /// <summary>A file on the disk of its host.</summary>
    public string this[string file] => Path.Combine(_world.Folder, Name, file);

    /// <summary>Lets time pass until it has said something.</summary>
    public Task Tells(string text)
    {
        int read = 0;
        return _world.Until(() =>
        {
            while (read < _said.Count && !_said[read].Contains(text, StringComparison.Ordinal))
                read++;
            return read < _said.Count;
        });
    }

    /// <summary>Repeats the command, perhaps with other options.</summary>
    public Process StartAgain(Func<GossipNodeOptions, GossipNodeOptions>? change = null) =>
        new(_world, change?.Invoke(_options) ?? _options, _make);

    /// <summary>As SIGTERM.</summary>
    public void Interrupt() => _machine.After(0, _stop.Cancel);

    /// <summary>As SIGSTOP, and SIGCONT after so many seconds.</summary>
    public void Stop(double seconds)
    {
        _world.Note(Name, $"(stopped for {seconds:0.##} s)");
        _machine.Stop(seconds);
    }

    /// <summary>As SIGKILL. Its open files and locks stay with its objects, so the host goes on with a copy of the disk.</summary>
    public void Kill()
    {
        if (Code is not null)
            return;
        End(Killed);
        string old = Path.Combine(_world.Folder, $"killed-{_world.NextNumber()}");
        Directory.Move(this[""], old);
        Directory.CreateDirectory(this[""]);
        foreach (string path in Directory.EnumerateFileSystemEntries(old, "*", SearchOption.AllDirectories))
        {
            string copy = this[Path.GetRelativePath(old, path)];
            if (Directory.Exists(path))
                Directory.CreateDirectory(copy);
            else if (!path.EndsWith(".lock", StringComparison.Ordinal))
                File.Copy(path, copy);
        }
    }

    private async Task Run(GossipNodeOptions options)
    {
        ProcessObserver observer = new(Say) { Measured = sight => (Time, Model) = (sight.Progress.Time, [.. sight.Parameters]) };
        try
        {
            ProcessEnd end = await _make(options).Run(observer, _stop.Token);
            End(end.Failure?.Code ?? 0, end.Failure?.Line);
        }
        catch (Exception cause)
        {
            bool isExpected = cause is InputException or RunFailedException;
            End(
                cause is InputException ? 2
                    : isExpected ? 1
                    : 134,
                isExpected ? cause.Message : $"{cause}"
            );
        }
    }

    private void Say(string line)
    {
        _said.Add(line);
        _world.Note(Name, line);
    }

    private void End(int code, string? line = null)
    {
        if (line is not null)
            Say(line);
        _world.Note(Name, $"(ended with code {Code = code})");
        _machine.End();
    }
}
