using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Gossip.Core;
using Gossip.Methods.Federated;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>Where a federated server stands, as far as the processes that keep its state know it too.</summary>
/// <param name="Term">The term of its holder, as processes name it.</param>
/// <param name="Version">How often its book was written down.</param>
/// <param name="Rounds">Rounds that have ended.</param>
/// <param name="Updates">Updates taken in.</param>
/// <param name="Absent">Clients whose processes are not there.</param>
internal sealed record ServerReport(ulong Term, long Version, long Rounds, long Updates, ImmutableArray<int> Absent)
{
    /// <summary>The most releases that a protected client has cost; 0 without privacy.</summary>
    public double Releases { get; init; }

    /// <summary>The latest rounds in a row that had too few clients for a secure sum or an aggregator.</summary>
    public long Skipped { get; init; }

    /// <summary>Present clients whose updates are overdue, where the model is a mean of latest models.</summary>
    public ImmutableArray<int> Silent { get => field.IsDefault ? [] : field; init; }

    /// <summary>The clients that count only in part, where the model is a mean of latest models.</summary>
    [JsonInclude]
    internal IReadOnlyDictionary<int, double>? Shares { get; set; }

    /// <summary>Those of them that do not count at all.</summary>
    internal IEnumerable<int> Weightless => Shares?.Where(share => share.Value == 0).Select(share => share.Key) ?? [];

    /// <summary>Why the model stands still or lacks some data, although rounds go on; null where it does neither.</summary>
    [JsonIgnore]
    public string? Standstill => Skipped < 10 ? OfSilence(Silent) : $"the last {Skipped} rounds changed nothing: too few clients take part for a secure sum or the aggregator";

    /// <summary>The term's number.</summary>
    [JsonIgnore]
    public ulong TermNumber => Terms.Number(Term);

    /// <summary>A sentence that says what a slow client does to a mean of latest models.</summary>
    internal static string OfSlowness(int client, ClientInfluences influences)
    {
        double influence = influences[client];
        string effect = influence < 1 ? $"has only {Math.Floor(100 * influence)} % of its weight so far" : "holds the model back";
        return $"client {client} is {Math.Round(influences.Slowness(client))} times slower than the mean, and {effect}";
    }

    /// <summary>A sentence that names silent clients; null for none.</summary>
    internal static string? OfSilence(IReadOnlyList<int> clients) => clients switch
    {
        [] => null,
        [var one] => $"client {one} is silent, so the model cannot learn from its data until it answers",
        _ => $"clients {WordList.Of([.. clients.Select(client => $"{client}")])} are silent, so the model cannot learn from their data until they answer",
    };
}
