using System.Globalization;
using System.Security.Cryptography;
using Gossip.Core;

namespace Gossip.Serving;

/// <summary>
/// The checkpoint of a service's node: a whole state, and a journal of the changes since. A save appends to the journal, until that is as
/// long as the state. Each entry has a hash that continues the one before, so a torn or a stale entry ends the journal.
/// </summary>
internal sealed class ServiceFiles(string folder, int node)
{
    private const int HashSize = SHA256.HashSizeInBytes;

    /// <summary>The last hash on the disk; null where the next save must be whole.</summary>
    private byte[]? _hash;
    private long _stateLength;
    private long _journalLength;

    public bool Exist => File.Exists(State) || File.Exists(Previous);

    /// <summary>Whether release 0.3.0 has written them, which kept no journal.</summary>
    public bool AreOfFirstFormat => Exist && !File.Exists(Journal);

    /// <summary>Whether the last save has succeeded.</summary>
    public bool AreWritten => _hash is not null;

    private string State => Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"node-{node}.checkpoint.service"));

    private string Previous => State + ".previous";

    private string Journal => State + ".journal";

    /// <summary>Gives a service the saved state.</summary>
    /// <exception cref="InputException">The checkpoint is damaged, or of another kind of model.</exception>
    public void Load(LearnerService service)
    {
        string whole = ChecksummedFile.Newest(State, Previous)
            ?? throw InputException.At(State, "a damaged checkpoint", "an intact one; remove it to start this node anew");
        if (whole == Previous && File.Exists(State))
            service.Reader.Notice($"warning: {State} is damaged, so the checkpoint before it is used");
        using BinaryReader state = ChecksummedFile.Open(whole);
        service.Load(Entries(HashOf(whole)).Prepend(state), whole);
    }

    /// <summary>Saves what has changed, or everything where that is due or asked for.</summary>
    public void Save(LearnerService service, bool whole)
    {
        (byte[]? last, _hash) = (_hash, null);
        bool isIntact = File.Exists(State) && new FileInfo(Journal) is { Exists: true } file && file.Length == _journalLength;
        bool appends = !whole && !service.NeedsWholeSave && isIntact && _journalLength < _stateLength;
        _hash = appends && last is not null ? Append(service, last) : WriteWhole(service);
    }

    /// <summary>Removes them after a whole save, and their folder if nothing else is in it.</summary>
    public void Delete()
    {
        Array.ForEach([Previous, State, Journal], DiskFile.Delete);
        if (!Directory.EnumerateFileSystemEntries(folder).Any())
            Directory.Delete(folder);
    }

    private static byte[] HashOf(string state)
    {
        using FileStream file = DiskFile.OpenRead(state);
        byte[] hash = new byte[HashSize];
        file.Seek(-HashSize, SeekOrigin.End);
        file.ReadExactly(hash);
        return hash;
    }

    private byte[] WriteWhole(LearnerService service)
    {
        Directory.CreateDirectory(folder);
        ChecksummedFile.Write(State, Previous, to => service.Save(to, whole: true));
        DiskFile.Delete(Journal);
        DiskWrite.Finish(OwnerOnly.CreateFile(Journal));
        (_stateLength, _journalLength) = (new FileInfo(State).Length, 0);
        return HashOf(State);
    }

    /// <summary>An entry may be as large as the model, so it goes straight to the file. Its length is filled in last.</summary>
    private byte[] Append(LearnerService service, byte[] last)
    {
        using FileStream file = DiskFile.Open(Journal, FileMode.Open, FileAccess.ReadWrite);
        BinaryWriter to = new(file);
        long entryAt = file.Position = _journalLength + sizeof(int);
        service.Save(to, whole: false);
        int length = checked((int)(file.Length - entryAt));
        file.Position = entryAt;
        byte[] hash = HMACSHA256.HashData(last, file);
        to.Write(hash);
        file.Position = _journalLength;
        to.Write(length);
        long end = file.Length;
        DiskWrite.Finish(file);
        _journalLength = end;
        return hash;
    }

    private IEnumerable<BinaryReader> Entries(byte[] hash)
    {
        using Stream file = File.Exists(Journal) ? DiskFile.OpenRead(Journal) : Stream.Null;
        using BinaryReader from = new(file);
        while (file.Length - file.Position > HashSize && from.ReadInt32() is > 0 and var length && length < file.Length - file.Position)
        {
            byte[] entry = from.ReadBytes(length);
            hash = HMACSHA256.HashData(hash, entry);
            if (!hash.AsSpan().SequenceEqual(from.ReadBytes(HashSize)))
                yield break;
            yield return new(new MemoryStream(entry));
        }
    }
}
