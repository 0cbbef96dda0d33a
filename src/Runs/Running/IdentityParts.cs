using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;

namespace Gossip.Runs.Running;

/// <summary>Collects the parts of a <see cref="RunIdentity"/>: first from the inputs, and then from the nodes that were built of them.</summary>
internal static class IdentityParts
{
    /// <summary>The settings, and the contents of all files and arrays that they name.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="hashes">The hashes of files.</param>
    /// <param name="ownFiles">The only files of nodes that the process reads; null for all.</param>
    public static IEnumerable<IdentityPart> OfInputs(Experiment experiment, FileHashes hashes, IReadOnlyList<string>? ownFiles = null)
    {
        HashSet<string> open = [.. OpenKeys.Of(experiment).Select(each => experiment.Source.Declared.ShortForm(each.Key))];
        foreach (IdentityPart given in Settings(experiment, KeyScope.Shared, KeyScope.Member, KeyScope.End))
        {
            IdentityPart setting = open.Contains(given.Key) ? given with { IsDefault = true } : given;
            bool isData = setting.Key is "problem.data" or "problem.stream.file";
            IEnumerable<IdentityPart> parts =
                isData || (setting.Key == "problem.test" && experiment.Problem.Test is not null)
                    ? OfTables(experiment, setting, hashes, isData ? ownFiles : null)
                    : WithFiles(experiment, setting, hashes);
            foreach (IdentityPart part in parts)
                yield return part;
        }
        foreach (GivenRows rows in experiment.Given.Rows ?? [])
            yield return Contents("Rows", Convert.ToHexStringLower(rows.Hash()), rows.Node is { } node ? $"node {node}" : "");
    }

    /// <summary>The number of nodes, the preparation of their data, and the fingerprints of the user's code.</summary>
    /// <param name="setup">The built nodes.</param>
    /// <param name="problem">The objectives of the own nodes, without noise; null where the family keeps none.</param>
    /// <param name="own">These nodes; null for all.</param>
    public static IEnumerable<IdentityPart> OfBuilt(Setup setup, Problem? problem, IReadOnlyList<int>? own = null)
    {
        yield return new(PartKind.Built, "the nodes", $"{setup.Nodes} of dimension {setup.Dimension}");
        yield return new(PartKind.Built, "the preparation of the data", Preparation(setup.Features));
        foreach (IdentityPart part in OfEarlierTasks(problem).Concat(OfBareFiles(setup.Experiment)))
            yield return part;
        if (CodeOf(setup.Experiment) is not { } key)
            yield break;
        // A probe of a program's own optimizer could change that optimizer's state.
        if (problem is null || setup.Experiment.Profile.Local is { Optimizer: ProgramOptimizer })
            yield return new(PartKind.Code, key, ObjectiveProbe.Unknown, IdentityPart.Unprobed);
        if (setup.FirstGradient.Length > 0)
            yield return new(PartKind.Code, key, ObjectiveProbe.FingerprintOf(setup.FirstGradient), "its first round");
        Objectives.Contracts.KeptParts kept = own is null ? Objectives.Contracts.KeptParts.None : setup.Experiment.Kept;
        foreach ((int k, IObjective f) in (problem?.Objectives ?? []).Index())
        {
            int node = own?[k] ?? k;
            string answers = kept.Probed("answers", node, () => ObjectiveProbe.FingerprintOf(f, problem!.Start?[k]));
            yield return new(PartKind.Code, key, answers, $"node {node}");
        }
    }

    /// <summary>What the user's code answers at the model of a finished run.</summary>
    public static IEnumerable<IdentityPart> AtResult(string key, Problem problem, IReadOnlyList<int> own, double[] model) =>
        problem.Objectives.Zip(own, (f, node) =>
            new IdentityPart(PartKind.Code, key, ObjectiveProbe.FingerprintAt(f, model), $"node {node}{IdentityPart.AtResult}")
        );

    /// <summary>The settings of a scope that differ from their defaults, as text. Only processes of one release compare it.</summary>
    public static string Text(Experiment experiment, KeyScope scope) =>
        string.Concat(Settings(experiment, scope).Where(part => !part.IsDefault).Select(part => $"{part.Key}={part.Value}\n"));

    /// <summary>A hash of how columns become features. Its numbers are rounded, since sums in another order change their last bits.</summary>
    public static string Preparation(FeatureMap? features)
    {
        if (features is null)
            return "";
        const double Steps = 1 << 20;
        // A node that has only positive rows cannot tell whether the others write -1 or 0.
        IEnumerable<string> classes = features.Classes is ["-1", "1"] ? ["0", "1"] : features.Classes;
        IEnumerable<double> shifts = features.Shifts.Zip(features.Factors, (shift, factor) => Math.Round(shift * factor * Steps) + 0.0);
        IEnumerable<double> means = (features.Matrix?.Fills ?? features.Fills)
            .Values.Concat(features.TargetShifts)
            .Select(mean => Math.PI + mean);
        IEnumerable<double> others = [.. features.Factors, .. means, .. features.Gates.SelectMany(gate => gate)];
        byte[] names = Encoding.UTF8.GetBytes(string.Join('\n', features.Columns.Concat(classes)));
        double[] numbers = [.. shifts, .. others.Select(number => (double)(float)number)];
        return Convert.ToHexStringLower(
            SHA256.HashData([.. names, .. System.Runtime.InteropServices.MemoryMarshal.AsBytes(numbers.AsSpan())])
        );
    }

