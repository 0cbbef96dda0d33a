using System.Globalization;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Objectives.Programs;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Running;

/// <summary>
/// The trials on GPUs that complete the experiment of a launcher, which opens no device. Another process makes them as
/// <c>gossip run</c> would, and answers with two lines.
/// </summary>
internal static class DeviceTrials
{
    /// <summary>The device that <c>auto</c> stands for, and the sentence that tells why.</summary>
    public static (string Device, string Note) Choose(Experiment experiment)
    {
        string[] answer = experiment.Trials!(experiment, AutoDevice.Key);
        return (answer[0], answer[1]);
    }

    /// <inheritdoc cref="Tuning.Try"/>
    public static (double? Step, int Trials) Search(Experiment experiment, string key)
    {
        double[] answer = [.. experiment.Trials!(experiment, key).Select(line => double.Parse(line, CultureInfo.InvariantCulture))];
        return (Summary.Known(answer[0]), (int)answer[1]);
    }

    /// <summary>Makes the trials for a key in this process.</summary>
    public static string[] Answer(Experiment experiment, string key, SetupOptions options)
    {
        if (key == AutoDevice.Key)
            return TryDevices(experiment, options);
        experiment = experiment with { Auto = new() { PrefersGpus = true } };
        using Setup any = Setup.AsGiven(experiment.With(key, 1).InOneProcess(), options);
        (double? step, int trials) = Tuning.Try(experiment, key, any, options, Setup.AsGiven);
        return [(step ?? double.NaN).ToString(CultureInfo.InvariantCulture), trials.ToString(CultureInfo.InvariantCulture)];
    }

    /// <summary>Builds the experiment until the choice is made.</summary>
    private static string[] TryDevices(Experiment experiment, SetupOptions options)
    {
        using CancellationTokenSource isMade = new();
        AutoChoice choice = new() { Decided = isMade.Cancel };
        try
        {
            Setup.AsGiven(experiment.InOneProcess() with { Auto = choice }, options with { Stop = isMade.Token }).Dispose();
        }
        catch (OperationCanceledException)
        {
            // The rest, such as the optimum, is the launcher's work.
        }
        (string device, string note) = choice.Made!.Value;
        return [device, note];
    }
}
