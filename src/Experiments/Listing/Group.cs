using Gossip.Core;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Experiments.Listing;

/// <summary>What may stand at one place of an experiment file.</summary>
/// <param name="Path">The place, such as <c>method.server</c>.</param>
/// <param name="Word">Where the word stands that chooses, such as <c>method.server.kind</c>.</param>
/// <param name="Keys">The section that has the keys of what is chosen.</param>
/// <param name="Choices">What may stand there, by name.</param>
internal sealed record Group(string Path, string Word, string Keys, IReadOnlyList<Entry> Choices)
{
    /// <summary>All places where there is a choice with keys of its own, or a list of such.</summary>
    public static IReadOnlyList<Group> All => Catalogue.Derive<IReadOnlyList<Group>>(static () => [.. KnownKey.All.Select(Of).Where(group => group.Choices.Count > 0).DistinctBy(group => group.Path)]);

    private static Group Of(KnownKey known) => known.Key.Facts.NamesOf is { } named
        ? new(known.Path, known.Path, known.Section, Catalogue.Of(named))
        : new(known.Path, known.Word, known.Key.Facts.IsFlat ? known.Section : known.Path, known.Key.Choices);
}
