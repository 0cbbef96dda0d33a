using Gossip.Core;
using Gossip.Nodes.Studies;

namespace Gossip.Experiments.Studies;

/// <summary>A site's <see cref="Notebook"/> on the disk, beside its nodes' checkpoints.</summary>
/// <param name="folder">The folder of checkpoints.</param>
/// <param name="site">The site's name.</param>
/// <param name="study">What tells this study from others.</param>
internal sealed class NotebookFile(string folder, string site, string study)
{
    private const string Mark = "gossip study 1";

    private readonly string _path = PathOf(folder, site);

    /// <summary>Whether a folder has a notebook of a site, of any study.</summary>
    public static bool IsIn(string folder, string site) => Copies(folder, site).Any(File.Exists);

    /// <summary>Whether the site's notebook in a folder is intact, and belongs to another invitation.</summary>
    public static bool IsOfOther(string folder, string site, string invitation)
    {
        if (ChecksummedFile.Newest(Copies(folder, site)) is not { } whole)
            return false;
        using BinaryReader from = ChecksummedFile.Open(whole);
        return from.ReadString() == Mark && !from.ReadString().Split(' ').Contains(invitation);
    }

    public static void Remove(string folder, string site) => Array.ForEach(Copies(folder, site), File.Delete);

    /// <summary>The notebook of this study; null where there is none, or only one of another study with nothing to lose.</summary>
    /// <exception cref="InputException">The file is damaged, or belongs to another study that has not finished.</exception>
    public Notebook? Read()
    {
        if (ChecksummedFile.Newest(_path, $"{_path}.previous") is not { } whole)
            return File.Exists(_path)
                ? throw InputException.At(_path, "a damaged checkpoint", $"an intact one; remove {folder} to start anew")
                : null;
        using BinaryReader from = ChecksummedFile.Open(whole);
        if (from.ReadString() != Mark)
            throw InputException.At(_path, "a checkpoint of another version", $"a '{Mark}'");
        string owner = from.ReadString();
        Notebook notebook = new(IsOver: from.ReadBoolean(), Attempt: from.ReadInt64(), Minutes: Minutes.Read(from));
        // Earlier releases end here.
        if (from.BaseStream.Length - from.BaseStream.Position > System.Security.Cryptography.SHA256.HashSizeInBytes)
            notebook = notebook with { Informed = [.. Enumerable.Range(0, from.ReadInt32()).Select(_ => from.ReadString())] };
        if (owner == study)
            return notebook;
        return notebook.IsOver || notebook.Minutes.Decisions.IsEmpty
            ? null
            : throw InputException.At(
                folder,
                "an unfinished run of another invitation or experiment",
                "its own command to continue it; for a new run, remove this folder or choose another --out"
            );
    }

    public void Write(Notebook notebook)
    {
        Directory.CreateDirectory(folder);
        ChecksummedFile.Write(_path, $"{_path}.previous", to =>
        {
            to.Write(Mark);
            to.Write(study);
            to.Write(notebook.IsOver);
            to.Write(notebook.Attempt);
            notebook.Minutes.Write(to);
            if (notebook.Informed is not { } informed)
                return;
            to.Write(informed.Count);
            foreach (string member in informed)
                to.Write(member);
        });
        if (notebook.IsOver)
            File.Delete($"{_path}.previous");
    }

    private static string PathOf(string folder, string site) => Path.Combine(folder, $"{Uri.EscapeDataString(site)}.study");

    private static string[] Copies(string folder, string site) => [PathOf(folder, site), $"{PathOf(folder, site)}.previous"];
}
