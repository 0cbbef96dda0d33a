using System.Text.RegularExpressions;
using Gossip.Cli;
using Gossip.Cli.Commands;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>A process in a <see cref="World"/>. The folders that its options name lie on the disk of its host.</summary>
internal sealed class Process
{
    private const int Killed = 137;

    private readonly World _world;
    private readonly GossipNodeOptions _options;
    private readonly Func<GossipNodeOptions, GossipNode> _make;
    private readonly Machine _machine;
    private readonly Action _interrupt;
    private readonly List<string> _said = [];
    private int _measurements;
    private MemberSight? _sight;
    private ClusterHost? _host;

    public Process(World world, GossipNodeOptions options, Func<GossipNodeOptions, GossipNode> make)
    {
        (_world, _options, _make, _machine) = (world, options, make, new(world, options.Name!));
        Directory.CreateDirectory(this[""]);
        GossipNodeOptions own = options with
        {
            Host = world.AddressOf(Name).Host,
            Port = world.AddressOf(Name).Port,
            Seeds = options.Seeds ?? $"{World.FirstAddress}",
            Folder = options.Folder is null ? null : this[options.Folder],
            Checkpoint = options.Checkpoint is null ? null : this[options.Checkpoint],
            Data = options.Data is null ? null : this[options.Data],
            TimeProvider = _machine,
        };
        CancellationTokenSource stop = new();
        _interrupt = stop.Cancel;
        _machine.After(world.Random.NextDouble(), () => _ = Run(own, stop.Token));
    }

    public string Name => _machine.Name;

    /// <summary>The exit code; null while it runs.</summary>
    public int? Code { get; private set; }

    /// <summary>The time of the run at its last measurement; null before the first.</summary>
    public double? Time { get; private set; }

    /// <summary>The common model at that measurement.</summary>
    public double[] Model { get; private set; } = [];

    /// <summary>The same in the units of the data, with its intercept last.</summary>
    public double[] Coefficients => _sight!.Model is { } model ? [.. model.Terms[0].Coefficients, model.Terms[0].Intercept] : [];

    /// <inheritdoc cref="LiveHost.Stage"/>
    public Methods.Linear.AdaptiveStage? Stage => (_host as LiveHost)?.Stage;

    /// <summary>Called after each measurement that has a model.</summary>
    public Action? Measured { get; set; }

    /// <summary>The digest of its experiment, as its checkpoints have it.</summary>
    public ReadOnlyMemory<byte> Digest { get; private set; }

    /// <summary>What the command would have printed, with the lines of progress. Paths begin at the disk of its host.</summary>
    public string Said => string.Join('\n', _said);

    /// <summary>A file on the disk of its host.</summary>
    public string this[string file] => Path.Combine(_world.Folder, Name, file);

    /// <summary>The last line that it has said with some beginning.</summary>
    public string LastLine(string beginning) => _said.FindLast(line => line.StartsWith(beginning, StringComparison.Ordinal))!;

    /// <summary>Lets time pass until it has said a line that matches a pattern.</summary>
    public async Task Tells(string pattern)
    {
        int read = 0;
        await _world.Until(() => HasSaid() || Code is not null);
        HasSaid().ShouldBeTrue($"{Name} has ended without a line like '{pattern}'");

        bool HasSaid()
        {
            while (read < _said.Count && !Regex.IsMatch(_said[read], pattern))
                read++;
            return read < _said.Count;
        }
    }

    /// <summary>Lets time pass until it has ended, and returns its exit code.</summary>
    public async Task<int> Ends() => (await _world.Codes(this))[0];

    /// <summary>Lets time pass until it has taken so many further measurements.</summary>
    public async Task Measures(int count = 1)
    {
        int goal = _measurements + count;
        await _world.Until(() => _measurements >= goal || Code is not null);
        _measurements.ShouldBeGreaterThanOrEqualTo(goal, $"{Name} has ended");
    }

    /// <summary>Repeats the command, perhaps with other options.</summary>
    public Process StartAgain(Func<GossipNodeOptions, GossipNodeOptions>? change = null) =>
        new(_world, change?.Invoke(_options) ?? _options, _make);

    /// <summary>As SIGTERM.</summary>
    public void Interrupt() => _machine.After(0, _interrupt);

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

    private async Task Run(GossipNodeOptions options, CancellationToken stop)
    {
        Observer observer = new(this) { Measured = See };
        try
        {
            ProcessEnd end = await _make(options).Run(observer, stop);
            End(end.Failure?.Code ?? Conclude(end, options.Folder), end.Failure?.Line);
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

    private void See(MemberSight sight)
    {
        (Time, Model) = (sight.Progress.Time, [.. sight.Parameters]);
        _measurements++;
        if (Model.Length == 0)
            return;
        _sight = sight;
        Measured?.Invoke();
    }

    private int Conclude(ProcessEnd end, string? folder)
    {
        if (folder is null)
            return ExitCode.Done;
        if (end.Work is not { Summary: not null } work)
            return ExitCode.Interrupted;
        using StringWriter console = new();
        int code = ClusterProcess.Conclude(work, folder, console, console);
        foreach (string line in console.ToString().TrimEnd().Split(Environment.NewLine))
            Say(line);
        return code;
    }

    private void Say(string line)
    {
        line = line.Replace(this[""] + Path.DirectorySeparatorChar, "", StringComparison.Ordinal);
        _said.Add(line);
        _world.Note(Name, line);
    }

    private void End(int code, string? line = null)
    {
        if (line is not null)
            Say($"error: {line}");
        _world.Note(Name, $"(ended with code {Code = code})");
        _machine.End();
    }

    private sealed class Observer(Process process) : ProcessObserver(process.Say)
    {
        private double _loading = process._world.LoadSeconds.GetValueOrDefault(process.Name);

        public override T Show<T>(Func<Action<string>, T> work)
        {
            if (Interlocked.Exchange(ref _loading, 0) is > 0 and var seconds)
                process._machine.Wait(Task.Delay(TimeSpan.FromSeconds(seconds), process._machine));
            return base.Show(work);
        }

        /// <summary>These lines are too many for the world's story.</summary>
        public override void Progress(string line) => process._said.Add(line);

        public override IAsyncDisposable? Watch(NodeSetup setup, HostOptions options, ClusterHost host)
        {
            process._host = host;
            process.Digest = setup.Live?.Digest ?? default;
            return null;
        }
    }
}
