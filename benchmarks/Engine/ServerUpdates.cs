using Gossip.Methods.Federated;

namespace Gossip.Benchmarks.Engine;

/// <summary>The processor time in which a server of latest models takes an update and hands out the next model, with few clients and with many.</summary>
internal static class ServerUpdates
{
    private const int Dimension = 100_000;
    private const int Updates = 1000;

    public static void Print(int rounds)
    {
        using ServerState few = new(10, Dimension);
        using ServerState many = new(500, Dimension);
        FederatedServer[] servers = [ServerOf(few), ServerOf(many)];
        double[][] turns = [.. Enumerable.Range(0, rounds).Select(_ => servers.Select(Microseconds).ToArray())];
        double[] median = turns.OrderBy(turn => turn[1] / turn[0]).ElementAt(rounds / 2);
        Console.WriteLine($"\nLatest models: processor time of the server for an update of {Dimension} numbers");
        Console.WriteLine($"10 clients {median[0]:F0} µs, 500 clients {median[1]:F0} µs, ratio {median[1] / median[0]:F2}");
    }

    private static FederatedServer ServerOf(ServerState state)
    {
        FederatedMethod method = FederatedMethod.AsyncFedAvg(new() { Rate = 0.1 }) with { Combine = CombineRule.LatestModels };
        double[] importance = [.. Enumerable.Repeat(1.0 / state.Clients, state.Clients)];
        return new(method, importance, importance, seed: 1, _ => false, state);
    }

    private static double Microseconds(FederatedServer server)
    {
        double[] difference = [.. Enumerable.Range(0, Dimension).Select(k => Math.Sin(k))];
        TimeSpan began = Environment.CpuUsage.TotalTime;
        for (int update = 0; update < Updates; update++)
        {
            int client = update % server.State.Clients;
            server.Receive(client, difference);
            server.Close();
            server.HandOut(client);
        }
        return (Environment.CpuUsage.TotalTime - began).TotalMicroseconds / Updates;
    }
}