    /// <summary>The part of a file or of arrays, from their hash; null stands for contents that are not known.</summary>
    public static IdentityPart Contents(string key, string? hash, string item = "") =>
        new(PartKind.Contents, key, hash is null ? ObjectiveProbe.Unknown : $"#{hash}", item);

    /// <summary>The files of a table: its parts, or the table and its file of labels.</summary>
    public static string[] FilesOf(string table) =>
        Directory.Exists(table) ? SiteFiles.Below(table)
        : LabelFileLocator.Of(table) is { } labels ? [table, labels]
        : [table];

    /// <summary>The key or the option that brings code of the user; null for none.</summary>
    public static string? CodeOf(Experiment experiment) =>
        experiment switch
        {
            { Given.Objectives: not null } => "Objectives",
            { Given.Module: not null } => "Module or Loss",
            { Problem.Program: not null } => "problem.command",
            { Problem.Stream.Program: not null } => "the program of problem.stream",
            _ => null,
        };

    /// <summary>The files of an earlier task have an experiment of their own, so its objectives answer for them.</summary>
    private static IEnumerable<IdentityPart> OfEarlierTasks(Problem? problem) =>
        from task in problem?.Earlier.Index() ?? []
        from f in task.Item.Problem.Objectives.Index()
        let answers = ObjectiveProbe.FingerprintOf(f.Item, task.Item.Model)
        select new IdentityPart(PartKind.Code, "problem.after", answers, $"task {task.Index}, node {f.Index}");

    /// <summary>Files whose names look like words. Stored identities have such a name as a setting, so the contents are a further part.</summary>
    private static IEnumerable<IdentityPart> OfBareFiles(Experiment experiment) =>
        from setting in Settings(experiment, KeyScope.Shared)
        where setting is { Key: "graph" or "edge-rates" or "start" or "replay-events" or "nodes.downtime.file", IsDefault: false }
        where !setting.Value.AsSpan().ContainsAny('.', '/') && File.Exists(experiment.Locate(setting.Value))
        select new IdentityPart(PartKind.Built, setting.Key, new FileHashes().Of(experiment.Locate(setting.Value)) ?? "", "its file");

    /// <summary>The settings of some scopes, without the contents of files.</summary>
    public static List<IdentityPart> Settings(Experiment experiment, params KeyScope[] scopes)
    {
        DeclaredKeys keys = experiment.Source.Declared;
        // Schedules of steps, the noise of privacy and streams are laid out for the length of the run.
        bool isPlanned = experiment is not { StepSchedule: null, Privacy: null, Problem.Stream: null };
        List<IdentityPart> parts = [];
        foreach ((string path, string value) in OpenKeys.AllValues(experiment))
        {
            KeyScope scope = isPlanned && path is "stop.time" or "stop.rounds" or "stop.epsilon" ? KeyScope.Shared : keys.ScopeOf(path);
            PartKind kind = scope == KeyScope.End ? PartKind.End : PartKind.Setting;
            if (scopes.Contains(scope))
                parts.Add(new(kind, path, value, IsDefault: OpenKeys.IsUsual(experiment, path, value)));
        }
        return parts;
    }

    /// <summary>A setting that names a file counts by that file's contents. One that has files among its words counts with theirs.</summary>
    private static IEnumerable<IdentityPart> WithFiles(Experiment experiment, IdentityPart setting, FileHashes hashes)
    {
        bool isCommand = setting.Key.EndsWith(".command", StringComparison.Ordinal);
        bool isOfMember = experiment.Source.Declared.ScopeOf(setting.Key) == KeyScope.Member;
        if (!isCommand && HashOf(setting.Value) is { } whole)
            return [Contents(setting.Key, whole)];
        IEnumerable<IdentityPart> files =
            from word in setting.Value.Split(',', StringSplitOptions.TrimEntries).DistinctBy(Path.GetFileName)
            let hash = HashOf(word)
            where hash is not null
            select Contents(setting.Key, hash, Path.GetFileName(word)) with
            {
                Kind = isCommand ? PartKind.Script : PartKind.Contents,
            };
        return [setting with { Value = PortablePaths.Store(setting.Value, experiment.Folder) }, .. files];

        // A bare word, such as a method's name, is no path, though a log may have that name.
        string? HashOf(string word) =>
            !setting.IsDefault && (isOfMember || word.AsSpan().ContainsAny('.', '/'))
                ? hashes.Of(UserPath.Combine(experiment.Folder, word))
                : null;
    }

    private static List<IdentityPart> OfTables(Experiment experiment, IdentityPart setting, FileHashes hashes, IReadOnlyList<string>? own)
    {
        try
        {
            DataSource source = DataSource.Find(experiment.Locate(setting.Value), experiment.TableOptions);
            HashSet<string>? read = own?.Select(Path.GetFullPath).ToHashSet();
            List<IdentityPart> parts = [];
            foreach (string table in source.Files)
            {
                string? hash = read?.Contains(table) == false ? null : hashes.Of(FilesOf(table));
                parts.Add(Contents(setting.Key, hash, source.PerNode ? Path.GetRelativePath(source.Folder, table) : ""));
            }
            if (source.PerNode && hashes.Of(Path.Combine(source.Folder, ProblemFacts.FileName)) is { } facts)
                parts.Add(Contents(setting.Key, facts, ProblemFacts.FileName));
            return parts;
        }
        catch (InputException)
        {
            // Arrays stand for the files, or the builder reports the mistake.
            return [];
        }
    }
}
