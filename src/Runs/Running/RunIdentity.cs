using System.Globalization;
using Gossip.Core;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Running;

/// <summary>
/// All that a result depends on, as one process knows it: the settings, the contents of files and arrays, the nodes, the preparation
/// of the data, and a fingerprint of each objective of the user's code. Checkpoints and stored results belong to one identity.
/// <see cref="IdentityParts"/> collects the parts.
/// </summary>
/// <param name="Parts">The parts, each with its own key and item.</param>
/// <param name="Nodes">The nodes of the process; null while they are not known, and where it has all.</param>
internal sealed record RunIdentity(IReadOnlyList<IdentityPart> Parts, IReadOnlyList<int>? Nodes = null)
{
    /// <summary>A run may go on with code that answers alike within this share, as on another device.</summary>
    private const double LooseTolerance = 1e-4;

    /// <summary>A stored result needs code that answers alike within this share.</summary>
    private const double TightTolerance = 1e-11;

    public bool IsPrivate => Parts.Any(part => part.Key.StartsWith("privacy.", StringComparison.Ordinal));

    /// <summary>A part that cannot be compared, such as a pipe or code that never answers the same; null for none.</summary>
    public IdentityPart? Unknown =>
        Parts.FirstOrDefault(part => part.Kind is PartKind.Contents or PartKind.Code && !ObjectiveProbe.IsComplete(part.Value));

    public static RunIdentity Read(BinaryReader from)
    {
        IdentityPart[] parts = Counted(() =>
            new IdentityPart((PartKind)from.ReadByte(), from.ReadString(), from.ReadString(), from.ReadString(), from.ReadBoolean())
        );
        // Earlier releases gave such a part the name of its key, which the setting has too.
        parts = Array.ConvertAll(parts, part =>
            part is { Kind: PartKind.Code, Item: "" } ? part with { Item = IdentityPart.Unprobed } : part
        );
        return new(parts, Counted(from.ReadInt32) is [_, ..] nodes ? nodes : null);

        T[] Counted<T>(Func<T> read) => [.. Enumerable.Range(0, from.ReadInt32()).Select(_ => read())];
    }

    public void Write(BinaryWriter to)
    {
        to.Write(Parts.Count);
        foreach (IdentityPart part in Parts)
        {
            to.Write((byte)part.Kind);
            to.Write(part.Key);
            to.Write(part.Value);
            to.Write(part.Item);
            to.Write(part.IsDefault);
        }
        to.Write(Nodes?.Count ?? 0);
        foreach (int node in Nodes ?? [])
            to.Write(node);
    }

    /// <summary>The first part by which a stored identity is that of another run; null for none.</summary>
    public Difference? DifferenceFrom(RunIdentity stored) =>
        Differences(stored, LooseTolerance).FirstOrDefault(each => each.Part.Kind < PartKind.Script);

    /// <summary>The parts that differ at all. A finished run keeps its result only without any, and an unfinished one goes on with some.</summary>
    public IEnumerable<Difference> ChangesFrom(RunIdentity stored) => Differences(stored, TightTolerance);

    /// <summary>The same without what the user's code answers at the result.</summary>
    public RunIdentity BeforeResult() =>
        this with
        {
            Parts = [.. Parts.Where(part => !part.Item.EndsWith(IdentityPart.AtResult, StringComparison.Ordinal))],
        };

    public bool HasNodesOf(RunIdentity other) => Nodes is null || other.Nodes is null || Nodes.SequenceEqual(other.Nodes);

    /// <summary>Whether this process has seen all inputs of another, so that it can tell for both whether they have changed.</summary>
    public bool Sees(RunIdentity other) =>
        other.Parts.Where(part => part.Kind is PartKind.Contents or PartKind.Code).All(part => Parts.Any(own => own.Name == part.Name));

