using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Running;
using Gossip.Runs.Support;

namespace Gossip.Runs.Stored;

/// <summary>Turns the identity of a stored run into the one that today's release would have stored.</summary>
internal static class StoredIdentity
{
    /// <summary>What is known of a run of a release up to 0.3.0, which stored no identity.</summary>
    public static RunIdentity Missing { get; } = new([]);

    /// <summary>The edition of a run of a release up to 0.8.0; null for a later one.</summary>
    public static int? EditionOf(RunIdentity stored) =>
        ReferenceEquals(stored, Missing) ? Releases.First
        : int.TryParse(stored.Parts.FirstOrDefault(part => part.Key == Releases.Key)?.Value, out int edition) ? edition
        : null;

    /// <summary>Says which release has stored a run; null for today's.</summary>
    public static string? NoteOn(RunIdentity stored)
    {
        if (EditionOf(stored) is not { } edition)
            return null;
        string release = ReferenceEquals(stored, Missing) ? "0.3.0 or earlier" : Releases.NameOf(edition);
        return $"this run was stored by the rules of release {release}: "
            + "a finished run keeps that result, and an unfinished one goes on from its models by today's rules";
    }

    /// <summary>For a run whose inputs are the same, and whose set-up is not: earlier rules are no reason to replace it.</summary>
    /// <exception cref="InputException">The run was stored by earlier rules.</exception>
    public static void RefuseOtherSetup(RunIdentity? stored, string folder)
    {
        if (stored is not null && EditionOf(stored) is < Releases.Last and var edition)
            throw InputException.At(
                folder,
                $"a run of release {Releases.NameOf(edition)}, which set the same data up otherwise",
                "another folder for a new run; the files of this one stay as they are, and its model predicts as it did"
            );
    }

    /// <summary>The defaults of an earlier release that an identity does not have.</summary>
    public static IEnumerable<KeyValuePair<string, string>> UnwrittenDefaults(Experiment experiment, RunIdentity stored) =>
        EditionOf(stored) is null
            ? []
            : StoredDefaults
                .Of(experiment)
                .Where(each => stored.Parts.All(part => part.Key != experiment.Source.Declared.ShortForm(each.Key)));

    /// <summary>A stored identity as it compares with that of an experiment.</summary>
    public static RunIdentity For(Experiment experiment, RunIdentity stored)
    {
        // Where nothing is known, the lack of a key does not say that it had its default.
        if (ReferenceEquals(stored, Missing))
            return stored;
        IEnumerable<IdentityPart> parts = EditionOf(stored) is null ? stored.Parts : Upgraded(experiment, stored.Parts);
        return new(
            [.. parts.Select(part => OpenKeys.Respelt(experiment, part.Key, part.Value) is { } word ? part with { Value = word } : part)],
            stored.Nodes
        );
    }

    private static IEnumerable<IdentityPart> Upgraded(Experiment experiment, IReadOnlyList<IdentityPart> stored)
    {
        IReadOnlyDictionary<string, string> now = OpenKeys.AllValues(experiment);
        Dictionary<string, string> unwritten = StoredDefaults.Of(experiment);
        // The key cluster.float32 asked for these messages, and was no part of an identity.
        if (now.GetValueOrDefault("messages") == "float32" && experiment.Runtime.IsReal)
            unwritten["messages"] = "float32";
        IEnumerable<IdentityPart> added =
            from each in unwritten
            let key = experiment.Source.Declared.ShortForm(each.Key)
            where now.ContainsKey(key) && stored.All(part => part.Key != key)
            select new IdentityPart(PartKind.Setting, key, each.Value, IsDefault: true);
        return stored.Where(part => part.Key is not (Releases.Key or StoredKeys.Range) && !WasIgnored(part)).Concat(added);

        bool WasIgnored(IdentityPart part) =>
            part is { Kind: PartKind.Setting or PartKind.End, IsDefault: false }
            && !now.ContainsKey(part.Key)
            && StoredDefaults.WasIgnored(experiment, part.Key, part.Value);
    }
}
