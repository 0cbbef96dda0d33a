using Gossip.Methods.Federated;
using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Results;

/// <summary>How stale the updates were that a server applied: the rounds that ended while their clients trained.</summary>
/// <param name="Mean">The mean over all applied updates.</param>
/// <param name="Max">The largest staleness of an applied update.</param>
/// <param name="Dropped">The updates that <c>method.max-staleness</c> dropped.</param>
/// <param name="MeanByClient">The mean of each client; NaN for a client of which no update was applied.</param>
/// <param name="MaxByClient">The largest of each client; NaN likewise.</param>
public sealed record StalenessFacts(
    double Mean,
    long Max,
    long Dropped,
    IReadOnlyList<double> MeanByClient,
    IReadOnlyList<double> MaxByClient
)
{
    /// <summary>Null where the server waits for its cohort, or has applied nothing yet.</summary>
    internal static StalenessFacts? Of(ServerState server)
    {
        if (server.Staleness is not { } tally)
            return null;
        (long Applied, long Sum, long Max, long Dropped)[] clients = [.. Enumerable.Range(0, server.Clients).Select(tally.Of)];
        long applied = clients.Sum(client => client.Applied);
        if (applied == 0)
            return null;
        return new(
            (double)clients.Sum(client => client.Sum) / applied,
            clients.Max(client => client.Max),
            clients.Sum(client => client.Dropped),
            [.. clients.Select(client => (double)client.Sum / client.Applied)],
            [.. clients.Select(client => client.Applied > 0 ? client.Max : double.NaN)]
        );
    }

    /// <summary>The numbers in one line.</summary>
    internal string Words(Func<double, string> number) =>
        $"{number(Mean)} rounds on average, {Max} at most{(Dropped > 0 ? $"; {Display.Count(Dropped)} older updates dropped" : "")}";
}
