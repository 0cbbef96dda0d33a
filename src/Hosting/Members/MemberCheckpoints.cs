using Gossip.Core;
using Gossip.Hosting.Stored;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Stored;

namespace Gossip.Hosting.Members;

/// <summary>
/// A member's folder of checkpoints, with the identity that they belong to. The members of one run may share the folder.
/// An invitation that finds the files of another study there takes a subfolder with its id.
/// </summary>
internal sealed class MemberCheckpoints
{
    private const string Mark = "gossip identity 1";

    private readonly string _name;
    private bool _isUnused;

    /// <param name="root">The folder that the user has named.</param>
    /// <param name="name">The member's name.</param>
    /// <param name="invitation">The id of the invitation; null for a process that was given its nodes.</param>
    public MemberCheckpoints(string root, string name, string? invitation = null)
    {
        (_name, IsInvited) = (Uri.EscapeDataString(name), invitation is not null);
        Folder = invitation is null ? root : FolderOf(root, invitation);
        _isUnused = IsInvited && !AgreementFile.Exists(OwnState);
    }

    /// <summary>The folder may be the user's own, and a pod has no shell, so nobody is told to remove anything.</summary>
    public static string Anew =>
        $"another folder for --out and --checkpoint starts a new run{(InputFile.IsInPod ? ", and so does another name of the Helm release" : "")}";

    public string Folder { get; }

    public bool IsInvited { get; }

    /// <summary>Whether a parent keeps the run, so that the member's decisions last only as long as the parent's command.</summary>
    public bool HasParent { get; init; }

    public string OwnState =>
        HasParent ? Path.Combine(OwnFile(NodeCheckpoints.OfMember), $"own{AgreementFile.Ending}") : OwnFile(AgreementFile.Ending);

    /// <summary>Keeps other runs from writing this member's files.</summary>
    public FolderLock Lock(TimeSpan patience, CancellationToken stop)
    {
        RunFiles.KeepPool(Folder);
        return FolderLock.Take(Folder, Uri.UnescapeDataString(_name), LockKind.Lease, patience, stop);
    }

    /// <summary>Opens a file behind its mark; null where there is no such file.</summary>
    /// <exception cref="InputException">The file is damaged, or of a later release.</exception>
    public static BinaryReader? Open(string path, string mark)
    {
        if (ChecksummedFile.Newest(path, $"{path}.previous") is not { } whole)
            return File.Exists(path)
                ? throw InputException.At(path, "a damaged checkpoint, or another file of this name", $"an intact checkpoint; {Anew}")
                : null;
        BinaryReader from = ChecksummedFile.Open(whole);
        if (from.ReadString() == mark)
            return from;
        from.Dispose();
        throw InputException.At(path, "a checkpoint of another version", $"a '{mark}'");
    }

    public string OwnFile(string ending) => Path.Combine(Folder, _name + ending);

    /// <summary>The files of all members of this run. An invited site has only its own, since its neighbour may be of another study.</summary>
    public string[] FilesOfMembers(string ending) =>
        [
            .. Files($"{(IsInvited ? _name : "*")}{ending}*")
                .Select(file => Path.GetExtension(file) == ".previous" ? Path.ChangeExtension(file, null) : file)
                .Where(file => Path.GetExtension(file) == ending)
                .Distinct(),
        ];

    /// <summary>The names of the members that have files in the folder.</summary>
    public string[] NamesOfMembers() =>
        [
            .. FilesOfMembers(NodeCheckpoints.Identity)
                .Concat(FilesOfMembers(AgreementFile.Ending))
                .Select(file => Uri.UnescapeDataString(Path.GetFileNameWithoutExtension(file))),
        ];

    /// <summary>What the folder holds at this moment.</summary>
    public StoredRun Read()
    {
        using FolderLock turn = TakeTurn();
        return ReadInTurn();
    }

    /// <summary>The identity of the run in the folder; null for no run.</summary>
    public RunIdentity? Identity() =>
        Read() is { Members: [var first, ..] } run ? (run.Own ?? first).Identity
        : NodeCheckpoints.AreIn(Folder) || FilesOfMembers(AgreementFile.Ending).Any(HasResult) ? StoredIdentity.Missing
        : null;

    /// <summary>The same as <see cref="Read"/> without a lock, for a caller that has its turn, or whose folder nobody writes.</summary>
    public StoredRun ReadInTurn()
    {
        StoredMember[] members = [.. FilesOfMembers(NodeCheckpoints.Identity).Select(ReadMember).OfType<StoredMember>()];
        StoredMember? own = members.FirstOrDefault(member => member.File == OwnFile(NodeCheckpoints.Identity));
        AgreementFile? study = AgreementFile.Read(OwnState);
        bool hasEnded =
            members.Length > 0
                ? study is { HasResult: true } || members.Any(member => member.Phase != RunPhase.Training)
                : FilesOfMembers(AgreementFile.Ending).Any(HasResult);
        return new(members, own, study, hasEnded);
    }

