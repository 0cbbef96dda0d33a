using Gossip.Experiments.Training;
using Gossip.Objectives.Programs;

namespace Gossip.Experiments.Running;

/// <summary>
/// The trials that the launcher of a cluster leaves to a process with the GPUs. That process gets the text of the experiment, and does
/// what <c>gossip run</c> would do. Each request has its two ends here.
/// </summary>
internal static class RemoteTuning
{
    /// <summary>The device that <c>auto</c> stands for, and the sentence that tells why.</summary>
    public static (string Device, string Note) Choose(IDeviceProcesses processes, Experiment experiment) =>
        processes.Ask(DeviceRequest.ChooseDevice, 0, to => Write(to, experiment), from => (from.ReadString(), from.ReadString()));

    public static Func<Action<BinaryWriter>> ServeChoice(BinaryReader from, SetupOptions options)
    {
        Func<Experiment> read = Read(from);
        return () =>
        {
            (string device, string note) = Try(read(), options);
            return to =>
            {
                to.Write(device);
                to.Write(note);
            };
        };
    }

    /// <inheritdoc cref="Tuning.Try"/>
    public static (double? Step, int Trials) Search(IDeviceProcesses processes, Experiment experiment, string key)
    {
        return processes.Ask(DeviceRequest.SearchStep, 0, WriteRequest, from => (Summary.Known(from.ReadDouble()), from.ReadInt32()));

        void WriteRequest(BinaryWriter to)
        {
            Write(to, experiment);
            to.Write(key);
        }
    }

    public static Func<Action<BinaryWriter>> ServeSearch(BinaryReader from, SetupOptions options)
    {
        (Func<Experiment> read, string key) = (Read(from), from.ReadString());
        return () =>
        {
            Experiment experiment = read() with { Auto = new() { PrefersGpus = true } };
            using Setup any = Setup.AsGiven(experiment.With(key, 1).InOneProcess(), options);
            (double? step, int trials) = Tuning.Try(experiment, key, any, options, Setup.AsGiven);
            return to =>
            {
                to.Write(step ?? double.NaN);
                to.Write(trials);
            };
        };
    }

    /// <summary>Builds the experiment until the choice is made.</summary>
    private static (string Device, string Note) Try(Experiment experiment, SetupOptions options)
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
        return choice.Made!.Value;
    }

    private static void Write(BinaryWriter to, Experiment experiment)
    {
        string path = Path.GetFullPath(experiment.Source.Name);
        to.Write(path);
        to.Write(experiment.ResolvedFor(Path.GetDirectoryName(path)!));
    }

    private static Func<Experiment> Read(BinaryReader from)
    {
        (string path, string text) = (from.ReadString(), from.ReadString());
        return () => Experiment.Parse(text, path);
    }
}
