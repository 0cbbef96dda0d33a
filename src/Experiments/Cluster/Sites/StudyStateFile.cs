using Gossip.Core;
using Gossip.Nodes.Cluster.Studies;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>A site's <see cref="StudyState"/> on the disk, beside its nodes' checkpoints.</summary>
/// <param name="folder">The folder of checkpoints.</param>
/// <param name="site">The site's name.</param>
/// <param name="study">What tells this study from others.</param>
internal sealed class StudyStateFile(string folder, string site, string study)
{
    private const string Mark = "gossip study 1";

    /// <summary>The folder may be the user's own, so nobody is told to remove it.</summary>
    private const string Anew = "another folder for --out and --checkpoint starts a new run, and so does a new claim on Kubernetes";

    private readonly string _path = PathOf(folder, site);

    /// <summary>Whether a folder has the state of a site, of any study.</summary>
    public static bool IsIn(string folder, string site) => Copies(folder, site).Any(File.Exists);

    /// <summary>Whether the site's stored state in a folder is intact, and belongs to another invitation.</summary>
    public static bool IsOfOther(string folder, string site, string invitation) => HashesIn(folder, site)?.Contains(invitation) == false;

    /// <summary>The hashes that name the study of a site's stored state; null where the folder has no intact state.</summary>
    public static string[]? HashesIn(string folder, string site)
    {
        if (ChecksummedFile.Newest(Copies(folder, site)) is not { } whole)
            return null;
        using BinaryReader from = ChecksummedFile.Open(whole);
        return from.ReadString() == Mark ? from.ReadString().Split(' ') : null;
    }

    public static void Remove(string folder, string site) => Array.ForEach(Copies(folder, site), DiskFile.Delete);

    /// <summary>The stored state of this study; null where there is none, or only one of another study with nothing to lose.</summary>
    /// <param name="keepsUnfinished">Whether a study that has not finished counts at all.</param>
    /// <exception cref="InputException">The file is damaged, or belongs to another study that has not finished.</exception>
    public StudyState? Read(bool keepsUnfinished = true)
    {
        if (ChecksummedFile.Newest(_path, $"{_path}.previous") is not { } whole)
            return File.Exists(_path)
                ? throw InputException.At(_path, "a damaged checkpoint, or another file of this name", $"an intact checkpoint; {Anew}")
                : null;
        using BinaryReader from = ChecksummedFile.Open(whole);
        if (from.ReadString() != Mark)
            throw InputException.At(_path, "a checkpoint of another version", $"a '{Mark}'");
        string owner = from.ReadString();
        StudyState state = new(IsOver: from.ReadBoolean(), Attempt: from.ReadInt64(), Log: DecisionLog.Read(from));
        // Earlier releases end here.
        if (from.BaseStream.Length - from.BaseStream.Position > System.Security.Cryptography.SHA256.HashSizeInBytes)
            state = state with { Informed = [.. Enumerable.Range(0, from.ReadInt32()).Select(_ => from.ReadString())] };
        if (!state.IsOver && !keepsUnfinished)
            return null;
        if (owner == study)
            return state;
        return state.IsOver || state.Log.Decisions.IsEmpty
            ? null
            : throw InputException.At(
                folder,
                "an unfinished run of another invitation or experiment",
                $"its own command to continue it; {Anew}"
            );
    }

    public void Write(StudyState state)
    {
        Directory.CreateDirectory(folder);
        ChecksummedFile.Write(_path, $"{_path}.previous", to =>
        {
            to.Write(Mark);
            to.Write(study);
            to.Write(state.IsOver);
            to.Write(state.Attempt);
            state.Log.Write(to);
            if (state.Informed is not { } informed)
                return;
            to.Write(informed.Count);
            foreach (string member in informed)
                to.Write(member);
        });
        if (state.IsOver)
            DiskFile.Delete($"{_path}.previous");
    }

    private static string PathOf(string folder, string site) => Path.Combine(folder, $"{Uri.EscapeDataString(site)}.study");

    private static string[] Copies(string folder, string site) => [PathOf(folder, site), $"{PathOf(folder, site)}.previous"];
}
