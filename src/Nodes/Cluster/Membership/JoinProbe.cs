using System.Globalization;
using Akka.Actor;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// What processes say to each other before they are members of one cluster, as one line of text: a version, the digest of
/// the experiment, which cluster they are in and how large it is, and
/// whether they would begin one if nobody is in any.
/// </summary>
internal sealed record JoinProbe(bool IsQuestion, string Digest, string Self, string Leader, int Members, bool MayBegin)
{
    private const string Mark = "gossip-2", Loading = "Loading";

    /// <summary>Whether the speaker is in a cluster.</summary>
    public bool IsMember => Leader.Length > 0;

    /// <summary>How far the speaker's pool has come; null outside a pool, and for one that has not trained.</summary>
    public PoolPhase? Phase { get; init; }

    /// <summary>Whether the speaker's part of a pool has yet to take its first gradient.</summary>
    public bool IsLoading { get; init; }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture,
        $"{Mark} {(IsQuestion ? "who" : "me")} {Digest} {Self} {(IsMember ? Leader : "-")} {Members} {(MayBegin ? "begin" : "wait")}")
        + (Phase is null ? "" : $" {Phase}")
        + (IsLoading ? $" {Loading}" : "");

    /// <summary>Reads such a line; null where it is none, with the other's version in <paramref name="version"/>.</summary>
    public static JoinProbe? Parse(string line, out string version)
    {
        string[] words = line.Split(' ');
        version = words[0];
        if (words is [.., Loading] and { Length: 8 or 9 })
            return Parse(string.Join(' ', words[..^1]), out _) is { } rest ? rest with { IsLoading = true } : null;
        if (words is [_, _, _, _, _, _, _, nameof(PoolPhase.Training) or nameof(PoolPhase.Over)])
            return Parse(string.Join(' ', words[..^1]), out _) is { } bare ? bare with { Phase = Enum.Parse<PoolPhase>(words[7]) } : null;
        if (words.Length != 7 || words[0] != Mark || words[1] is not ("who" or "me") || words[6] is not ("begin" or "wait") || !int.TryParse(words[5], NumberStyles.None, CultureInfo.InvariantCulture, out int members)
            || !Address.TryParse(words[3], out Address? self) || !self.HasGlobalScope)
            return null;
        return new(words[1] == "who", words[2], words[3], words[4] == "-" ? "" : words[4], members, words[6] == "begin");
    }
}

internal enum PoolPhase
{
    Training,

    /// <summary>It has its result, and only waits for its last members.</summary>
    Over,
}