    private IEnumerable<Difference> Differences(RunIdentity stored, double tolerance)
    {
        Dictionary<string, IdentityPart> now = Parts.ToDictionary(part => part.Name);
        Dictionary<string, IdentityPart> then = stored.Parts.ToDictionary(part => part.Name);
        return now
            .Keys.Union(then.Keys)
            .Select(name => new Difference(now.GetValueOrDefault(name), then.GetValueOrDefault(name)))
            .Where(Differ)
            .OrderBy(each => each.Part.Kind);

        bool Differ(Difference pair) =>
            pair switch
            {
                // A key that only one of them has is no change while it has its default.
                { Now: null, Then.IsDefault: true } or { Now.IsDefault: true, Then: null } => false,
                { Now: { Kind: PartKind.Contents or PartKind.Code } a, Then: { } b } => !ObjectiveProbe.Agree(a.Value, b.Value, tolerance),
                { Now: { } a, Then: { } b } => a.Value != b.Value,
                // These parts come with the built nodes, and files may move with their nodes to another process.
                { Part.Kind: PartKind.Built or PartKind.Code } => false,
                { Part: { Kind: PartKind.Contents, Item: not "" } } => HasNodesOf(stored),
                _ => true,
            };
    }
}

/// <summary>What a part of an identity is. The kinds before <see cref="Script"/> make another run. Stored files have these numbers.</summary>
internal enum PartKind
{
    Setting = 0,

    /// <summary>The hash of a file, or of arrays.</summary>
    Contents = 1,

    /// <summary>The fingerprint of an objective.</summary>
    Code = 2,

    /// <summary>What follows from all nodes' data: their number and their preparation.</summary>
    Built = 3,

    /// <summary>The hash of a file in a program's command. A script whose crash was mended still serves the same objective.</summary>
    Script = 4,

    /// <summary>A key of <see cref="KeyScope.End"/>.</summary>
    End = 5,
}

/// <summary>One thing that a result depends on.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Key">The key or the option that it comes from.</param>
/// <param name="Value">Its value, hash or fingerprint.</param>
/// <param name="Item">The file or the node, where a key has several.</param>
/// <param name="IsDefault">Whether a setting was left open, or had its default anyway.</param>
internal sealed record IdentityPart(PartKind Kind, string Key, string Value, string Item = "", bool IsDefault = false)
{
    /// <summary>The item of code that is not probed, and the end of the items of its answers at a result.</summary>
    public const string Unprobed = "its answers",
        AtResult = ", at the result";

    public string Name => Item.Length == 0 ? Key : $"{Key} ({Item})";

    /// <summary>Whether only a process that has some node knows it.</summary>
    public bool IsOfNode => Kind == PartKind.Code || Key == "Rows";
}

/// <summary>A part as it is now, and as it was stored; null where an identity lacks it.</summary>
internal sealed record Difference(IdentityPart? Now, IdentityPart? Then)
{
    public IdentityPart Part => Now ?? Then!;

    /// <summary>Whether a limit of <c>stop</c> is gone, or lies beyond the stored one.</summary>
    public bool IsLaterStop =>
        Part.Kind == PartKind.End
        && Part.Key.Split('.') is ["stop", var limit and not "at-once"]
        && (Now is null || (Then is not null && IsBeyond(limit, Number(Now), Number(Then))));

    /// <summary>The refusal to continue a run.</summary>
    public InputException Refusal(string folder, string cure, string run = "the interrupted run")
    {
        string item = Part.Item.Length == 0 ? "" : $" ({Part.Item})";
        (string found, string expected) = Part.Kind switch
        {
            PartKind.Setting or PartKind.End => ($"'{Now?.Value ?? "nothing"}'", $"'{Then?.Value ?? "nothing"}', as in"),
            PartKind.Code => ("different contents: the code gives other answers", "those of"),
            PartKind.Built when item == "" => ("different contents, from other data or by the rules of another release", "those of"),
            _ when Now is null => ("a file less", "the files of"),
            _ when Then is null => ("a file more", "the files of"),
            _ => ("different contents", "the contents of"),
        };
        return InputException.At($"{folder}: {Part.Key}", found, $"{expected} {run}{item}; {cure}");
    }

    private static bool IsBeyond(string limit, double now, double then) =>
        limit switch
        {
            "error" => now < then,
            "time" or "rounds" => now > then,
            _ => Column.Of(limit.Replace('-', '_')).Reaches(now, then),
        };

    private static double Number(IdentityPart part) => double.Parse(part.Value, CultureInfo.InvariantCulture);
}
