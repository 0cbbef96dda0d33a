using System.Globalization;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Experiments.Running;

namespace Gossip.Cluster.Tests;

/// <summary>Three processes in a <see cref="World"/> have 300 clients that differ in size, level and speed. Twelve of them work at once.</summary>
public sealed class Few_of_many_clients : IDisposable
{
    private const double UnitSeconds = 0.5;
    private const double UnitsOfFedAvg = 120;

    private static readonly (int Client, double A, double B, double Y)[] s_rows =
    [
        .. Enumerable.Range(0, 300).SelectMany(client => Enumerable.Range(8 * client, 2 + client % 7).Select(row => RowOf(client, row))),
    ];

    private readonly Lab _lab = new();

    public Few_of_many_clients()
    {
        IEnumerable<string> lines = s_rows.Select(row =>
            string.Create(CultureInfo.InvariantCulture, $"{row.Client},{row.A},{row.B},{row.Y}")
        );
        _lab.Write("rows.csv", $"client,a,b,y\n{string.Join('\n', lines)}");
        _lab.Write(
            "fed.yaml",
            """
            problem: { loss: least-squares, data: rows.csv, client-column: client }
            clients: { count: 300, weights: samples, round-times: F80 }
            stop: { time: 1000 }
            record: { every: 2 }
            cluster: { time-scale: 0.5, min-time-scale: 0.5 }
            """
        );
    }

    public void Dispose() => _lab.Dispose();

    /// <summary>FedAvg runs in virtual time, where it loses nothing to messages or to a death.</summary>
    [Fact]
    public async Task Reach_the_loss_of_sampled_fedavg_in_half_its_time_although_the_leader_is_killed()
    {
        Experiment sampled = Read("name: fedavg, sampling: uniform, sample: 12", $"stop.time={UnitsOfFedAvg}");
        double goal = Runner.Run(sampled, new() { Folder = _lab["fedavg"], Predicts = false }).Summary.Loss!.Value;
        Experiment latest = Read("name: async-fedavg, combine: latest-models, concurrency: 12");
        using World world = new();
        Process[] all = [.. Enumerable.Range(0, 3).Select(p => world.Start(latest, OptionsOf(p)))];
        await all[0].Tells("hosts the server");
        double end = world.Now + UnitsOfFedAvg * UnitSeconds / 2;
        await world.Until(() => all[1].Time > 3);
        Loss(all[1].Model).ShouldBeGreaterThan(goal);

        all[0].Kill();
        all[0].StartAgain(options => options with { Seeds = $"{world.AddressOf("p1")}" });
        while (Loss(all[1].Model) > goal && world.Now < end)
            await all[1].Measures();

        world.Now.ShouldBeLessThan(end, world.Story);
        world.Story.ShouldMatch("hosts the server in term [2-9]");
        world.Story.ShouldNotContain("silent, so");
    }

    [Fact]
    public async Task Or_all_of_a_few_name_a_client_whose_first_update_is_still_missing_at_the_end()
    {
        using World world = new();
        world.WorkSeconds = client => client == 3 ? 1000 : 0.05;
        string[] changes = ["problem.client-column=null", "problem.target=y", "clients=4", "stop.time=10"];
        Experiment latest = Read("name: async-fedavg, combine: latest-models", [.. changes, "method.local.step-size=1e-6"]);
        Process job = world.Start(latest, OptionsOf(0) with { Nodes = [0, 1, 2, 3] });

        await job.Tells("weigh less in the model: updates came late or never");
        await world.ShouldAllEndWithout("node 3", job);
    }

    /// <summary>The second feature is small, so its coefficient takes hundreds of rounds.</summary>
    private static (int, double, double, double) RowOf(int client, int row)
    {
        double a = (row * 37 % 41 - 20) / 16.0;
        double b = (row * 11 % 29 - 14) / 64.0;
        return (client, a, b, a + 16 * b + (client % 5 - 2) / 8.0);
    }

    private static double Loss(double[] x) => s_rows.Average(row => Math.Pow(x[0] * row.A + x[1] * row.B - row.Y, 2));

    private static GossipNodeOptions OptionsOf(int process) =>
        new()
        {
            Name = $"p{process}",
            Nodes = [.. Enumerable.Range(100 * process, 100)],
            Folder = "out",
        };

    private Experiment Read(string method, params string[] changes) =>
        Experiment.Read(_lab["fed.yaml"], [$"method={{ {method}, local: {{ steps: 2, step-size: 0.1 }} }}", .. changes]);
}
