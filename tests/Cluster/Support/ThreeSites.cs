using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Three sites with a table each. Where namespaces can be made, each site has a network of its own, with a cable to each other site, and
/// sees no folder of the others; else they share loopback.
/// </summary>
internal sealed class ThreeSites : IDisposable
{
    public static readonly string[] Names = ["bern", "graz", "oslo"];

    private static int s_made;

    private readonly Lab _lab = new();
    private readonly List<Running> _started = [];
    private readonly string? _spaces;
    private readonly int _port = 4053;

    public ThreeSites(bool apart)
    {
        Directory.CreateDirectory(_lab["tables"]);
        foreach (string name in Names)
        {
            string[] lines = File.ReadAllLines(Repository.PathOf($"examples/sites/tables/{name}.csv"));
            // The last site saves its columns in the opposite order.
            string table = string.Concat(
                lines.Select(line => (name == "oslo" ? string.Join(',', line.Split(',').Reverse()) : line) + "\n")
            );
            _lab.Write($"tables/{name}.csv", table);
            _lab.Write($"{name}/patients.csv", table);
        }
        if (apart)
            Wire(_spaces = $"gossip-site{Environment.ProcessId}-{Interlocked.Increment(ref s_made)}");
        else
            _port = Ports.Reserve();
    }

    public string this[string file] => _lab[file];

    /// <summary>The file in each site's folder that it joins with.</summary>
    public string Data { get; init; } = "patients.csv";

    private string Seed => $"{(_spaces is null ? "127.0.0.1" : AddressOf(0))}:{_port}";

    /// <summary>Runs a command beside the tables of all sites.</summary>
    public Running Start(params string[] arguments) => _lab.Start(arguments);

    /// <summary>Writes an experiment, and gives each site the invitation to it.</summary>
    public void Invite(string experiment)
    {
        _lab.Write("run.yaml", experiment);
        Running invite = Start("invite", "run.yaml", "--seeds", Seed, "--out", "study.gossip");
        invite.Code().ShouldBe(0, invite.Said);
        foreach (string name in Names)
            File.Copy(_lab["study.gossip"], _lab[$"{name}/study.gossip"], overwrite: true);
    }

    public Running Join(string name, params string[] more)
    {
        string[] port = name == Names[0] ? ["--port", $"{_port}"] : [];
        string[] join = ["join", "study.gossip", "--data", Data, "--name", name, "--out", "out", .. port, .. more];
        const string CoverOthers = """mount --bind "$0" "$0/.." && cd "$(dirname "$0")" && exec "$@" """;
        string[] inside = _spaces is null ? [] : ["ip", "netns", "exec", $"{_spaces}-{name}", "sh", "-c", CoverOthers, _lab[name]];
        _started.Add(new(_lab[name], new Dictionary<string, string>(), join, inside));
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

    /// <summary>Sets the cables of a site in a network of its own "up" or "down".</summary>
    public void SetCables(string name, string state)
    {
        foreach (int other in Enumerable.Range(0, Names.Length).Where(site => Names[site] != name))
            Spaces.Ip($"-n {_spaces}-{name} link set to{other} {state}");
    }

    public JsonNode Json(string file) => JsonNode.Parse(File.ReadAllText(_lab[file]))!;

    /// <summary>The one text that some sites have as their model.</summary>
    public string TheModel(params string[] names) =>
        names.Select(name => File.ReadAllText(_lab[$"{name}/out/model.json"])).Distinct().ShouldHaveSingleItem();

    /// <summary>The parameters of a linear model for standardised features, in which errors are measured.</summary>
    public double[] Parameters(string folder)
    {
        JsonNode model = Json($"{folder}/model.json");
        JsonNode output = model["outputs"]![0]!;
        (JsonNode shifts, JsonNode factors) = (model["preparation"]!["subtracted"]!, model["preparation"]!["then_multiplied_by"]!);
        KeyValuePair<string, JsonNode?>[] coefficients = [.. output["coefficients"]!.AsObject()];
        double intercept = (double)output["intercept"]! + coefficients.Sum(each => (double)each.Value! * (double)shifts[each.Key]!);
        return [intercept, .. coefficients.Select(each => (double)each.Value! / (double)factors[each.Key]!)];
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
