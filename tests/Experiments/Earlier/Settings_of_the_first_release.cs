using System.Text.Json;
using Gossip.Experiments.Config.Earlier;

namespace Gossip.Experiments.Tests;

/// <summary>Checkpoints of clusters carry a hash of the settings. settings.jsonl has experiments, with what the first release listed for them.</summary>
public class Settings_of_the_first_release
{
    [Fact]
    public void Are_among_the_lists_that_a_checkpoint_may_have_hashed() =>
        File.ReadLines(Repository.Data("releases", "ca0e37a", "settings.jsonl")).Where(line => !IsFound(line)).ShouldBeEmpty();

    private static bool IsFound(string line)
    {
        Listed listed = JsonSerializer.Deserialize<Listed>(line)!;
        // The processes of a cluster read the resolved file.
        string resolved = Experiment.Parse(listed.File, "run.yaml", listed.Changes).ResolvedFor(".");
        IEnumerable<KeyValuePair<string, string>> now = Experiment.Parse(resolved, "run.yaml").HashedSettings().Where(IsHashed);
        return FirstReleaseSettings.Of(now).Any(list => list.SequenceEqual(listed.Settings));
    }

    private static bool IsHashed(KeyValuePair<string, string> setting) => setting.Key.Split('.')[0] is "problem" or "method" or "clients";

    private sealed record Listed(string File, string[] Changes, Dictionary<string, string> Settings);
}
