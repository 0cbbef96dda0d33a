using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.Objectives.Programs;

/// <summary>The number of this process among those that share a machine's devices, as its launcher tells it.</summary>
internal static partial class LocalRank
{
    /// <summary><c>gossip cluster</c> sets it, and process k owns device k.</summary>
    public const string Variable = "GOSSIP_LOCAL_RANK";

    /// <summary>The variables of the rank and of the number of processes on a machine: of torchrun, Open MPI, MPICH and Slurm.</summary>
    private static readonly (string Rank, string Size)[] s_launchers =
    [
        ("LOCAL_RANK", "LOCAL_WORLD_SIZE"),
        ("OMPI_COMM_WORLD_LOCAL_RANK", "OMPI_COMM_WORLD_LOCAL_SIZE"),
        ("MPI_LOCALRANKID", "MPI_LOCALNRANKS"),
        ("SLURM_LOCALID", "SLURM_STEP_TASKS_PER_NODE"),
    ];

    /// <summary>With one of these, Slurm shows each task only its own cards.</summary>
    private static readonly string[] s_bindings = ["SLURM_GPUS_PER_TASK", "SLURM_GPU_BIND", "SLURM_TRES_BIND"];

    /// <summary>The devices that this process owns; all of them where it has no number.</summary>
    /// <exception cref="Core.InputException">A rank is no whole number.</exception>
    public static IReadOnlyList<T> Share<T>(IReadOnlyList<T> devices) => Share(devices, Environment.GetEnvironmentVariable);

    /// <summary>The same with other variables than those of this process.</summary>
    public static IReadOnlyList<T> Share<T>(IReadOnlyList<T> devices, Func<string, string?> valueOf)
    {
        if (RankIn(Variable) is { } own)
            return [devices[own % devices.Count]];
        if (s_bindings.Any(binding => valueOf(binding) is not null) && valueOf(s_launchers[0].Rank) is null)
            return devices;
        foreach ((string ofRank, string ofSize) in s_launchers)
        {
            int size = Sizes().Matches(valueOf(ofSize) ?? "").Max(match => int.Parse(match.Value, CultureInfo.InvariantCulture) as int?)
                ?? 0;
            int shares = Math.Min(size, devices.Count);
            if (shares > 0 && RankIn(ofRank) is { } rank)
                return [.. devices.Where((_, k) => k % shares == rank % shares)];
        }
        return devices;

        int? RankIn(string variable) =>
            valueOf(variable) is not { Length: > 0 } text ? null
            : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int rank) ? rank
            : throw Core.InputException.At(variable, $"'{text}'", "a whole number ≥ 0");
    }

    /// <summary>Slurm writes 4(x2),3 for two machines with four tasks, and one with three.</summary>
    [GeneratedRegex(@"\b[0-9]{1,9}\b")]
    private static partial Regex Sizes();
}
