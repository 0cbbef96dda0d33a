using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Cluster.Tests;

public sealed class A_network_that_parts : IDisposable
{
    private static readonly Dictionary<string, string> Secret = new() { ["GOSSIP_SECRET"] = "parted for a while" };
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public async Task Goes_on_where_most_are_and_heals()
    {
        if (Spaces.Missing() is { } why) Assert.Skip(why);
        _lab.KeepNoPlaces();
        using Spaces spaces = new();
        Running first = Node("lab.yaml", spaces.A, Spaces.AddressOfA, "0-2", null);
        JsonNode ready = JsonNode.Parse(first.Prints("^{"))!;
        string seed = ready["address"]!.GetValue<string>(), lane = ready["endpoint"]!.GetValue<string>();
        Running second = Node("lab.yaml", spaces.A, Spaces.AddressOfA, "3-5", seed), third = Node("lab.yaml", spaces.B, Spaces.AddressOfB, "6,7", seed);
        first.Tells("8 of 8 nodes");
        await using ClusterClient client = Observer.Of(_lab, "parted for a while");
        await Observer.ShouldReachOptimum(client, lane, [0, 1, 2, 3, 4, 5, 6, 7]);

        spaces.Cut();
        third.Tells("node [0-5] is away");
        first.Tells("6 of 8 nodes");
        await Observer.ShouldReachOptimum(client, lane, [0, 1, 2, 3, 4, 5]);
        first.HasEnded.ShouldBeFalse();
        third.HasEnded.ShouldBeFalse(third.Said);

        spaces.Heal();
        await Observer.ShouldReachOptimum(client, lane, [0, 1, 2, 3, 4, 5, 6, 7]);
        EndWell(third, second, first);
        (first.Said + second.Said + third.Said).ShouldNotContain("[WARNING]", customMessage: "Akka's own lines stay unsaid");
    }

    [FullFact]
    public void Between_two_processes_alone_expels_nobody_and_their_job_ends_with_all_nodes()
    {
        if (Firewalls.Missing() is { } why) Assert.Skip(why);
        _lab.KeepNoPlaces();
        using Firewalls network = new(machines: 3, _lab.Folder);
        string table = Repository.PathOf("examples/data/breast_cancer.csv");
        _lab.Write("job.yaml", $$"""
            problem: { data: '{{table}}', loss: logistic, l2: 1, standardise: true }
            graph: path:3
            stop: { time: 60 }
            cluster: { min-time-scale: 0.3 }
            """);
        Running[] all = [.. Enumerable.Range(0, 3).Select(Member)];
        all[0].Tells("3 of 3 nodes", 150);

        network.Cut(0, 1);

        foreach (Running process in all) process.Code(150).ShouldBe(0, process.Said);
        string said = string.Concat(all.Select(process => process.Said));
        said.ShouldContain("its process is silent", Case.Sensitive, said);
        said.ShouldNotMatch("rejoining|given up|going on without", said);

        Running Member(int k) => _lab.StartIn(network.Machines[k], Secret,
            ["node", "job.yaml", "--nodes", $"{k}", "--host", Firewalls.AddressOf(k), "--port", "4053", "--seeds", $"{Firewalls.AddressOf(2)}:4053", "--out", $"out-{k}"]);
    }

    [LongFact]
    public void Between_two_machines_of_a_pool_lets_all_end_with_its_result()
    {
        if (Firewalls.Missing() is { } why) Assert.Skip(why);
        _lab.KeepNoPlaces();
        using Firewalls network = new(machines: 3, _lab.Folder);
        _lab.Write("parabolas.csv", "2,1\n3,2\n4,3\n2,4\n3,5\n4,6\n");
        _lab.Write("job.yaml", """
            problem: { loss: quadratic, data: parabolas.csv }
            graph: complete:6
            stop: { time: 200 }
            cluster: { min-time-scale: 0.3 }
            """);
        Running[] all = [.. Enumerable.Range(0, 3).Select(Machine)];
        all[0].Tells("^job: time [1-9]", 150);

        network.Cut(0, 1);

        foreach (Running process in all) process.Code(200).ShouldBe(0, process.Said);
        string model = File.ReadLines(_lab["out/state.csv"]).Last().Split(',')[^1];
        double.Parse(model, CultureInfo.InvariantCulture).ShouldBe(67.0 / 18, 1e-3, "the mean of the centres, weighted by curvature");

        Running Machine(int k) => _lab.StartIn(network.Machines[k], Secret,
            ["node", "job.yaml", "--nodes", "any", "--host", Firewalls.AddressOf(k), "--out", "out"]);
    }

