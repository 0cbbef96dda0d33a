using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Results;
using Gossip.Runs.Stored;

namespace Gossip.Runs.Running;

/// <summary>
/// An unfinished run at one moment. On disk a <see cref="ChecksummedFile"/>: a format mark, these fields in order, and what the
/// runtime saved. The checkpoint before is kept as the previous.
/// </summary>
/// <param name="Settings">The experiment, as <see cref="Experiment.Settings"/> lists it.</param>
/// <param name="Rows">Rows of metrics.csv written by then.</param>
/// <param name="Origin">What errors are relative to.</param>
/// <param name="Seconds">Seconds it has computed.</param>
internal sealed record Checkpoint(IReadOnlyDictionary<string, string> Settings, int Rows, double Origin, double Seconds)
{
    private const string Mark = "gossip checkpoint ";
    private const int Version = 6;

    /// <summary>The run's identity.</summary>
    public required RunIdentity Identity { get; init; }

    /// <summary>What versions 1 to 3 knew of the run's inputs besides; null in later ones.</summary>
    public EarlierInputs? Earlier { get; private init; }

    /// <summary>Writes it to a run's folder, with what the runtime has to say.</summary>
    public void Save(RunFolder folder, Action<BinaryWriter> runtime) =>
        ChecksummedFile.Write(folder[RunFolder.Checkpoint], folder[RunFolder.PreviousCheckpoint], to =>
        {
            WriteFields(to);
            runtime(to);
        });

    /// <summary>The newest whole checkpoint of a folder.</summary>
    public static Checkpoint Load(RunFolder folder) => Read(folder, ReadFields);

    /// <summary>Whether it is that of a service, which goes on under any keys that suit its model.</summary>
    public bool IsOfService => Settings.GetValueOrDefault("problem.stream.input") == Gossip.Experiments.Settings.StreamSettings.Http;

    /// <summary>Whether a folder has a checkpoint.</summary>
    public static bool IsIn(RunFolder folder) => File.Exists(folder[RunFolder.Checkpoint]) || File.Exists(folder[RunFolder.PreviousCheckpoint]);

    /// <summary>Hands what the runtime said then to <paramref name="runtime"/>.</summary>
    public static void Restore(RunFolder folder, Action<BinaryReader> runtime) => Read(folder, from =>
    {
        Checkpoint fields = ReadFields(from);
        if (fields.Earlier is { IsOfFirstVersion: true } && fields.Settings.ContainsKey("problem.stream.input"))
        {
            // the first release saved less of a live learner, which tells so by the end of its state: there, the checksum must not follow
            long length = from.BaseStream.Length - from.BaseStream.Position - System.Security.Cryptography.SHA256.HashSizeInBytes;
            using BinaryReader state = new(new MemoryStream(from.ReadBytes(checked((int)length))));
            runtime(state);
        }
        else runtime(from);
        return true;
    });

    /// <summary>The settings of an experiment as a checkpoint keeps them, without absolute paths.</summary>
    public static SortedDictionary<string, string> SettingsOf(Experiment experiment) =>
        new(experiment.Settings().ToDictionary(pair => pair.Key, pair => PortablePaths.Store(pair.Value, experiment.Folder)), StringComparer.Ordinal);

    /// <summary>The first part by which a setup is another run than the one that was interrupted; null for none.</summary>
    public Difference? DifferenceOf(Setup setup)
    {
        // the files of a resumed run equal those of one that was never interrupted, so it must also record the same
        RunIdentity stored = StoredIdentity.For(setup.Experiment, Identity);
        return setup.Identity.DifferenceFrom(stored)
            ?? setup.Identity.ChangesFrom(stored).FirstOrDefault(each => each is { Part.Kind: PartKind.End, IsLaterStop: false });
    }

    /// <summary>The rows of metrics.csv that were written by then, as far as the file still has them.</summary>
    public List<Row> Recorded(RunFolder folder, Columns columns) => columns.Read(folder[RunFolder.Metrics], Rows);

    /// <summary>A whole file may still say what cannot be, where somebody else has made it.</summary>
    private static T Read<T>(RunFolder folder, Func<BinaryReader, T> read)
    {
        using BinaryReader from = Open(folder);
        try
        {
            return read(from);
        }
        catch (Exception error) when (error is EndOfStreamException or ArgumentException or OverflowException or OutOfMemoryException or FormatException or InvalidDataException)
        {
            throw InputException.At(folder.Path, "an inconsistent checkpoint", "a checkpoint written by gossip");
        }
    }

    private static BinaryReader Open(RunFolder folder)
    {
        string[] paths = [.. new[] { RunFolder.Checkpoint, RunFolder.PreviousCheckpoint }.Select(name => folder[name]).Where(File.Exists)];
        if (paths.Length == 0)
            throw InputException.At(folder.Path, File.Exists(folder[RunFolder.Summary]) ? "a finished run" : "no checkpoint", $"the folder of an interrupted run{(UnfinishedRun.LastSetAside(folder) is { } aside ? $", such as {aside}" : "")}");
        string whole = ChecksummedFile.Newest(paths)
            ?? throw InputException.At(folder.Path, "damaged checkpoints", "an intact checkpoint.bin or checkpoint.previous.bin");
        BinaryReader reader = ChecksummedFile.Open(whole);
        long start = reader.BaseStream.Position;
        if (VersionOf(reader.ReadString()) > 0)
        {
            reader.BaseStream.Position = start;
            return reader;
        }
        reader.Dispose();
        throw InputException.At(whole, "a checkpoint of another version", $"a '{Mark}{Version}'");
    }

    /// <summary>The version that a mark names; 0 for an unknown one.</summary>
    private static int VersionOf(string mark) => Enumerable.Range(1, Version).FirstOrDefault(version => mark == $"{Mark}{version}");

    private void WriteFields(BinaryWriter to)
    {
        to.Write($"{Mark}{Version}");
        WritePairs(to, Settings);
        Identity.Write(to);
        to.Write(Rows);
        to.Write(Origin);
        to.Write(Seconds);
    }

    private static Checkpoint ReadFields(BinaryReader from)
    {
        int version = VersionOf(from.ReadString());
        SortedDictionary<string, string> settings = StoredKeys.Renamed(ReadPairs(from));
        SortedDictionary<string, string>? hashes = version == 2 ? ReadPairs(from) : null;
        RunIdentity identity = version >= 3 ? RunIdentity.Read(from) : StoredIdentity.Missing;
        Fingerprint? fingerprint = version <= 3 ? new(from.ReadString(), from.ReadString(), from.ReadString(), from.ReadString()) : null;
        EarlierInputs? earlier = fingerprint is null ? null : new(version < 3 ? settings : null, hashes, fingerprint);
        // versions 4 and 5 say whether χ₁ and χ₂ were exact
        if (version is 4 or 5) _ = from.ReadBoolean();
        return new(settings, from.ReadInt32(), from.ReadDouble(), from.ReadDouble()) { Identity = identity, Earlier = earlier };
    }

    private static void WritePairs(BinaryWriter to, IReadOnlyDictionary<string, string> pairs)
    {
        to.Write(pairs.Count);
        foreach ((string key, string value) in pairs)
        {
            to.Write(key);
            to.Write(value);
        }
    }

    private static SortedDictionary<string, string> ReadPairs(BinaryReader from)
    {
        SortedDictionary<string, string> pairs = new(StringComparer.Ordinal);
        for (int k = from.ReadInt32(); k > 0; k--) pairs.Add(from.ReadString(), from.ReadString());
        return pairs;
    }
}
