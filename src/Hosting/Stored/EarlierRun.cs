using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Problems;
using Gossip.Runs.Config;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Stored;

namespace Gossip.Hosting.Stored;

/// <summary>
/// Compares a start with checkpoints that have no identity. Releases up to 0.3.0 left their settings in the output folder,
/// and some of them hashes of the data in a file for each member.
/// </summary>
internal sealed class EarlierRun(Experiment experiment, MemberRequest request, ISites? sites)
{
    private const string HashEnding = ".sha256";

    private static readonly FileMark s_hash = new("hash", @"[0-9a-fA-F]{64}(\s*\z| (node|table|test)\b)");

    private readonly MemberCheckpoints _checkpoints = request.Checkpoints!;

    /// <summary>The keys that say how a table is read.</summary>
    private static readonly string[] s_ofTable = ["sheet", "encoding", "decimal", "header", "drop", "codes"];

    /// <summary>Whether the output folder has the files of this run.</summary>
    public bool HasOwnFiles => Stored is { } stored && Changes(stored).All(change => change.Part.Kind == PartKind.End);

    /// <summary>The experiment that an earlier release has left in the output folder; null for none.</summary>
    private Experiment? Stored
    {
        get
        {
            try
            {
                Experiment? stored = request.Out is null ? null : Experiment.Read(Path.Combine(request.Out, RunFolder.Experiment));
                return stored?.Source.Stored.Edition is null ? null : stored;
            }
            catch (InputException)
            {
                return null;
            }
        }
    }

    /// <summary>The members' files of hashes, the own one first.</summary>
    public static IEnumerable<string> HashFiles(MemberCheckpoints checkpoints) =>
        checkpoints.FilesOfMembers(HashEnding).Where(s_hash.IsOn).OrderBy(file => file != checkpoints.OwnFile(HashEnding));

    /// <summary>Why the stored run is not this one; null where it is.</summary>
    /// <exception cref="InputException">An invited site has another table.</exception>
    public string? Difference(AgreementFile? study)
    {
        if (study is null && (_checkpoints.IsInvited || !NodeCheckpoints.AreIn(_checkpoints.Folder)))
            return null;
        bool needsProof = study is { State.IsOver: true } && !_checkpoints.IsInvited && experiment.Privacy is null;
        string? ofData = WholeHash() is { } whole ? DifferenceOfWhole(whole) : DifferenceOfFiles(needsProof);
        if (ofData is not null && _checkpoints.IsInvited)
            throw SecondStart.OtherTable(request.Data ?? _checkpoints.Folder);
        bool hasUnknownCode = IdentityParts.CodeOf(experiment) is not null && experiment.Given.Objectives is null;
        return ofData ?? DifferenceOfStudy(study) ?? (needsProof && hasUnknownCode ? "nothing shows that the code is the same" : null);
    }

    private string? DifferenceOfStudy(AgreementFile? study)
    {
        if (study is not { State.Log.Decisions.IsEmpty: false } || study.Id.Split(' ') is not [_, var invitation, ..])
            return null;
        // An invitation fixes the settings.
        Difference[]? changes =
            _checkpoints.IsInvited ? []
            : Stored is { } stored ? [.. Changes(stored)]
            : null;
        if (invitation != (request.Invitation ?? "") || changes?.Any(change => change.Part.Kind != PartKind.End) == true)
            return "the settings have changed";
        if (!study.HasResult)
            return null;
        if (changes is null)
            return "nothing shows that the settings are the same";
        if (request.Out is { } folder && FileMark.Head(Path.Combine(folder, RunFolder.Summary)).Contains("\"stop_reason\": \"diverged\""))
            return "it has diverged";
        return request.Ends && changes is [] ? null : "stop or record has changed";
    }