    /// <summary>Stores the identity that this member's checkpoints belong to, and how far its run has come.</summary>
    public void Store(RunIdentity? identity, RunPhase phase)
    {
        _isUnused = false;
        if (identity is null)
            return;
        using FolderLock turn = TakeTurn();
        Write(new(OwnFile(NodeCheckpoints.Identity), identity, phase));
    }

    /// <summary>Moves a run that has ended into a subfolder, unless another member has done so. The counts of spent privacy stay.</summary>
    public void SetAside()
    {
        using FolderLock turn = TakeTurn();
        StoredRun run = ReadInTurn();
        if (!run.HasEnded)
            return;
        string node = IsInvited && run.Own?.Identity.Nodes is [var seat] ? $"{seat}" : "*";
        string aside = UnfinishedRun.NewFolderIn(Folder, UnfinishedRun.Earlier);
        // What tells that the run has ended goes last, so the next start completes a move that a crash has cut short.
        IEnumerable<string> ofMembers =
        [
            .. EarlierRun.HashFiles(this),
            .. FilesOfMembers(AgreementFile.Ending),
            .. run.Members.OrderBy(member => member.Phase).Select(member => member.File),
        ];
        foreach (string file in NodeCheckpoints.StatesIn(Folder, node).Concat(ofMembers.SelectMany(Copies)))
            DiskFile.Move(file, Path.Combine(aside, Path.GetFileName(file)));
    }

    /// <summary>Takes back the result of a finished run, so that its members go on from their checkpoints.</summary>
    public void Reopen()
    {
        using FolderLock turn = TakeTurn();
        StoredRun run = ReadInTurn();
        if (!run.HasEnded)
            return;
        WholeState.Restore(Folder);
        foreach (string file in FilesOfMembers(AgreementFile.Ending))
        {
            AgreementFile stored = AgreementFile.Read(file)!;
            (stored with { State = stored.State.Reopened() }).Write(file);
        }
        foreach (StoredMember member in run.Members)
            Write(member with { Phase = RunPhase.Training });
    }

    /// <summary>Removes what a member has stored that was refused before it ever trained.</summary>
    /// <param name="isShared">Whether other members may keep their nodes' checkpoints in the same folder.</param>
    public void DiscardUnused(bool isShared)
    {
        if (!_isUnused || !Directory.Exists(Folder))
            return;
        DiskFile.DeleteAll([.. Copies(OwnState)]);
        if (!isShared || Files("*.study").Length == 0)
            NodeCheckpoints.Remove(Folder);
    }

    private static IEnumerable<string> Copies(string file) => new[] { $"{file}.previous", file }.Where(File.Exists);

    private static void Write(StoredMember member)
    {
        ChecksummedFile.Write(member.File, $"{member.File}.previous", to =>
        {
            to.Write(Mark);
            to.Write((byte)member.Phase);
            member.Identity.Write(to);
        });
        DiskFile.Delete($"{member.File}.previous");
    }

    private static StoredMember? ReadMember(string file)
    {
        using BinaryReader? from = Open(file, Mark);
        return from is null ? null : new(file, Phase: (RunPhase)from.ReadByte(), Identity: RunIdentity.Read(from));
    }

    private static bool HasResult(string file)
    {
        try
        {
            return AgreementFile.Read(file) is { HasResult: true };
        }
        catch (Exception error) when (error is IOException or InputException)
        {
            // Its member is replacing the file, and so has not ended.
            return false;
        }
    }

    private FolderLock TakeTurn() => FolderLock.TakeTurn(Folder);

    private string[] Files(string pattern) => Directory.Exists(Folder) ? Directory.GetFiles(Folder, pattern) : [];

    private string FolderOf(string root, string invitation)
    {
        string own = Path.Combine(root, $"study-{invitation[..16]}");
        if (AgreementFile.Exists(Path.Combine(own, _name + AgreementFile.Ending)))
            return own;
        if (AgreementFile.Read(Path.Combine(root, _name + AgreementFile.Ending)) is { } stored)
            return stored.Id.Split(' ').Contains(invitation) ? root : own;
        bool isTaken = Directory.Exists(root) && Directory.EnumerateFiles(root, "*-*.checkpoint*").Any();
        return isTaken ? own : root;
    }
}

/// <summary>What earlier starts have left in a folder of checkpoints.</summary>
/// <param name="Members">The members that have trained there; none in folders of earlier releases.</param>
/// <param name="Own">This member among them.</param>
/// <param name="Agreement">This member's state of the agreement.</param>
/// <param name="HasEnded">Whether a member has the run's result.</param>
internal sealed record StoredRun(IReadOnlyList<StoredMember> Members, StoredMember? Own, AgreementFile? Agreement, bool HasEnded);

internal sealed record StoredMember(string File, RunIdentity Identity, RunPhase Phase);

/// <summary>How far a run has come. Stored files have these numbers.</summary>
internal enum RunPhase
{
    Training = 0,
    Finished = 1,
    Diverged = 2,
}
