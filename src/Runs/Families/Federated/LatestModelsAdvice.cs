using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Methods.Federated;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Federated;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Federated;

/// <summary>Says what keeps a mean of latest models from FedAvg's model, and names the clients that are the cause.</summary>
internal static class LatestModelsAdvice
{
    /// <summary>A model cannot settle with fewer updates of a client.</summary>
    private const int FewUpdates = 10;

    /// <summary>A note before a run whose clients are a small sample, so that its model does not settle; else null.</summary>
    public static string? OfSample(Experiment experiment, Federation federation) =>
        federation.SamplesLatestModels && !federation.Method.Local.Correction.HasControls
            ? $"with {experiment.Profile.Concurrency} of {federation.Clients} clients at work, the model swings about FedAvg's, "
                + "widely if their data differ; method.local.correction: scaffold or method.local.decay lets it settle"
            : null;

    /// <summary>Names the silent clients of a simulation or its slowest one, and says whether the model is far from the optimum.</summary>
    public static string? After(FederatedSetup setup, Outcome run, Summary summary, ServerState server, CancellationToken stop)
    {
        if (server.Latest is not { } table || run.Reason == StopReason.Error)
            return null;
        int[] silent = [.. Weighted(setup).Where(client => IsSilent(client, server, table))];
        int? slowest = table.Influences.Slowest(Weighted(setup).Except(silent).Where(client => table.Influences[client] < 1));
        // No other remedy brings the missing data back.
        if (ServerReport.OfSilence(silent) is { } silence)
            return OfSlowness(slowest, table) is { } slowness ? $"{silence}; {slowness}" : silence;
        string? lack = OfRareClient(setup, run, server) ?? OfSlowness(slowest, table);
        string? cause = lack ?? OfSlowness(table.Slowest, table);
        // Control variates stand in for the data of a client that lacks weight, or is not in the sample.
        bool suitsScaffold = (slowest is not null || table.IsSampled) && !setup.Federation.Method.Local.Correction.HasControls;
        if (cause is null && !suitsScaffold)
            return null;
        string? far = FarFromOptimum.After(setup, run, summary, stop);
        string? advice =
            far is null ? lack
            : cause is null ? far
            : $"{cause}; {far}";
        return advice is not null && suitsScaffold
            ? $"{advice}; with method.local.correction: scaffold, the clients at work make up for slow and idle ones"
            : advice;
    }

    /// <summary>A sentence if fast clients have used up a count of <c>stop</c> before a slow one could move its entry; else null.</summary>
    public static string? OfRareClient(FederatedSetup setup, Outcome run, ServerState server)
    {
        if (setup.Federation is not { Method.KeepsLatestModels: true, SamplesLatestModels: false } || run.Reason != StopReason.Goal)
            return null;
        if (setup.Experiment.Stop.Reached(run.Last) is not { IsCount: true } count)
            return null;
        int rarest = Weighted(setup).MinBy(client => server.Updates[client]);
        string sent = $"client {rarest} sent only {server.Updates[rarest]} of the {server.AllUpdates} updates";
        return server.Updates[rarest] < FewUpdates ? $"{sent}, too few for the model to settle; raise stop.{count.Key}" : null;
    }

    /// <summary>A client that keeps its influence may just have a long round, so only a silence of a quarter of the run counts.</summary>
    private static bool IsSilent(int client, ServerState server, LatestModels table) =>
        table.Influences[client] == 0 || (table.IsOverdue(client) && table.Influences.Staleness(client, server.Rounds) > server.Rounds / 4);

    private static string? OfSlowness(int? client, LatestModels table) =>
        client is { } slow ? ServerReport.OfSlowness(slow, table.Influences) : null;

    private static IEnumerable<int> Weighted(FederatedSetup setup) =>
        Enumerable.Range(0, setup.Nodes).Where(client => setup.Federation.Importance[client] > 0);
}
