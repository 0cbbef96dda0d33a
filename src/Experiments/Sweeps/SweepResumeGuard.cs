using Gossip.Core;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;

namespace Gossip.Experiments.Sweeps;

/// <summary>Whether a sweep is the one that a folder has the beginning of: the same cells on the same data. What is only drawn may differ.</summary>
internal static class SweepResumeGuard
{
    /// <summary>Refuses another sweep by the first key that differs.</summary>
    /// <param name="sweep">The sweep that is to go on.</param>
    /// <param name="began">The sweep that the folder has.</param>
    /// <param name="inputs">What it reads.</param>
    /// <param name="folder">Where it began.</param>
    public static void Require(Sweep sweep, Sweep began, SortedDictionary<string, string> inputs, SweepFolder folder)
    {
        Compare(ValuesOf(sweep), ValuesOf(began));
        for (int k = 0; k < sweep.Combinations.Count; k++) Compare(SettingsOf(sweep, k), SettingsOf(began, k));
        // earlier releases stored absolute paths as they were
        string home = sweep.Experiments.OfType<Experiment>().FirstOrDefault()?.Folder ?? ".";
        Dictionary<string, string>? read = SweepInputs.TryRead(folder[SweepFolder.Inputs])?.ToDictionary(pair => PortablePaths.Store(pair.Key, home), pair => pair.Value);
        foreach (string key in inputs.Keys.Union(read?.Keys ?? Enumerable.Empty<string>()))
        {
            string? now = inputs.GetValueOrDefault(key), then = read?.GetValueOrDefault(key);
            if (now == then || key == SweepInputs.Program && then is not null) continue;
            bool isFile = key.Contains(": ", StringComparison.Ordinal);
            throw InputException.At(PortablePaths.Restore(key, home), isFile ? "different contents" : now ?? "nothing", isFile ? $"the contents from the sweep in {folder.Path} (--fresh starts again)" : $"{then ?? "nothing"}, as in the sweep in {folder.Path} (--fresh starts again)");
        }

        void Compare(IReadOnlyDictionary<string, string> now, IReadOnlyDictionary<string, string> then)
        {
            foreach (string key in now.Keys.Union(then.Keys))
                if (now.GetValueOrDefault(key) is var a && then.GetValueOrDefault(key) is var b && a != b)
                    throw InputException.At(key, a is null ? "nothing" : $"'{a}'", $"{(b is null ? "nothing" : $"'{b}'")}, as in the sweep in {folder.Path} (--fresh starts again)");
        }
    }

    private static SortedDictionary<string, string> ValuesOf(Sweep sweep)
    {
        SortedDictionary<string, string> values = new(StringComparer.Ordinal) { ["seeds"] = string.Join(", ", sweep.Seeds), ["measure"] = sweep.Measure?.Key ?? Sweep.Auto };
        if (sweep.Target is { } target) values["target"] = FormattableString.Invariant($"{target}");
        if (sweep.Penalties is { } path) values["warm-start"] = Key.Text(path.IsWarm);
        foreach (Axis axis in sweep.Axes) values[axis.Name] = string.Join(", ", axis.Values.Select(v => v.Label));
        return values;
    }

    private static SortedDictionary<string, string> SettingsOf(Sweep sweep, int combination)
    {
        if (sweep.Experiments[combination] is not { } experiment) return new() { [string.Join(", ", sweep.Combinations[combination].Select(v => v.Label))] = "an impossible combination" };
        return new(OpenKeys.AllValues(experiment).Where(each => each.Key != "seed").ToDictionary(), StringComparer.Ordinal);
    }
}
