using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Stored;
using Gossip.Runs.Support;

namespace Gossip.Runs.Running;

/// <summary>A run that goes on keeps its stored values for the keys that both starts have left to their defaults.</summary>
internal static class KeptDefaults
{
    /// <summary>The experiment with the defaults of a stored run, and a note; null where it has them anyway, or is another run.</summary>
    /// <param name="experiment">The experiment of this start.</param>
    /// <param name="stored">The identity of the stored run.</param>
    /// <param name="notice">Takes the notes.</param>
    public static Experiment? For(Experiment experiment, RunIdentity stored, Action<string>? notice)
    {
        // A service goes on under any method that suits its model.
        IdentityPart[] settings =
        [
            .. StoredIdentity
                .For(experiment, stored)
                .Parts.Where(part => part.Kind is PartKind.Setting or PartKind.End)
                .Where(part => !experiment.Serves || part.Key.StartsWith("problem.", StringComparison.Ordinal)),
        ];
        Dictionary<string, string> defaults = settings.Where(part => part.IsDefault).ToDictionary(part => part.Key, part => part.Value);
        foreach ((string key, string value) in StoredIdentity.UnwrittenDefaults(experiment, stored))
            defaults.TryAdd(key, value);
        Experiment? kept = OpenKeys.FirstChanged(experiment, defaults) is null ? null : TryKeeping(experiment, defaults);
        if (kept is not null && !experiment.Serves && !HasSettings(kept, settings))
            return null;
        if (kept is not null)
            notice?.Invoke(NoteOn([kept])!);
        return kept;
    }

    /// <summary>Names the keys that have a stored value in the place of today's default; null for none.</summary>
    public static string? NoteOn(IEnumerable<Experiment> experiments)
    {
        string[] kept = [.. experiments.SelectMany(each => each.Source.KeptKeys).Select(each => $"{each.Path}: {each.Value}").Distinct()];
        return kept is [] ? null : $"the stored run keeps {string.Join(", ", kept)}; a new run has other defaults";
    }

    private static Experiment? TryKeeping(Experiment experiment, Dictionary<string, string> defaults)
    {
        try
        {
            return experiment.Keeping(defaults);
        }
        catch (InputException)
        {
            // The user has changed a key that these defaults do not go with, and the comparison of the identities names it.
            return null;
        }
    }

    private static bool HasSettings(Experiment experiment, IdentityPart[] stored)
    {
        IReadOnlyDictionary<string, string> now = OpenKeys.AllValues(experiment);
        return stored.All(part =>
            part.Kind == PartKind.End
            || !now.TryGetValue(part.Key, out string? value)
            || PortablePaths.Store(value, experiment.Folder) == part.Value
        );
    }
}
