using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>Runs the users' files of all stored releases without <c>reading</c>. Numbers may then change, but no name may go.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed partial class Files_without_an_edition : IDisposable
{
    private readonly Shell _shell = new();

    /// <summary>
    /// The files whose finished run is stored, and needs neither further processes nor lines. Releases have similar files, so only long
    /// runs take all of them.
    /// </summary>
    public static TheoryData<string, string> Files => [.. Effort.IsLong ? AllFiles : TableSample.Of(AllFiles)];

    private static (string Release, string Run)[] AllFiles =>
        [
            .. from release in Directory.GetDirectories(Repository.Data("releases")).Order()
            from file in Directory.GetFiles(Path.Combine(release, "files"), "*.yaml").Order()
            let run = Path.GetFileNameWithoutExtension(file)
            where File.Exists(Path.Combine(release, "stored", run, "metrics.csv")) && !OfOtherCommands().IsMatch(run)
            select (Path.GetFileName(release), run),
        ];

    public void Dispose() => _shell.Dispose();

    [FullTheory, MemberData(nameof(Files))]
    public void Keep_the_names_of_all_keys_and_columns(string release, string run)
    {
        _shell.CopyAll(Repository.Data("releases", release));
        if (release == Runs_of_the_seventh_release.Commit)
            Runs_of_the_seventh_release.RestoreStartingModel(_shell);
        _shell.Write($"files/{run}.yaml", Edition().Replace(_shell.Read($"files/{run}.yaml"), ""));

        Finished finished = _shell.Inside("run", $"files/{run}.yaml", "--out", "again");

        finished.Code.ShouldBe(0, finished.Error);
        NamesIn($"stored/{run}").Except(NamesIn("again")).ShouldBeEmpty();
    }

    /// <summary>The keys of a summary without its warnings, and the columns of the measurements.</summary>
    private IEnumerable<string> NamesIn(string folder) =>
        KeysOf(JsonNode.Parse(_shell.Read($"{folder}/summary.json")), "")
            .Except(["advice", "held_back", "slowdown_causes"])
            .Concat(File.ReadLines(_shell[$"{folder}/metrics.csv"]).First().Split(',').Select(column => $"the column {column}"));

    private static IEnumerable<string> KeysOf(JsonNode? node, string section) =>
        node is JsonObject keys ? keys.SelectMany(key => KeysOf(key.Value, $"{section}{key.Key}.").Prepend(section + key.Key)) : [];

    [GeneratedRegex("^(cluster|finished|live|nodes|program|service|sites|launched|pool)")]
    private static partial Regex OfOtherCommands();

    [GeneratedRegex(@"^reading:.*$", RegexOptions.Multiline)]
    private static partial Regex Edition();
}
