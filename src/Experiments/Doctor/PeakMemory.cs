using System.Globalization;
using Gossip.Torch.Devices;
using static System.FormattableString;

namespace Gossip.Experiments.Doctor;

/// <summary>The most memory that this process has needed on each card. Libtorch returns none of it, so the card's free memory tells.</summary>
/// <param name="devices">The devices, before any work on them.</param>
internal sealed class PeakMemory(IEnumerable<string> devices)
{
    private const string Cuda = "cuda:";

    private readonly (int Card, (long Free, long All)? Before)[] _cards =
    [
        .. devices
            .Where(device => device.StartsWith(Cuda, StringComparison.Ordinal))
            .Select(device => int.Parse(device.AsSpan(Cuda.Length), CultureInfo.InvariantCulture))
            .Select(card => (card, CudaRuntime.MemoryOf(card))),
    ];

    /// <summary>A finding for each card that tells its memory.</summary>
    public IEnumerable<Finding> Of(string name)
    {
        foreach ((int card, (long Free, long All)? before) in _cards)
        {
            if (before is not var (free, all) || CudaRuntime.MemoryOf(card) is not var (left, _))
                continue;
            string found = Invariant($"{name}: steps and a measurement took {(free - left) / 1e6:0.0} MB of {Cuda}{card}");
            yield return new("peak", Invariant($"{found}, which had {free / 1e6:0} of {all / 1e6:0} MB free")) { Value = free - left };
        }
    }
}
