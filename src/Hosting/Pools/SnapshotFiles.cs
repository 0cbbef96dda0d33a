using System.Globalization;
using System.Text.RegularExpressions;
using Gossip.Nodes.Cluster;

namespace Gossip.Hosting.Pools;

/// <summary>The snapshots in a pool's folder of checkpoints. Each has one writer, and a new name that says how far it has come.</summary>
/// <param name="folder">The folder.</param>
/// <param name="writer">The process, as its files name it.</param>
/// <param name="clock">Its clock.</param>
/// <param name="notice">Takes the warnings.</param>
internal sealed partial class SnapshotFiles(SharedFolder folder, string writer, TimeProvider clock, Action<string> notice)
{
    private readonly HashSet<Name> _damaged = [];
    private int _written;

    /// <summary>When the process first saw each snapshot.</summary>
    private Dictionary<Name, long> _seenAt = [];

    /// <summary>The snapshots of a generation among some files: results first, and then the furthest.</summary>
    public static Name[] Among(string[] files, int generation) =>
        [
            .. files
                .Select(Name.Parse)
                .OfType<Name>()
                .Where(name => name.Generation == generation)
                .OrderByDescending(name => (name.HasResult, name.Time, name.Number))
                .ThenBy(name => name.Writer, StringComparer.Ordinal),
        ];

    /// <summary>Gives a snapshot to a function, and returns that function's answer; false if it is gone or damaged.</summary>
    public bool Read(Name name, Func<Snapshot, bool> take)
    {
        if (_damaged.Contains(name))
            return false;
        string path = Path.Combine(folder.Path, $"{name}");
        try
        {
            using Stream? from = folder.Open($"{name}");
            return from is not null && take(Snapshot.Read(from, path));
        }
        catch (Exception cause) when (cause is InvalidDataException or EndOfStreamException)
        {
            // A result that is being written is whole at the next look.
            if (!name.HasResult && _damaged.Add(name) && _damaged.Count == 1)
                notice($"warning: {path} is damaged or not whole yet, so the pool goes on from another snapshot");
            return false;
        }
    }

    /// <summary>Writes the member's snapshot, and returns about its bytes.</summary>
    public long Write(PoolRun run, int generation)
    {
        double time = run.Time;
        Snapshot snapshot = run.Beyond(new Dictionary<string, double>());
        Name name = new(generation, Math.Round(time, 3), run.Inputs.Mark, writer, ++_written, PoolRun.HasResult(snapshot));
        folder.Create($"{name}", snapshot.Write);
        _seenAt[name] = clock.GetTimestamp();
        return snapshot.Parts.Sum(part => part.Length);
    }

    /// <summary>
    /// Deletes the snapshots that an uploaded one of this process has passed, and all but the last two of each other writer.
    /// </summary>
    public void DeleteOld(Name[] all)
    {
        _seenAt = all.ToDictionary(name => name, name => _seenAt.GetValueOrDefault(name, clock.GetTimestamp()));
        Name[] uploaded =
        [
            .. all.Where(name => clock.GetElapsedTime(_seenAt[name]) >= Timeouts.Upload).OrderByDescending(name => name.Number),
        ];
        // The last one of a lost writer may be cut short. This also frees a folder that is too full for any further snapshot.
        IEnumerable<Name> old = uploaded.GroupBy(name => name.Writer).SelectMany(own => own.Skip(own.Key == writer ? 1 : 2));
        if (uploaded.FirstOrDefault(name => name.Writer == writer) is { } safe)
        {
            // The result of this very run stays, even if a part that was cut off has trained beyond it.
            old = old.Union(all.Where(name => name.Time < safe.Time && !(name.HasResult && name.Inputs == safe.Inputs)));
        }
        foreach (Name name in old)
            folder.Delete($"{name}");
    }

    /// <summary>At the end, deletes the own snapshots before the result. The last of them stays, while the result is uploaded.</summary>
    public void DeleteUnfinished(Name[] all)
    {
        Name[] unfinished = [.. all.Where(name => !name.HasResult)];
        foreach (Name name in unfinished.Skip(1).Where(name => name.Writer == writer || name.Time < unfinished[0].Time))
            folder.Delete($"{name}");
    }

    [GeneratedRegex(@"^run(\d{1,9})-([0-9a-f]{8})-time(\d{1,30}\.\d{3})-([0-9a-f]{8})-(\d{1,9})(-result)?\.gossip-snapshot$")]
    private static partial Regex Pattern();

    /// <summary>What the name of a snapshot says.</summary>
    /// <param name="Generation">The generation of the folder's owner.</param>
    /// <param name="Time">The time of the run.</param>
    /// <param name="Inputs">The <see cref="PoolInputs.Mark"/> of its writer.</param>
    /// <param name="Writer">The process that wrote it.</param>
    /// <param name="Number">Its place among the snapshots of that process.</param>
    /// <param name="HasResult">Whether the run has ended.</param>
    public sealed record Name(int Generation, double Time, string Inputs, string Writer, int Number, bool HasResult)
    {
        public static Name? Parse(string file) =>
            Pattern().Match(file) is { Success: true, Groups: var words }
                ? new((int)Of(words[1]), Of(words[3]), words[2].Value, words[4].Value, (int)Of(words[5]), words[6].Success)
                : null;

        public override string ToString() =>
            FormattableString.Invariant(
                $"run{Generation}-{Inputs}-time{Time:F3}-{Writer}-{Number}{(HasResult ? "-result" : "")}.gossip-snapshot"
            );

        private static double Of(Group number) => double.Parse(number.Value, CultureInfo.InvariantCulture);
    }
}
