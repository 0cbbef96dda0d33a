using System.Text.Json;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>
/// Carries unfinished work, such as an <see cref="OpenSum"/>, from one round of sums to the next. All members of a round hold the same
/// copy, and the copy of the latest round goes on. The work is discarded when a node is given up, or comes back with other inputs.
/// </summary>
/// <param name="inputs">A hash of this member's rows and code.</param>
internal sealed class Carryover(string inputs)
{
    /// <summary>The inputs of a node that is given up.</summary>
    private const string None = "";

    /// <summary>The inputs with which each node has taken part in the work.</summary>
    private Dictionary<int, string> _inputs = [];
    private SumRound? _round;

    /// <summary>Begins a round. Afterwards, all its members have the same work, and must change it between the same sums.</summary>
    public async Task Recall<T>(SumRound round, Quorum quorum, ICarried<T> work)
    {
        string own = $"{inputs} {string.Join(',', quorum.NodesOf[round.Self])}";
        Version[] versions = await round.Union(new Version(round.Self, _round?.Attempt ?? 0, _round?.Totals ?? 0, own));
        Version latest = versions.MaxBy(version => version.Age)!;
        if (versions.Any(version => version.Age != latest.Age))
        {
            bool gives = latest.Member == round.Self;
            byte[] bytes = await round.Broadcast(
                gives ? JsonSerializer.SerializeToUtf8Bytes(new Copy<T>(_inputs, work.Save()), Folds.Json) : null
            );
            if (Array.Find(versions, version => version.Member == round.Self)!.Age != latest.Age)
                Adopt(JsonSerializer.Deserialize<Copy<T>>(bytes, Folds.Json)!);
        }
        (int Node, string Inputs)[] now =
        [
            .. versions.SelectMany(version => quorum.NodesOf[version.Member].Select(node => (node, version.Inputs))),
            .. quorum.GivenUp.Select(node => (node, None)),
        ];
        if (now.Any(each => _inputs.GetValueOrDefault(each.Node, each.Inputs) != each.Inputs))
        {
            work.Discard();
            _inputs.Clear();
        }
        foreach ((int node, string hash) in now)
            _inputs[node] = hash;
        _round = round;

        void Adopt(Copy<T> copy)
        {
            _inputs = copy.Inputs;
            work.Load(copy.Work);
        }
    }

    /// <summary>Which copy a member has: that of some round, after so many of its sums.</summary>
    private sealed record Version(int Member, long Attempt, long Totals, string Inputs)
    {
        [System.Text.Json.Serialization.JsonIgnore]
        public (long, long) Age => (Attempt, Totals);
    }

    private sealed record Copy<T>(Dictionary<int, string> Inputs, T Work);
}

/// <summary>Work that a <see cref="Carryover"/> carries.</summary>
/// <typeparam name="T">Its state, which travels as JSON.</typeparam>
internal interface ICarried<T>
{
    T Save();

    void Load(T state);

    /// <summary>Forgets all that comes from rows.</summary>
    void Discard();
}
