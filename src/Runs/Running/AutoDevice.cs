using Gossip.Experiments;
using Gossip.Objectives.Programs;
using Gossip.Runs.Building;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>Replaces <c>problem.device: auto</c> by the device that it stands for, so that the stored experiment repeats the run.</summary>
internal static class AutoDevice
{
    public const string Key = "problem.device";

    /// <summary>Readies the choice, which is made while the problem is built.</summary>
    public static Experiment Before(Experiment experiment, SetupOptions? options)
    {
        if (DeviceChoice.Of(experiment) != AutoChoice.Word)
            return experiment;
        if (options?.Folder is { } folder)
            return AsStored(experiment, folder[RunFolder.Experiment]);
        return experiment.Trials is not null && DeviceChoice.WhyNoGpu(experiment) is { } why
            ? Named(experiment, DeviceChoice.Cpu, why)
            : experiment with
            {
                Auto = new(),
            };
    }

    /// <summary>A launcher opens no device. It has the choice made for all its processes, once the experiment leaves nothing else open.</summary>
    public static Experiment ForProcesses(Experiment experiment)
    {
        if (experiment is not { Trials: not null, Auto.PrefersGpus: false } || DeviceChoice.Of(experiment) != AutoChoice.Word)
            return experiment;
        (string device, string note) = DeviceTrials.Choose(experiment);
        return Named(experiment, device, note);
    }

    /// <summary>The experiment whose text names the chosen device.</summary>
    public static Experiment After(Experiment experiment) =>
        experiment.Auto is { PrefersGpus: false, Made: var (device, _) } && DeviceChoice.Of(experiment) == AutoChoice.Word
            ? experiment with
            {
                Source = experiment.With(Key, device).Source,
            }
            : experiment;

    /// <summary>A run goes on where it began. Only earlier releases have stored the word, and they took a GPU wherever there was one.</summary>
    private static Experiment AsStored(Experiment experiment, string file)
    {
        string device = File.Exists(file) ? DeviceChoice.Of(Experiment.Read(file)) : AutoChoice.Word;
        return device == AutoChoice.Word ? experiment with { Auto = new() { PrefersGpus = true } } : experiment.With(Key, device);
    }

    private static Experiment Named(Experiment experiment, string device, string note) =>
        experiment.With(Key, device) with
        {
            Choices = [.. experiment.Choices, note],
        };
}
