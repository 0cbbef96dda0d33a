using Gossip.Core;
using Gossip.Experiments;

namespace Gossip.Runs.Support.Contracts;

/// <summary>The message of a broken rule.</summary>
/// <param name="Key">The key to change, such as <c>exchange.bits</c>.</param>
/// <param name="Expected">The cure, then the reason.</param>
internal sealed record Objection(string Key, string Expected)
{
    /// <summary>What was found, where the key's value alone does not say it.</summary>
    public string? Found { get; init; }

    /// <summary>The one line that the user reads.</summary>
    public InputException For(Experiment experiment) =>
        InputException.At(experiment.Source.PlaceOf(Key), Found ?? experiment.Source.Found(Key), Expected);
}
