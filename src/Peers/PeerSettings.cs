using System.Globalization;
using Gossip.Runs.Support;
using Gossip.Topology;

namespace Gossip.Peers;

/// <summary>What a peer is told at its start.</summary>
/// <param name="Name">Its name in notices.</param>
/// <param name="Since">When it started, in milliseconds; also the seed of its clocks.</param>
internal sealed record PeerSettings(string Name, long Since)
{
    /// <summary>H where the user gives none.</summary>
    public const double UsualEvery = NetworkDefaults.UsualLocalSteps;

    /// <summary>The lead of a loop that joins, where the user gives none.</summary>
    public const double UsualLead = 8;

    /// <summary>Whether an experiment file describes its loop. Else the loop is a user's own.</summary>
    public bool HasExperiment { get; init; }

    /// <summary>How many peers, with this one, have to be there before training begins.</summary>
    public int Peers { get; init; } = 1;

    /// <summary>H: the steps in which a peer exchanges its whole model once, if the links carry that.</summary>
    public double Every { get; init; } = UsualEvery;

    /// <summary>The most steps by which its loop leads the others; null where no peer waits, or needs to hear of steps.</summary>
    public double? Lead { get; init; }

    /// <summary>The steps behind the weights that it brings. The common clock goes on from those of the founder.</summary>
    public long Steps { get; init; }

    /// <summary>The <see cref="JobCounts"/> behind these weights, whose sum is the clock of a pool; null outside a pool.</summary>
    public byte[]? Counts { get; init; }

    /// <summary>The key of its own entry in these counts.</summary>
    public long Key { get; init; }

    /// <summary>Seconds without a greeting after which a peer counts as gone.</summary>
    public double Silence { get; init; } = 15;

    /// <summary>
    /// The rates of the edges to its neighbours, by their addresses; null where all peers are neighbours alike. Exchanges follow these rates;
    /// the start and the final mean use all peers.
    /// </summary>
    public IReadOnlyDictionary<string, double>? Rates { get; private init; }

    /// <summary>The settings of a graph's node, whose edges exchange the whole model so often in a step.</summary>
    public static PeerSettings OnGraph(RatedGraph rated, int node, string name, long since)
    {
        Neighbour[] neighbours = rated.Graph.NeighboursOf(node).ToArray();
        Dictionary<string, double> rates = neighbours.ToDictionary(each => AddressOf(each.Node), each => rated.Rates[each.Edge]);
        return new(name, since)
        {
            Rates = rates,
            Every = 1 / rates.Values.Sum(),
            HasExperiment = true,
        };
    }

    /// <summary>A number that no other peer of a job has, on whatever machine and however often that has started.</summary>
    public static long NewKey() => BitConverter.ToInt64(System.Security.Cryptography.SHA256.HashData(Guid.NewGuid().ToByteArray())) >>> 2;

    /// <summary>The same peer as a member of a pool, with the counts behind its weights.</summary>
    public PeerSettings InPool(byte[] counts) => this with { Counts = counts, Key = NewKey() };

    /// <summary>The address of a graph's node.</summary>
    public static string AddressOf(int node) => node.ToString(CultureInfo.InvariantCulture);

    /// <summary>The graph's node of an address.</summary>
    public static int NodeOf(string address) => int.Parse(address, CultureInfo.InvariantCulture);

    /// <summary>The partners among the peers that can mix, with their rates. The rates of absent neighbours are spread over all, which keeps the graph connected.</summary>
    public (string Address, double Rate)[] Partners(IReadOnlyCollection<string> able)
    {
        double spread = Rates is null ? 1 : Rates.ExceptBy(able, edge => edge.Key).Sum(edge => edge.Value) / able.Count;
        return [.. able.Select(address => (address, Rate: spread + (Rates?.GetValueOrDefault(address) ?? 0))).Where(each => each.Rate > 0)];
    }
}
