using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Nodes.Live;
using Gossip.Objectives.Models;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>
/// The checkpoints of one site in one study, with the hashes of the data that they belong to. The first study uses the given folder. A study that finds the files of another
/// one there takes a subfolder with the id of its invitation.
/// </summary>
internal sealed class StudyCheckpoints
{
    private const string SameData =
        "the same data; a run on new data needs new folders for --out and --checkpoint, or on Kubernetes a new claim for its checkpoints";

    /// <summary>Sums in another order change a scaling by less than this share.</summary>
    private const double Rounding = 1e-8;

    private static readonly FileMark s_hash = new("hash", @"[0-9a-fA-F]{64}(\s*\z| (node|table|test)\b)");

    private readonly string _site;
    private readonly string? _data;
    private readonly Lazy<string?> _dataHash;
    private bool _isUnused;

    /// <summary>The hashes of the files of a process that was given its nodes, by the roles of <see cref="ProcessData"/>.</summary>
    private Dictionary<string, string> _fileHashes = [];

    /// <param name="root">The folder that the user has named.</param>
    /// <param name="site">The site's name.</param>
    /// <param name="invitation">The id of the invitation; null for a process that was given its nodes.</param>
    /// <param name="data">The site's table; null for none.</param>
    public StudyCheckpoints(string root, string site, string? invitation, string? data)
    {
        (_site, _data) = (site, data);
        _dataHash = new(() => Given?.Hash() ?? (data is null ? null : InputHashes.OfFile(data)));
        Folder = invitation is null ? root : FolderOf(root, invitation);
        _isUnused = invitation is not null && !StudyStateFile.IsIn(Folder, site);
    }

    public string Folder { get; }

    /// <summary>What the hosting program brings in the place of a table.</summary>
    public Config.GivenParts? Given { get; init; }

    /// <summary>Whether a training has begun in this folder.</summary>
    public bool HasTrained => File.Exists(HashFile) || NodeCheckpoints.AreIn(Folder);

    private string HashFile => Path.Combine(Folder, $"{Uri.EscapeDataString(_site)}.sha256");

    private string? StoredHash => File.Exists(HashFile) ? DiskFile.ReadText(HashFile).Trim() : null;

    /// <exception cref="InputException">The site has trained on another table in this study, or a user's file is in the way.</exception>
    public void RequireSameData()
    {
        if ((_data ?? _dataHash.Value) is not null)
            RequireOwnHashFile();
        if (_dataHash.Value is { } now && !_isUnused && StoredHash is { } then && then != now)
            throw _data is null
                ? InputException.At(Folder, "the checkpoints of other rows or objectives", "the same ones, or new folders at all members")
                : InputException.At(
                    _data,
                    "another table than this site had when the study began",
                    "the same table; a study on changed data needs a new invitation"
                );
    }

