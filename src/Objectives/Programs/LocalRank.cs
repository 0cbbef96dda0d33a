using System.Globalization;

namespace Gossip.Objectives.Programs;

/// <summary>The number of this process among those that share a machine's devices. <c>gossip cluster</c> sets it, and process k owns device k.</summary>
internal static class LocalRank
{
    public const string Variable = "GOSSIP_LOCAL_RANK";

    /// <summary>The one device that this process owns; all of them where it has no number.</summary>
    /// <exception cref="Core.InputException">The variable is no whole number.</exception>
    public static IReadOnlyList<T> Share<T>(IReadOnlyList<T> devices)
    {
        if (Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } text)
            return devices;
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int rank)
            ? [devices[rank % devices.Count]]
            : throw Core.InputException.At(Variable, $"'{text}'", "a whole number ≥ 0");
    }
}
