using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;
using Gossip.Runs.Stored;
using Gossip.Runs.Support;

namespace Gossip.Hosting.Pools;

/// <summary>The settings and the files that a member of a pool starts with. It shows them before any of its numbers count.</summary>
internal sealed class PoolInputs
{
    private readonly Experiment? _experiment;
    private readonly string? _anew;

    /// <summary>Hashes all files.</summary>
    /// <exception cref="InputException">The data are not there.</exception>
    public PoolInputs(Experiment experiment, FileHashes hashes)
    {
        _experiment = experiment;
        // A machine without the data must not claim a folder.
        if (experiment.Given.Rows is null)
            _ = MemberModel.TablesOf(experiment);
        Identity = new([.. IdentityParts.OfInputs(experiment, hashes).Where(part => !part.IsOfNode)]);
        IEnumerable<string> settings =
            from part in Identity.Parts
            where part.Kind == PartKind.Setting && !OpenKeys.IsUsual(experiment, part.Key, part.Value) && !MayDiffer(part.Key)
            select $"{part.Key}={part.Value}";
        Digest = SharedDigest.OfPool(
            MemberDigest.Of(experiment),
            files: string.Join(' ', ValuesOf(PartKind.Contents)),
            others: string.Join('\n', settings.Concat(ValuesOf(PartKind.Script))),
            end: MemberDigest.OfEnd(experiment, [])
        );
    }

    /// <summary>The inputs of a user's own loop, which has no experiment.</summary>
    /// <param name="identity">All that the loops must have in common.</param>
    /// <param name="digest">Its hash.</param>
    /// <param name="anew">Tells the user how to start a new run.</param>
    public PoolInputs(RunIdentity identity, byte[] digest, string anew) => (Identity, Digest, _anew) = (identity, digest, anew);

    public Experiment Experiment => _experiment ?? throw new InvalidOperationException("a user's own loop has no experiment");

    public RunIdentity Identity { get; }

    /// <summary>What members know each other by.</summary>
    public byte[] Digest { get; }

    /// <summary>The same in a few letters, for the names of files.</summary>
    public string Mark => field ??= MemberDigest.IdOf(Digest, invitation: null)[..8];

    /// <summary>
    /// Whether all its files can still be read, whatever they hold. It reads them, since a mount may list a file that fails.
    /// </summary>
    public bool AreReadable() => !Readable(Identity.Parts).Except(Readable(IdentityParts.OfInputs(Experiment, new FileHashes()))).Any();

    /// <summary>What makes a stored run another one; null for nothing. An unfinished run may go on with another stop or script.</summary>
    public Difference? Conflict(RunIdentity stored) => Identity.DifferenceFrom(InputsOf(stored));

    /// <summary>The same for a run that has ended, which only a later stop may take up again.</summary>
    public Difference? ConflictWithResult(RunIdentity stored) =>
        Conflict(stored) ?? ChangesOfEnd(stored).FirstOrDefault(change => !change.IsLaterStop);

    /// <summary>Whether it asks for a later stop than a run has had.</summary>
    public bool GoesBeyond(RunIdentity stored) => ChangesOfEnd(stored).Any(change => change.IsLaterStop);

    /// <summary>Whether two stored identities have the same inputs.</summary>
    public bool AreSame(RunIdentity one, RunIdentity other) => InputsOf(one).DifferenceFrom(InputsOf(other)) is null;

    public InputException Refusal(Difference difference, string folder) =>
        difference.Refusal(folder, $"undo the change; {_anew ?? MemberCheckpoints.Anew}", run: "the pool's run");

    /// <summary>Machines may have their programs in other places, and other speeds.</summary>
    private static bool MayDiffer(string key) =>
        key.EndsWith(".command", StringComparison.Ordinal) || key.StartsWith("nodes.speed", StringComparison.Ordinal);

    private static IEnumerable<string> Readable(IEnumerable<IdentityPart> parts) =>
        parts.Where(part => part.Kind is PartKind.Contents or PartKind.Script && part.Value.StartsWith('#')).Select(part => part.Name);

    private IEnumerable<string> ValuesOf(PartKind kind) => Identity.Parts.Where(part => part.Kind == kind).Select(part => part.Value);

    private IEnumerable<Difference> ChangesOfEnd(RunIdentity stored) =>
        Identity.ChangesFrom(InputsOf(stored)).Where(change => change.Part.Kind >= PartKind.Script);

    private RunIdentity InputsOf(RunIdentity stored)
    {
        RunIdentity inputs = new([.. stored.Parts.Where(part => !part.IsOfNode)]);
        return _experiment is null ? inputs : StoredIdentity.For(_experiment, inputs);
    }
}
