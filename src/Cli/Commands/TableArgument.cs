using System.CommandLine;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary>Lets a table stand in the place of an experiment file. It then means <c>problem: { data: TABLE, target: COLUMN }</c>.</summary>
internal static class TableArgument
{
    public static readonly Option<string?> Target = new("--target") { Description = "The column to predict.", HelpName = "COLUMN" };

    /// <summary>Whether an argument is a table, or a folder of tables. Only a table's ending or <c>--target</c> says so.</summary>
    public static bool IsTable(ParseResult parsed, string path) =>
        FileKind.OfName(path) is not null
        || (parsed.GetValue(Target) is not null && Path.GetExtension(path) is not (".yaml" or ".yml" or ".json") && !IsRun(path));

    /// <summary>The experiment of a file or of a table.</summary>
    public static Experiment Read(ParseResult parsed, string path, IEnumerable<Change> changes)
    {
        Change[] target = parsed.GetValue(Target) is { } column ? [new("problem.target", YamlText.Flow(column), Target.Name)] : [];
        if (!IsTable(parsed, path))
            return Experiment.Read(path, [.. target, .. changes]);
        return Experiment.Parse("", NameOf(path), [new("problem.data", YamlText.Flow(path), "TABLE"), .. target, .. changes]);
    }

    /// <summary>The name of a table's run.</summary>
    public static string NameOf(string table) =>
        Path.GetFileName(Path.TrimEndingDirectorySeparator(table)).Split('.')[0] is [_, ..] name && !name.AsSpan().ContainsAny('*', '?')
            ? name
            : "run";

    private static bool IsRun(string path) => File.Exists(Path.Combine(path, RunFolder.Experiment));
}
