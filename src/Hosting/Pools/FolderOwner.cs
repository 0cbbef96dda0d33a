using System.Text.Json;
using Gossip.Core;
using Gossip.Nodes.Cluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Pools;

/// <summary>
/// The inputs that a pool's folder belongs to. Whoever finds no deed there writes one, and the earliest deed holds. Clocks of
/// machines differ, so a deed of inputs that have trained goes before all others. A run that takes the place of a finished one
/// begins the next <i>generation</i> of deeds.
/// </summary>
/// <param name="folder">The folder.</param>
/// <param name="writer">The process, as its files name it.</param>
/// <param name="job">What tells the process's job from others; null outside a job of a scheduler.</param>
/// <param name="clock">Its clock.</param>
internal sealed class FolderOwner(SharedFolder folder, string writer, string? job, TimeProvider clock)
{
    public const string Ending = RunFiles.DeedEnding;

    private const int Format = 1;

    private readonly List<string> _own = [];
    private Dictionary<string, Deed> _deeds = [];

    /// <summary>When the folder was first given to this process's inputs, in milliseconds since 1970.</summary>
    private long _since;

    /// <summary>The generation that the process belongs to.</summary>
    public int Generation { get; private set; }

    /// <summary>The deed that holds; null for none.</summary>
    public Deed? First => _deeds.OrderBy(each => each.Key, StringComparer.Ordinal).Select(each => each.Value).MaxBy(deed => deed.Rank);

    /// <summary>Whether the process is of a job that has never used the folder.</summary>
    public bool IsOfNewJob => job is not null && _deeds.Values.All(deed => deed.Job != job);

    /// <summary>Reads the deeds among some files. One that is not whole counts as none.</summary>
    /// <exception cref="InputException">A deed is of a later release.</exception>
    public void Read(string[] names) =>
        _deeds = (
            from name in names
            where name.EndsWith(Ending, StringComparison.Ordinal)
            let deed = _deeds.GetValueOrDefault(name) ?? Read(name)
            where deed is not null
            select (name, deed)
        ).ToDictionary();

    /// <summary>Takes part in a generation.</summary>
    public void Join(int generation)
    {
        Generation = generation;
        _since = First is { } first && first.Generation == generation ? first.Since : clock.GetUtcNow().ToUnixTimeMilliseconds();
    }

    /// <summary>Makes sure that the folder names the inputs of a run, and the process's job once it has built nodes.</summary>
    /// <exception cref="InputException">Other inputs have come first, or have begun a later generation.</exception>
    public void Hold(PoolRun run)
    {
        Deed own = new(Format, Generation, HasTrained: run.Time > 0, _since, job, run.Inputs.Identity.Parts);
        if (First is { } first && first.Rank.CompareTo(own.Rank) >= 0)
        {
            if (run.Inputs.Conflict(first.Identity) is { } difference)
                throw run.Inputs.Refusal(difference, folder.Path);
            if (first.Generation == Generation)
                _since = first.Since;
            if (!run.IsConfirmed || !IsOfNewJob)
                return;
        }
        // A mount may list even its own files late.
        if (_own is [.., var last] && !_deeds.ContainsKey(last) && Read(last)?.Rank == own.Rank)
            return;
        string name = $".{writer}-{Guid.NewGuid().ToString()[..8]}{Ending}";
        folder.Create(name, to => JsonSerializer.Serialize(to, own));
        _own.Add(name);
        _deeds[name] = own;
    }

    /// <summary>Takes the process's deeds back, since its inputs have never trained.</summary>
    public void Withdraw() => _own.ForEach(folder.Delete);

    private Deed? Read(string name)
    {
        try
        {
            using Stream? from = folder.Open(name);
            Deed? deed = from is null ? null : JsonSerializer.Deserialize<Deed>(from);
            if (deed?.Format > Format)
                throw InputException.At(Path.Combine(folder.Path, name), $"the format {deed.Format}", $"{Format}, or a later release");
            return deed is { Format: Format, Parts: not null } ? deed : null;
        }
        catch (Exception cause) when (cause is JsonException || SharedFolder.IsFault(cause))
        {
            return null;
        }
    }

    /// <summary>One file that gives the folder to some inputs.</summary>
    public sealed record Deed(int Format, int Generation, bool HasTrained, long Since, string? Job, IReadOnlyList<IdentityPart> Parts)
    {
        [System.Text.Json.Serialization.JsonIgnore]
        public RunIdentity Identity => new(Parts);

        [System.Text.Json.Serialization.JsonIgnore]
        public (int, bool, long) Rank => (Generation, HasTrained, -Since);
    }
}
