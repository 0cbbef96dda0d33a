using System.Globalization;
using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Wire;

namespace Gossip.Experiments.Cluster.Pools;

/// <summary>
/// The inputs that a pool's folder belongs to. Whoever finds no deed there writes one, and the earliest deed holds. A run that takes
/// the place of a finished one begins the next <i>generation</i> of deeds.
/// </summary>
/// <param name="folder">The folder.</param>
/// <param name="writer">The process, as its files name it.</param>
/// <param name="job">What tells the process's job from others; null outside a job of a scheduler.</param>
/// <param name="clock">Its clock.</param>
internal sealed class FolderOwner(SharedFolder folder, string writer, string? job, TimeProvider clock)
{
    public const string Ending = ".gossip-inputs";

    private const int Format = 1;

    /// <summary>So long after writing a deed, the process does not expect to see it listed.</summary>
    private static readonly TimeSpan s_listing = TimeSpan.FromSeconds(30);

    private readonly List<string> _own = [];
    private Dictionary<string, Deed> _deeds = [];
    private long? _wroteAt;

    /// <summary>When the folder was first given to this process's inputs, in milliseconds since 1970.</summary>
    private long _since;

    /// <summary>The generation that the process belongs to.</summary>
    public int Generation { get; private set; }

    /// <summary>The deed that holds; null for none.</summary>
    public Deed? First =>
        _deeds
            .OrderBy(each => (-each.Value.Generation, each.Value.Since))
            .ThenBy(each => each.Key, StringComparer.Ordinal)
            .FirstOrDefault()
            .Value;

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

    /// <summary>Makes sure that the folder names the process's inputs, and its job once that is <paramref name="confirmed"/>.</summary>
    /// <exception cref="InputException">Other inputs have come earlier, or have begun a later generation.</exception>
    public void Hold(PoolInputs inputs, bool confirmed)
    {
        bool isAhead = First is { } first && (first.Generation, -first.Since).CompareTo((Generation, -_since)) >= 0;
        if (isAhead && inputs.Conflict(First!.Identity) is { } difference)
            throw PoolInputs.Refusal(difference, folder.Path);
        if (isAhead && First!.Generation == Generation)
            _since = First.Since;
        if ((isAhead && !(confirmed && IsOfNewJob)) || (_wroteAt is { } at && clock.GetElapsedTime(at) < s_listing))
            return;
        string name = string.Create(CultureInfo.InvariantCulture, $".{writer}-{Guid.NewGuid().ToString()[..4]}{Ending}");
        Deed own = new(Format, Generation, _since, job, inputs.Identity.Parts);
        folder.Create(name, to => JsonSerializer.Serialize(to, own));
        _own.Add(name);
        (_deeds[name], _wroteAt) = (own, clock.GetTimestamp());
    }

    /// <summary>Takes the process's deeds back, since its inputs have never trained.</summary>
    public void Withdraw() => _own.ForEach(folder.Delete);

    private Deed? Read(string name)
    {
        using Stream? from = folder.Open(name);
        try
        {
            Deed? deed = from is null ? null : JsonSerializer.Deserialize<Deed>(from);
            if (deed?.Format > Format)
                throw InputException.At(Path.Combine(folder.Path, name), $"the format {deed.Format}", $"{Format}, or a later release");
            return deed is { Format: Format, Parts: not null } ? deed : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>One file that gives the folder to some inputs.</summary>
    public sealed record Deed(int Format, int Generation, long Since, string? Job, IReadOnlyList<IdentityPart> Parts)
    {
        [System.Text.Json.Serialization.JsonIgnore]
        public RunIdentity Identity => new(Parts);
    }
}
