using System.Text.Json;
using Gossip.Core;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Objectives.Contracts;

namespace Gossip.Hosting.Members;

/// <summary>Lets the builders of all families ask the other members their questions, from the thread that builds.</summary>
/// <param name="request">The member.</param>
/// <param name="plan">What the member knows of the run.</param>
/// <param name="given">The nodes that the process was given; null for a site that the roster seats.</param>
/// <param name="decided">The decision on a topic, if the member knows it already.</param>
/// <param name="ask">Waits for the decision on a question.</param>
internal sealed class SetupExchange(
    MemberRequest request,
    AgreementPlan plan,
    Func<IReadOnlyList<int>>? given,
    Func<string, Decision?> decided,
    Func<Question, Decision> ask
) : ISites
{
    public IReadOnlyList<int> Own => field ??= given?.Invoke() ?? [Seat()];

    public string? OwnData => request.Data;

    public bool IsInvited => request.Invitation is not null;

    public int LeastRows => request.Gate?.LeastRows ?? 1;

    public string? OwnName => IsInvited ? request.Name : null;

    public FileHashes Hashes => request.Hashes;

    public bool IsMasked { get; init; }

    public bool IsReplica { get; init; }

    public bool NodesMove => request.Ownership.NodesMove;

    /// <summary>The node of each site; null before the roll call, and where processes were given their nodes.</summary>
    public IReadOnlyDictionary<string, int>? Seats { get; private set; }

    public IReadOnlyList<NodeShare<T>> Gather<T>(
        string topic,
        Func<int, T> own,
        Func<IReadOnlyList<NodeShare<T>>, IEnumerable<(string Site, string Why)>>? misfits = null,
        Func<NodeShare<T>, bool>? isSame = null,
        MaskedTotal<T>? total = null,
        Func<IReadOnlyList<NodeShare<T>>, IEnumerable<NodeShare<T>>>? kept = null
    )
    {
        bool mustShare = misfits is not null || decided(topic) is null;
        Share[] mine = mustShare
            ? [.. Own.Select(node => new Share(request.Name, node, JsonSerializer.SerializeToElement(own(node), Folds.Json)))]
            : [];
        Question question = new(topic, mine, Objections) { Total = total is null ? null : Total, Kept = kept is null ? null : Kept };
        Share[] shares = Folds.Items<Share>(ask(question).Value);
        if (Own.Except(shares.Select(share => share.Node)).Any())
            throw Late();
        if (misfits is not null && !mine.All(IsSettled))
            throw InputException.At(
                request.Data ?? "problem.data",
                $"other {topic} than this {request.Noun} had when the run began",
                $"the same table; a run on changed data needs {(IsInvited ? "a new invitation, or " : "")}"
                    + $"new folders for results and checkpoints at all {request.Noun}s"
            );
        return Typed(shares);

        bool IsSettled(Share share)
        {
            Share stored = shares.First(each => each.Node == share.Node);
            return isSame?.Invoke(Typed([stored])[0]) ?? JsonElement.DeepEquals(share.Json, stored.Json);
        }

        async Task<Share> Total(SumRound round, IReadOnlyList<Share> all)
        {
            MaskedSums masks = await MaskedSums.Agree(round);
            return new("", -1, JsonSerializer.SerializeToElement(await total(Typed(all), masks.Sum), Folds.Json));
        }

        Share[] Kept(IReadOnlyList<Share> all) =>
            [
                .. kept(Typed(all))
                    .Select(share => new Share(share.Site, share.Node, JsonSerializer.SerializeToElement(share.Value, Folds.Json))),
            ];

        NodeShare<T>[] Typed(IEnumerable<Share> all) =>
            [.. all.Select(share => new NodeShare<T>(share.Member, share.Node, share.Json.Deserialize<T>(Folds.Json)!))];

        Dictionary<string, string> Objections(IReadOnlyList<Share> all) =>
            (misfits?.Invoke(Typed(all)) ?? []).DistinctBy(misfit => misfit.Site).ToDictionary();
    }

    private int Seat()
    {
        Share arrival = new(request.Name, -1, JsonSerializer.SerializeToElement(request.Platform.GetUtcNow().ToUnixTimeMilliseconds()));
        Decision sites = ask(new(Decision.Sites, [arrival], Surplus));
        Seats = Roster.Of(sites.Members, plan.NodeNames, plan.Nodes);
        if (!Seats.TryGetValue(request.Name, out int node))
            throw sites.Members.Count < plan.Nodes
                ? Late()
                : InputException.At("--name", $"'{request.Name}'", $"one of this run's sites: {string.Join(", ", sites.Members)}");
        if (plan.NodeNames.Count > 0 && plan.NodeNames[node] != request.Name)
            request.Notice($"note: the graph has no node '{request.Name}', so this site takes the node '{plan.NodeNames[node]}'");
        return node;
    }

    /// <summary>The sites that came after the study was full.</summary>
    private Dictionary<string, string> Surplus(IReadOnlyList<Share> arrivals) =>
        arrivals
            .OrderBy(arrival => arrival.Json.GetInt64())
            .Skip(plan.Nodes)
            .ToDictionary(
                arrival => arrival.Member,
                arrival => $"{arrival.Member}: found {arrivals.Count} sites, expected {plan.Nodes}, as in the invitation"
            );

    private RunFailedException Late() =>
        new(
            $"the other {request.Noun}s have set the run up without {request.Name}; to take part, all must start again, with a longer cluster.wait-to-start"
        );
}