    /// <summary>
    /// The same for a process that was given its nodes. After scaling, it has files that another process has hashed, so the hashes of
    /// all processes in the folder count.
    /// </summary>
    /// <param name="files">The files that the process reads, by their roles.</param>
    /// <param name="reading">The keys that say how the files are read.</param>
    /// <param name="hasStudy">Whether the folder has this process's state of this study.</param>
    /// <exception cref="InputException">A file has changed, or a user's file is in the way.</exception>
    public void RequireSameFiles(Func<IReadOnlyDictionary<string, string>> files, string reading, bool hasStudy)
    {
        if (_dataHash.Value is not null)
            return;
        RequireOwnHashFile();
        IEnumerable<string> hashFiles = hasStudy || NodeCheckpoints.AreIn(Folder) ? Directory.GetFiles(Folder, "*.sha256") : [];
        Dictionary<string, string> stored = hashFiles
            .OrderBy(file => file != HashFile)
            .SelectMany(HashesIn)
            .DistinctBy(each => each.Role)
            .ToDictionary();
        _fileHashes = [];
        foreach ((string role, string file) in files())
        {
            if (InputHashes.OfTable(file) is not { } ofBytes)
                continue;
            string hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(ofBytes + reading)));
            if (stored.GetValueOrDefault(role, hash) != hash || stored.Keys.Any(other => ProcessData.Exclude(role, other)))
                throw InputException.At(file, $"other data than those of the checkpoints in {Folder}", SameData);
            _fileHashes[role] = hash;
        }
    }

    /// <summary>
    /// Earlier releases stored no hashes with a result. What follows the data must then do: μ and L, which are in the digests of the
    /// nodes' checkpoints, and the scaling in the written model. Returns whether the result is such a one; it gets no hashes now either.
    /// </summary>
    /// <param name="setup">The process's nodes, built from the present data.</param>
    /// <param name="model">The <c>model.json</c> of the result, if it is still there.</param>
    /// <exception cref="InputException">One of these differs.</exception>
    public bool CheckUnhashedResult(Processes.NodeSetup setup, string? model)
    {
        if (File.Exists(HashFile) || _fileHashes.Count == 0)
            return false;
        if (setup.OwnNodes.Any(HasOtherDigest) || (File.Exists(model) && setup.Model?.Features is { } now && HasOtherScaling(model, now)))
            throw InputException.At(Folder, "the result of other data", SameData);
        _fileHashes = [];
        return true;

        bool HasOtherDigest(int node)
        {
            if (setup.Live is not { } live || ChecksummedFile.Newest(NodeCheckpoint.PathOf(Folder, node)) is not { } path)
                return false;
            using BinaryReader checkpoint = ChecksummedFile.Open(path);
            return NodeCheckpoint.StampOf(checkpoint, live.Digest.Span) == default;
        }
    }

    /// <summary>The training begins, so the checkpoints now depend on the table.</summary>
    public void BindToData()
    {
        _isUnused = false;
        if (_dataHash.Value is { } hash && hash != StoredHash)
            AtomicFile.Write(HashFile, hash + "\n");
        if (_fileHashes.Count > 0)
            AtomicFile.Write(HashFile, string.Concat(_fileHashes.Select(each => $"{each.Value} {each.Key}\n")));
    }

    /// <summary>Removes what a site has stored that was refused before it ever trained.</summary>
    /// <param name="isShared">Whether other sites may keep their nodes' checkpoints in the same folder.</param>
    public void DiscardUnused(bool isShared)
    {
        if (!_isUnused || !Directory.Exists(Folder))
            return;
        StudyStateFile.Remove(Folder, _site);
        if (!isShared || !Directory.EnumerateFiles(Folder, "*.study").Any())
            NodeCheckpoints.Remove(Folder);
    }

    private static bool HasOtherScaling(string model, FeatureMap now)
    {
        FeatureMap then = ModelFile.ReadNetwork(model)?.Features ?? ModelFile.Read(model).Features;
        return then.Shifts.Count != now.Shifts.Count
            || then.Factors.Zip(now.Factors).Any(factor => Math.Abs(factor.First - factor.Second) > Rounding * Math.Abs(factor.First))
            || then.Shifts.Zip(now.Shifts, now.Factors).Any(shift => Math.Abs((shift.First - shift.Second) * shift.Third) > Rounding);
    }

    private static IEnumerable<(string Role, string Hash)> HashesIn(string file) =>
        DiskFile
            .ReadText(file)
            .Split('\n')
            .Select(line => line.Split(' ', 2))
            .Where(words => words.Length == 2)
            .Select(words => (words[1], words[0]));

    private void RequireOwnHashFile()
    {
        if (!s_hash.Admits(HashFile))
            throw InputException.At(
                HashFile,
                "a file that no run has written",
                "another folder for checkpoints, or another name for that file"
            );
    }

    private string FolderOf(string root, string invitation)
    {
        string own = Path.Combine(root, $"study-{invitation[..16]}");
        if (StudyStateFile.IsIn(own, _site))
            return own;
        if (StudyStateFile.IsIn(root, _site))
            return StudyStateFile.IsOfOther(root, _site, invitation) ? own : root;
        bool isTaken = Directory.Exists(root) && Directory.EnumerateFiles(root, "*-*.checkpoint*").Any();
        return isTaken ? own : root;
    }
}
