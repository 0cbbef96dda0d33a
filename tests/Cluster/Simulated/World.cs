using System.Collections.Concurrent;
using System.Globalization;
using Gossip.Experiments;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>
/// Runs whole processes, from their start to their result, in simulated time. Clocks, sockets, Akka's membership and the actors' threads
/// are simulated, and follow from one seed. All else is the product, which reads and writes real files.
/// </summary>
internal sealed class World : IDisposable
{
    private const int PortNumber = 4053;

    private readonly List<string> _hosts = [];
    private readonly List<string> _story = [];
    private readonly Dictionary<string, Random> _streams = [];
    private readonly ulong _seed;
    private int _numbers;

    public World(ulong seed = 1)
    {
        (_seed, Random, Membership) = (seed, new((int)seed), new(this));
        Storage = new(this);
        Membership.Gossip();
    }

    /// <summary>The address of the host that is named first.</summary>
    public static PeerAddress FirstAddress => AddressAt(0);

    public Agenda Agenda { get; } = new();

    public Membership Membership { get; }

    public Storage Storage { get; }

    public ConcurrentDictionary<PeerAddress, Port> Ports { get; } = [];

    /// <summary>For the schedule of a test.</summary>
    public Random Random { get; }

    /// <summary>Holds one folder for each host, which outlives its processes.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("gossip-world-").FullName;

    /// <summary>The seconds since the start.</summary>
    public double Now => Agenda.Now.TotalSeconds;

    /// <summary>Which hosts reach each other, by their names.</summary>
    public Func<string, string, bool> Connects { get; set; } = (_, _) => true;

    public Func<string, string, Cable> CableOf { get; set; } = (_, _) => new(Delay: 1e-3);

    /// <summary>The seconds of a node's next gradient or local round.</summary>
    public Func<int, double> WorkSeconds { get; set; } = _ => 1e-3;

    /// <summary>How many times longer the next gradient at a host takes than <see cref="WorkSeconds"/> says.</summary>
    public Func<string, double> Slowness { get; set; } = _ => 1;

    /// <summary>Whether the pass of a fit takes one gradient's seconds for each node, one after another. Else it takes no time.</summary>
    public bool ChargesPasses { get; set; }

    /// <summary>The seconds that each process at a host takes for building its first nodes.</summary>
    public Dictionary<string, double> LoadSeconds { get; } = [];

    /// <summary>How far the date of each host is ahead.</summary>
    public Dictionary<string, TimeSpan> ClockErrors { get; } = [];

    /// <summary>The second until which the gradients of each host hang.</summary>
    public Dictionary<string, double> HangsUntil { get; } = [];

    /// <summary>Whether the nodes of a process take turns on one processor. Else each has its own.</summary>
    public bool HasOneProcessorEach { get; set; }

    /// <summary>
    /// The lines that processes have sent each other beside their exchanges and sums, such as paces, orders and absences.
    /// </summary>
    public long Lines { get; set; }

    /// <summary>All that the processes have said, with the times.</summary>
    public string Story => $"GOSSIP_SEED={_seed}\n{string.Join('\n', _story)}";

    /// <summary>Runs a test in one world after another, with the seeds of <see cref="Effort.Seeds"/>.</summary>
    public static async Task Each(ulong most, Func<World, Task> test)
    {
        foreach (ulong seed in Seeds(most))
            await With(seed, test);
    }

    /// <summary>The seeds of <see cref="Effort.Seeds"/>, in order.</summary>
    public static IEnumerable<ulong> Seeds(ulong most)
    {
        ConcurrentBag<ulong> seeds = [];
        Effort.Seeds(most, seeds.Add);
        return seeds.Order();
    }

    /// <summary>Runs a test in one world. Its failure tells the world's story.</summary>
    public static async Task With(ulong seed, Func<World, Task> test)
    {
        using World world = new(seed);
        try
        {
            await test(world);
            WatchdogAttribute.Reset();
        }
        catch (Exception failure)
        {
            throw new InvalidOperationException($"{failure.Message}\n{world.Story}", failure);
        }
    }

    public int NextNumber() => Interlocked.Increment(ref _numbers);

    /// <summary>Draws for one purpose. A common stream would depend on the order of hash tables, which differs from run to run.</summary>
    public Random RandomFor(string purpose)
    {
        if (!_streams.TryGetValue(purpose, out Random? stream))
            _streams[purpose] = stream = new((int)purpose.Aggregate(_seed, (hash, letter) => Core.CounterStream.Mix(hash + letter)));
        return stream;
    }

