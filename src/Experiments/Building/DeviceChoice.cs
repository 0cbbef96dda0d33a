using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Gossip.Experiments.Config.Earlier;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Streams;
using Gossip.Torch.LinearLosses;

namespace Gossip.Experiments.Building;

/// <summary>From <c>problem.device</c> to the devices of linear losses. Runs on the CPU never load the project Torch.</summary>
internal static class DeviceChoice
{
    public const string Cpu = "cpu";

    /// <summary>The devices; null for the CPU.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="firstNode">A node of this process, whose device is checked.</param>
    public static ILinearDevices? OfLinear(Experiment experiment, int firstNode) =>
        experiment.Problem.Device is null or Cpu || experiment.OnlyMeasures ? null : Open(experiment, firstNode);

    /// <summary>The table of a stream with its devices, and their notes.</summary>
    public static TableReader? For(Experiment experiment, TableReader? table, int firstNode)
    {
        if (table is null || OfLinear(experiment, firstNode) is not { } devices)
            return table;
        return table.Loss is HalvedLoss
            ? throw experiment.Refusal("problem.device", "cpu: this file is of the first release, whose loss was halved")
            : table with
            {
                Devices = devices,
                Notes = [.. table.Notes, .. devices.Notes],
            };
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    [SuppressMessage("Performance", "CA1859", Justification = "A type of the project Torch in the signature would load it in every run.")]
    private static ILinearDevices Open(Experiment experiment, int firstNode)
    {
        string place = experiment.Place("problem", "device");
        LinearDevices devices = new(experiment.Problem.Device!, place, experiment.Problem.Deterministic ?? true, firstNode);
        foreach (string note in devices.Notes)
            experiment.DeviceNotes?.Add(note);
        return devices;
    }
}
