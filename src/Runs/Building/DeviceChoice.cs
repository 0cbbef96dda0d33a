using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Streams;
using Gossip.Torch.LinearLosses;

namespace Gossip.Runs.Building;

/// <summary>From <c>problem.device</c> to the devices of linear losses. Runs on the CPU never load the project Torch.</summary>
internal static class DeviceChoice
{
    public const string Cpu = "cpu";

    /// <summary>The value of <c>problem.device</c>, for networks and linear losses.</summary>
    public static string Of(Experiment experiment) => experiment.Problem.Network?.Device ?? experiment.Problem.Device ?? Cpu;

    /// <summary>The rows of a gradient; null for all.</summary>
    public static int? BatchOf(Experiment experiment) =>
        experiment.Problem.Stream?.Batches.Max() ?? experiment.Profile.Local?.Batch ?? experiment.Problem.Batch;

    /// <summary>Why <c>auto</c> finds no GPU; null where it finds one. This opens no device.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static string? WhyNoGpu(Experiment experiment)
    {
        bool needsFloat64 = experiment.Problem is { IsSingle: false, Network: not { Type: "float32" } };
        Torch.Placement seen = Torch.Placement.Parse(Torch.Placement.Auto, experiment.Place("problem", "device"), needsFloat64);
        return seen.IsCpu ? seen.Notes[0] : null;
    }

    /// <summary>Refuses a device for a linear loss that this machine lacks, before a launcher writes anything. This opens no device.</summary>
    public static void RequireOfLinear(Experiment experiment)
    {
        if (experiment.Problem is { Device: not (null or Cpu or AutoChoice.Word), Network: null, Program: null })
            _ = Open(experiment, own: null);
    }

    /// <summary>The devices; null for the CPU.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="own">The nodes of a cluster's process; null for all.</param>
    public static ILinearDevices? OfLinear(Experiment experiment, IReadOnlyList<int>? own) =>
        experiment.Problem.Device is null or Cpu || experiment.OnlyMeasures ? null : Open(experiment, own);

    /// <summary>The table of a stream with its devices, and their notes.</summary>
    public static TableReader? For(Experiment experiment, TableReader? table, IReadOnlyList<int>? own)
    {
        if (table is null || OfLinear(experiment, own) is not { } devices)
            return table;
        // The first rows make the choice and the notes. They would be uploaded only if they were used.
        devices.Hold(new(table.Table, experiment.Problem.Stream!.OfRows!, table.Loss.DimensionFor(1)), own?[0] ?? 0);
        return table with { Devices = devices, Notes = [.. table.Notes, .. devices.Notes] };
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    [SuppressMessage("Performance", "CA1859", Justification = "A type of the project Torch in the signature would load it in every run.")]
    private static ILinearDevices Open(Experiment experiment, IReadOnlyList<int>? own)
    {
        string place = experiment.Place("problem", "device");
        ProblemSettings problem = experiment.Problem;
        return new LinearDevices(problem.Device!, place, problem.Deterministic ?? true, own, problem.IsSingle, experiment.Kept)
        {
            Auto = experiment.Auto ?? new(),
            Batch = BatchOf(experiment),
            Noted = note => experiment.DeviceNotes?.Add(note),
        };
    }
}