    /// <summary>Hosts get their addresses in the order in which they are first named.</summary>
    public PeerAddress AddressOf(string host)
    {
        if (!_hosts.Contains(host))
            _hosts.Add(host);
        return AddressAt(_hosts.IndexOf(host));
    }

    public string NameAt(PeerAddress address) => _hosts.Find(host => AddressOf(host).Host == address.Host) ?? address.Host;

    /// <summary>Starts a process as <c>gossip node</c> does, at the host of its name. Without seeds, it asks the first host.</summary>
    public Process Start(Experiment experiment, GossipNodeOptions options, bool hasName = true) =>
        new(this, options, own => new(experiment, hasName ? own : own with { Name = null }));

    /// <summary>Starts a site as <c>gossip join</c> does.</summary>
    public Process Join(string invitation, GossipNodeOptions options) => new(this, options, own => GossipNode.Invited(invitation, own));

    /// <summary>Starts a process as <c>gossip node</c> does without a folder: it runs until it is stopped.</summary>
    public Process Node(Experiment experiment, string name, string nodes, string? seed = null, string? checkpoint = null) =>
        Start(
            experiment,
            new()
            {
                Name = name,
                NodeText = nodes,
                Seeds = seed is null ? null : $"{AddressOf(seed)}",
                Checkpoint = checkpoint,
                IsEndless = true,
            }
        );

    /// <summary>The options of a command that comes to a host, from a machine of its own.</summary>
    public HostOptions Command(string seed)
    {
        string name = $"visitor {NextNumber()}";
        return new()
        {
            Name = name,
            Nodes = [],
            Seeds = [AddressOf(seed)],
            Wall = new Machine(this, name),
        };
    }

    /// <summary>Finds a cluster as <c>gossip status</c>, <c>export</c> and <c>stop</c> do.</summary>
    public async Task<Visitor> Visit(string seed) =>
        new(this, (await Await(ClusterInspector.Begin(Command(seed), TimeSpan.FromSeconds(30), default))).ShouldNotBeNull());

    /// <summary>The seconds at which some process has said a line with these words.</summary>
    public IEnumerable<double> TimesOf(string words) =>
        from line in _story
        where line.Contains(words, StringComparison.Ordinal)
        select double.Parse(line[..9], CultureInfo.InvariantCulture);

    public void Note(string who, string line)
    {
        lock (_story)
            _story.Add(string.Create(CultureInfo.InvariantCulture, $"{Now, 9:F3} {who}: {line}"));
    }

    /// <summary>Lets time pass.</summary>
    public Task Run(double seconds) => Agenda.RunUntil(() => false, seconds);

    /// <summary>Lets time pass until something holds, which it must within so many simulated seconds.</summary>
    public async Task Until(Func<bool> holds, double seconds = 300)
    {
        if (!await Agenda.RunUntil(holds, seconds))
            throw new ShouldAssertException($"not within {seconds} simulated seconds");
    }

    /// <summary>Lets time pass until a task has ended.</summary>
    public async Task<T> Await<T>(Task<T> task)
    {
        await Until(() => task.IsCompleted);
        return await task;
    }

    /// <summary>Lets time pass until some processes have ended, and returns their exit codes.</summary>
    public async Task<int[]> Codes(params Process[] processes)
    {
        await Until(() => Array.TrueForAll(processes, process => process.Code is not null), seconds: 10_000);
        return [.. processes.Select(process => process.Code!.Value)];
    }

    /// <summary>Lets time pass until some processes have ended, and all with code 0.</summary>
    public async Task ShouldAllEndWell(params Process[] processes)
    {
        await Until(() => processes.All(each => each.Code == 0) || processes.Any(each => each.Code > 0), seconds: 1000);
        processes.Select(process => process.Code).ShouldAllBe(code => code == 0);
    }

    /// <summary>Lets time pass until some processes have ended, each with code 1 and a last line that says whose data it lacks.</summary>
    public async Task ShouldAllEndWithout(string lacking, params Process[] processes)
    {
        (await Codes(processes)).ShouldAllBe(code => code == 1);
        foreach (Process process in processes)
            process.Said.Split('\n')[^1].ShouldStartWith($"error: the model lacks the data of {lacking}; ");
    }

    public void Dispose()
    {
        Agenda.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private static PeerAddress AddressAt(int host) => new($"127.0.1.{101 + host}", PortNumber);
}