    /// <summary>The shared settings that differ. A stored experiment also has what its set-up chose for open keys.</summary>
    private IEnumerable<Difference> Changes(Experiment stored)
    {
        return Of(experiment).ChangesFrom(StoredIdentity.For(experiment, Of(stored))).Where(change => !IsChosen(change.Part.Key));

        static RunIdentity Of(Experiment each) => new(IdentityParts.Settings(each, KeyScope.Shared, KeyScope.End));

        bool IsChosen(string key) =>
            experiment.Source.IsOpen(experiment.Source.Declared.LongForm(key))
            && (
                experiment.Problem.Network is not null
                || key is "clients.round-times" or "method.aggregation-weights" or "method.map"
                || key.StartsWith("method.domain", StringComparison.Ordinal)
            );
    }

    /// <summary>The hash of a table's bytes, with the keys that say how it is read.</summary>
    private string HashOfTable(string bytes)
    {
        IEnumerable<string> keys =
            from setting in experiment.Settings()
            where s_ofTable.Any(key => setting.Key == $"problem.{key}")
            select $"{setting.Key}={setting.Value}";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', keys.Prepend(bytes)))));
    }

    private string? DifferenceOfWhole(string hash)
    {
        string file = _checkpoints.OwnFile(HashEnding);
        return s_hash.IsOn(file) && DiskFile.ReadText(file).Trim() != hash ? "the rows or objectives have changed" : null;
    }

    private string? DifferenceOfFiles(bool needsProof)
    {
        Dictionary<string, string> stored = HashFiles(_checkpoints)
            .SelectMany(DiskFile.ReadLines)
            .Select(line => line.Split(' ', 2))
            .Where(words => words.Length == 2)
            .DistinctBy(words => words[1])
            .ToDictionary(words => words[1], words => words[0]);
        List<(string Role, string File)> files = Files();
        foreach ((string role, string file) in stored.Count > 0 || needsProof ? files : [])
        {
            string[] parts = IdentityParts.FilesOf(file);
            string hash = HashOfTable(request.Hashes.Of(parts) ?? "");
            if (stored.GetValueOrDefault(role, hash) != hash)
                return $"{Path.GetFileName(file)} has changed";
            if (needsProof && !stored.ContainsKey(role))
                return $"nothing shows that {Path.GetFileName(file)} is the same";
        }
        return needsProof && sites is null && stored.Count > files.Count ? "a file has been removed" : null;
    }

    /// <summary>The hash of the caller's arrays and objectives, or of an invited site's table; null for none.</summary>
    private string? WholeHash()
    {
        GivenParts given = experiment.Given;
        byte[] parts = [.. given.Rows?.SelectMany(rows => rows.Hash()) ?? [], .. given.Objectives?.SelectMany(Sample) ?? []];
        return parts.Length > 0 ? Convert.ToHexStringLower(SHA256.HashData(parts)) : request.Hashes.Of(request.Data ?? "");
    }

    private static byte[] Sample(GivenObjective f)
    {
        double[] x = Padding.Copy([.. Enumerable.Range(0, f.Dimension).Select(k => Math.Sin(1 + k) / 10)]);
        return Encoding.UTF8.GetBytes(FormattableString.Invariant($"{f.ProbeValue(new double[x.Length]):E8} {f.ProbeValue(x):E8}\n"));
    }

    /// <summary>The files that a process with given nodes reads, by their roles: <c>node 3</c>, <c>table</c> and <c>test 0</c>.</summary>
    private List<(string Role, string File)> Files()
    {
        try
        {
            if (_checkpoints.IsInvited || MemberModel.TablesOf(experiment) is not { } options)
                return [];
            if (SiteProblem.OwnFiles(options with { Sites = sites }) is { } mine)
                return [.. sites!.Own.Zip(mine.Files, (node, file) => ($"node {node}", file))];
            DataSource all = options.Find();
            IEnumerable<string> tests = options.Test is { } test ? DataSource.Find(experiment.Locate(test)).Files : [];
            return
            [
                .. all.Files.Select((file, node) => (all.PerNode ? $"node {node}" : "table", file)),
                .. tests.Select((file, number) => ($"test {number}", file)),
            ];
        }
        catch (InputException)
        {
            // The builder reports the mistake.
            return [];
        }
    }
}
