using Gossip.Core;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>
/// The checkpoints of one site in one study, on one table. The first study uses the given folder. A study that finds the files of another
/// one there takes a subfolder with the id of its invitation.
/// </summary>
internal sealed class StudyCheckpoints
{
    private static readonly FileMark s_hash = new("hash", @"[0-9a-fA-F]{64}\s*\z");

    private readonly string _site;
    private readonly string? _data;
    private readonly Lazy<string?> _dataHash;
    private bool _isUnused;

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

    private string HashFile => Path.Combine(Folder, $"{Uri.EscapeDataString(_site)}.sha256");

    private string? StoredHash => File.Exists(HashFile) ? DiskFile.ReadText(HashFile).Trim() : null;

    /// <exception cref="InputException">The site has trained on another table in this study, or a user's file is in the way.</exception>
    public void RequireSameData()
    {
        if ((_data ?? _dataHash.Value) is not null && !s_hash.Admits(HashFile))
            throw InputException.At(
                HashFile,
                "a file that no run has written",
                "another folder for checkpoints, or another name for that file"
            );
        if (_dataHash.Value is { } now && !_isUnused && StoredHash is { } then && then != now)
            throw _data is null
                ? InputException.At(Folder, "the checkpoints of other rows or objectives", "the same ones, or new folders at all members")
                : InputException.At(
                    _data,
                    "another table than this site had when the study began",
                    "the same table; a study on changed data needs a new invitation"
                );
    }

    /// <summary>The training begins, so the checkpoints now depend on the table.</summary>
    public void BindToData()
    {
        _isUnused = false;
        if (_dataHash.Value is { } hash && hash != StoredHash)
            AtomicFile.Write(HashFile, hash + "\n");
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
