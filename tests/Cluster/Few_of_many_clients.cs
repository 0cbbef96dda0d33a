using System.Globalization;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;

namespace Gossip.Cluster.Tests;

/// <summary>Three processes in a <see cref="World"/> have 300 clients that differ in size, level and speed. Twelve of them work at once.</summary>
public sealed class Few_of_many_clients : IDisposable
{
    private const double SecondsOfFedAvg = 60;

    private static readonly (int Client, double A, double B, double Y)[] s_rows =
    [
        .. Enumerable.Range(0, 300).SelectMany(client => Enumerable.Range(8 * client, 2 + client % 7).Select(row => RowOf(client, row))),
    ];

    private readonly Lab _lab = new();

    public Few_of_many_clients()
    {
        IEnumerable<string> lines = s_rows.Select(row => string.Create(CultureInfo.InvariantCulture, $"{row.Client},{row.A},{row.B},{row.Y}"));
        _lab.Write("rows.csv", $"client,a,b,y\n{string.Join('\n', lines)}");
        _lab.Write(
            "fed.yaml",
            """
            problem: { loss: least-squares, data: rows.csv, client-column: client }
            clients: { count: 300, weights: samples, round-times: measured }
            stop: { time: 1.0e+9 }
            record: { every: 2 }
            """
        );
    }

    public void Dispose() => _lab.Dispose();

    [Fact]
    public async Task Reach_the_loss_of_sampled_fedavg_in_half_its_time_although_the_leader_is_killed()
    {
        double goal = await LossOfFedAvg();
        using World world = new();
        Process[] all = await Begin(world, "name: async-fedavg, combine: latest-models, concurrency: 12");
        double end = world.Now + SecondsOfFedAvg / 2;
        await world.Run(2);
        Process leader = all.Single(process => process.Said.Contains("hosts the server", StringComparison.Ordinal));
        Process other = all.First(process => process != leader);
        Loss(other.Model).ShouldBeGreaterThan(goal);

        leader.Kill();
        leader.StartAgain(options => options with { Seeds = $"{world.AddressOf(other.Name)}" });
        await world.Run(end - world.Now);

        Loss(other.Model).ShouldBeLessThan(goal, world.Story);
        world.Story.ShouldNotContain("silent,");
    }

    /// <summary>The second feature is small, so its coefficient takes hundreds of rounds.</summary>
    private static (int, double, double, double) RowOf(int client, int row)
    {
        double a = (row * 37 % 41 - 20) / 16.0;
        double b = (row * 11 % 29 - 14) / 64.0;
        return (client, a, b, a + 16 * b + (client % 5 - 2) / 8.0);
    }

    private static double Loss(double[] x) => s_rows.Average(row => Math.Pow(x[0] * row.A + x[1] * row.B - row.Y, 2));

    private async Task<double> LossOfFedAvg()
    {
        using World world = new();
        Process[] all = await Begin(world, "name: fedavg, sampling: uniform, sample: 12");
        await world.Run(SecondsOfFedAvg);
        return Loss(all[0].Model);
    }

    /// <summary>Starts the processes, and waits for their first measurement. A local round takes from 0.2 to 1 second.</summary>
    private async Task<Process[]> Begin(World world, string method)
    {
        world.WorkSeconds = client => 0.2 + 0.08 * (client % 11);
        Experiment experiment = Experiment.Read(_lab["fed.yaml"], [$"method={{ {method}, local: {{ steps: 2, step-size: 0.1 }} }}"]);
        Process[] all = [.. Enumerable.Range(0, 3).Select(Start)];
        await all[0].Measures();
        return all;

        Process Start(int p) =>
            world.Start(
                experiment,
                new()
                {
                    Name = $"p{p}",
                    Nodes = [.. Enumerable.Range(100 * p, 100)],
                    Folder = "out",
                }
            );
    }
}