    [LongFact]
    public async Task Gets_another_server_where_the_majority_is_and_the_old_one_comes_back_as_a_client()
    {
        if (Spaces.Missing() is { } why) Assert.Skip(why);
        _lab.Write("fed.yaml", """
            problem: { loss: least-squares, data: shards, l2: 4, mu: 4, l: 10 }
            method: { name: fedavg, local: { step-size: 0.05 } }
            clients: { round-times: F80 }
            stop: { error: 1.0e-22 }
            cluster: { min-time-scale: 0.02 }
            """);
        using Spaces spaces = new();
        Running holder = Node("fed.yaml", spaces.B, Spaces.AddressOfB, "6,7", null);
        string seed = JsonNode.Parse(holder.Prints("^{"))!["address"]!.GetValue<string>();
        Running second = Node("fed.yaml", spaces.A, Spaces.AddressOfA, "0-2", seed), third = Node("fed.yaml", spaces.A, Spaces.AddressOfA, "3-5", seed);
        string lane = JsonNode.Parse(second.Prints("^{"))!["endpoint"]!.GetValue<string>();
        holder.Tells("hosts the server in term 1, ");
        second.Tells("8 of 8 clients take part");
        await using ClusterClient client = Observer.Of(_lab, "parted for a while", "fed.yaml");
        await Observer.ServerShouldReachOptimum(client, lane, [0, 1, 2, 3, 4, 5, 6, 7]);

        spaces.Cut();
        holder.Tells("^paused: only 1 of 3 processes are reachable");
        await Observer.ServerShouldReachOptimum(client, lane, [0, 1, 2, 3, 4, 5]);
        $"{second.Said}{third.Said}".ShouldMatch("hosts the server in term [2-9]+, after [1-9][0-9]* rounds");

        spaces.Heal();
        await Observer.ServerShouldReachOptimum(client, lane, [0, 1, 2, 3, 4, 5, 6, 7]);
        EndWell(third, second, holder);
    }

    /// <summary>Two parabolas of a million numbers, with curvatures 2 and 3 and centres 3c and −2c: the optimum is 0.</summary>
    [LongFact]
    public async Task Or_is_slow_takes_a_fraction_of_the_time_with_few_bits()
    {
        if (Spaces.Missing() is { } why) Assert.Skip(why);
        using Spaces spaces = new();
        spaces.Limit("100mbit");
        _lab.Write("wide.csv", string.Join('\n', new[] { (Curvature: 2, Times: 3), (Curvature: 3, Times: -2) }.Select(node => $"{node.Curvature}," + string.Join(',', Enumerable.Range(0, 1_000_000).Select(k => node.Times * (k % 19 - 9))))));
        double two = await Seconds("2"), four = await Seconds("4"), whole = await Seconds("null");
        (whole / Math.Max(two, four)).ShouldBeGreaterThan(4);

        async Task<double> Seconds(string bits)
        {
            _lab.Write("wide.yaml", $"problem: {{ loss: quadratic, data: wide.csv }}\ngraph: path:2\nmethod: {{ name: ad-psgd, memory: true }}\nexchange: {{ bits: {bits} }}");
            await using ClusterClient client = Observer.Of(_lab, "parted for a while", "wide.yaml");
            Running first = Node("wide.yaml", spaces.A, Spaces.AddressOfA, "0", null);
            JsonNode ready = JsonNode.Parse(first.Prints("^{"))!;
            Running second = Node("wide.yaml", spaces.B, Spaces.AddressOfB, "1", ready["address"]!.GetValue<string>());
            PeerAddress[] lanes = [.. new[] { ready, JsonNode.Parse(second.Prints("^{"))! }
                .Select(said => PeerAddress.Parse(said["endpoint"]!.GetValue<string>(), "lane"))];
            first.Tells("2 of 2 nodes");
            Stopwatch watch = Stopwatch.StartNew();
            ProcessReport? report;
            do
            {
                watch.Elapsed.ShouldBeLessThan(Effort.Patience(600), first.Said + second.Said);
                await Task.Delay(1000, TestContext.Current.CancellationToken);
                report = await Ask(lanes[0]);
            }
            // one node alone may pass the optimum on its way
            while (!IsThere(report) || !IsThere(await Ask(lanes[1])));
            watch.Stop();
            TestContext.Current.TestOutputHelper!.WriteLine($"bits {bits}: {watch.Elapsed.TotalSeconds:F1} s, {report!.Nodes[0].Exchanges} exchanges, a unit of {report.Unit:F2} s, {report.Nodes[0].Resends} resends");
            // the end that only answers keeps the same pace
            ((await Ask(lanes[1]))!.Unit / report.Unit).ShouldBeInRange(0.5, 2);
            EndWell(second, first);
            return watch.Elapsed.TotalSeconds;

            Task<ProcessReport?> Ask(PeerAddress lane) => client.Ask(lane, false, Effort.Patience(5), TestContext.Current.CancellationToken);
        }

        static bool IsThere(ProcessReport? report) => report?.Nodes is [{ Gradients: > 5, Rows: var x }] && x.Max() <= 1e-6;
    }

    private static void EndWell(params Running[] processes)
    {
        foreach (Running process in processes) process.Signal(Running.Terminate);
        foreach (Running process in processes) process.Code(30).ShouldBe(0, process.Said);
    }

    private Running Node(string experiment, string space, string host, string nodes, string? seed) =>
        _lab.StartIn(space, Secret, ["node", experiment, "--nodes", nodes, "--host", host, .. seed is null ? (string[])[] : ["--seeds", seed]]);
}
