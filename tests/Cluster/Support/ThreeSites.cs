namespace Gossip.Cluster.Tests;

/// <summary>
/// Three real sites. Where namespaces can be made, each site has a network of its own, with a cable to each other site, and
/// sees no folder of the others; else they share loopback.
/// </summary>
internal sealed class ThreeSites : SiteFolders, IDisposable
{
    private static int s_made;

    private readonly Lab _lab;
    private readonly List<Running> _started = [];
    private readonly string? _spaces;
    private readonly int _port = 4053;

    public ThreeSites(bool apart)
        : this(new(), apart) { }

    private ThreeSites(Lab lab, bool apart)
        : base(lab.Folder)
    {
        _lab = lab;
        if (apart)
            Wire(_spaces = $"gossip-site{Environment.ProcessId}-{Interlocked.Increment(ref s_made)}");
        else
            _port = Ports.Reserve();
    }

    protected override string Seed => $"{(_spaces is null ? "127.0.0.1" : AddressOf(0))}:{_port}";

    /// <summary>Runs a command beside the tables of all sites.</summary>
    public Running Start(params string[] arguments) => _lab.Start(arguments);

    public Running Join(string name)
    {
        string[] port = name == Names[0] ? ["--port", $"{_port}"] : [];
        return StartAt(name, ["join", "study.gossip", "--data", Data, "--name", name, "--out", "out", .. port]);
    }

    /// <summary>Runs a command at a site, perhaps through a wrapper.</summary>
    public Running StartAt(string name, string[] arguments, params string[] wrapper)
    {
        const string CoverOthers = """mount --bind "$0" "$0/.." && cd "$(dirname "$0")" && exec "$@" """;
        string[] inside = _spaces is null ? [] : ["ip", "netns", "exec", $"{_spaces}-{name}", "sh", "-c", CoverOthers, _lab[name]];
        _started.Add(new(_lab[name], new Dictionary<string, string>(), arguments, [.. inside, .. wrapper]));
        return _started[^1];
    }

    /// <summary>Waits until a site has its first measurement.</summary>
    public void WaitForTraining(string name)
    {
        string metrics = _lab[$"{name}/out/metrics.csv"];
        Wait.Until(() => File.Exists(metrics) && File.ReadAllLines(metrics).Length > 1, 60, Said);
    }

    public void ShouldAllEndWell(params Running[] processes)
    {
        Wait.Until(() => processes.All(each => each.HasEnded) || processes.Any(each => each.HasEnded && each.Code() != 0), 60, Said);
        foreach (Running process in processes.Where(each => each.HasEnded))
            process.Code().ShouldBe(0, Said());
    }

    public void Dispose()
    {
        foreach (Running running in _started)
            running.Dispose();
        foreach (string name in _spaces is null ? [] : Names)
            Spaces.Ip($"netns delete {_spaces}-{name}");
        _lab.Dispose();
    }

    private string Said() => string.Join("\n\n", _started.Select(site => site.Said));

    private static string AddressOf(int site) => $"10.77.0.{site + 1}";

    private static void Wire(string spaces)
    {
        foreach (string name in Names)
        {
            Spaces.Ip($"netns add {spaces}-{name}");
            Spaces.Ip($"-n {spaces}-{name} link set lo up");
        }
        foreach ((int a, int b) in new[] { (0, 1), (0, 2), (1, 2) })
        {
            Spaces.Ip($"-n {spaces}-{Names[a]} link add to{b} type veth peer name to{a} netns {spaces}-{Names[b]}");
            foreach ((int here, int there) in new[] { (a, b), (b, a) })
            {
                Spaces.Ip($"-n {spaces}-{Names[here]} addr add {AddressOf(here)} peer {AddressOf(there)} dev to{there}");
                Spaces.Ip($"-n {spaces}-{Names[here]} link set to{there} up");
            }
        }
    }
}
