using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Torch;
using Gossip.Torch.Devices;

namespace Gossip.Experiments.Doctor;

/// <summary>The checks of <c>gossip doctor</c>, in the order in which each needs the ones before it.</summary>
internal static class Examination
{
    /// <summary>The cure of a failure that no setting explains.</summary>
    public const string SendUs = "update the driver; if that does not help, send us the output of 'gossip doctor --json'";

    /// <summary>Runs the checks one by one, as they are asked for.</summary>
    /// <param name="device">A value of <c>problem.device</c>; null takes the experiment's GPUs, or else all GPUs.</param>
    /// <param name="experiment">The user's experiment; null takes a small built-in one.</param>
    /// <param name="stop">Ends it.</param>
    public static IEnumerable<Finding> Of(string? device, Experiment? experiment, CancellationToken stop)
    {
        device ??= (experiment?.Problem.Network?.Device ?? experiment?.Problem.Device) is { } own and not "cpu" ? own : null;
        bool takesAll = device is null;
        device ??= OperatingSystem.IsMacOS() ? "mps" : "round-robin";
        Libtorch.WantsGpu = device != "cpu";
        IReadOnlyList<string> devices = [];
        Finding libraries = Guarded("libraries", () => [Libraries(device)])[0];
        yield return libraries;
        if (!libraries.Passed)
            yield break;
        Finding seen =
            takesAll && Placement.Parse(Placement.Auto, "--device").IsCpu
                ? new("devices", "no GPU", $"{Placement.Seen(0)}. 'gossip doctor --device cpu' checks the CPU")
                : Guarded("devices", () => [Devices(device, out devices)])[0];
        yield return seen;
        if (!seen.Passed)
            yield break;

        PeakMemory peak = new(devices);
        // The memory is measured before the large built-in models take some.
        List<(string Name, Func<IEnumerable<Finding>> Check)> checks =
        [
            ("dadao", () => [RunTrials.Dadao(device, devices, stop)]),
            ("rows", () => devices.Except(["cpu"]).SelectMany(each => RowTrials.Agreement(each, stop))),
            ("busy share", () => RunTrials.Load(experiment, device, peak, stop)),
            ("actors", () => devices.Except(["cpu"]).SelectMany(each => RowTrials.BothActors(each, stop))),
            ("gradients", () => experiment is null ? [] : GradientTrials.Of(experiment, device, stop)),
            .. devices.SelectMany(GradientTrials.On).Select(trial => ("gradients", trial)),
        ];
        foreach (Finding finding in checks.SelectMany(check => Guarded(check.Name, check.Check)))
        {
            stop.ThrowIfCancellationRequested();
            yield return finding;
        }
    }

    private static Finding Libraries(string device)
    {
        Libtorch.Require("libtorch", device is "cpu" or Placement.Auto ? "torch" : device);
        string kind = Libtorch.HasCuda ? "CUDA" : "the CPU";
        if (Libtorch.Outside is { } folder)
            return new("libraries", $"libtorch {folder.Version} for {kind}, from {folder.Path}");
        string passedOver = string.Concat(
            LibtorchFolder
                .Found()
                .Where(found => !found.Fits)
                .Select(found => $"; PyTorch {found.Version} in {found.Path} is not version {LibtorchFolder.Series}x")
        );
        return new("libraries", $"libtorch {LibtorchPackage.Version} for {kind}, the program's own{passedOver}");
    }

    private static Finding Devices(string device, out IReadOnlyList<string> names)
    {
        Placement placement = Placement.Parse(device, "--device");
        names = placement.Names;
        string driver = !placement.IsCpu && CudaRuntime.Driver is { } version ? $"; the driver is for CUDA {version}" : "";
        return new("devices", (placement.Notes is [var note] ? note : string.Join(", ", names)) + driver);
    }

    /// <summary>Turns what a check throws into its finding. The product's own refusals have their cure after the problem.</summary>
    private static Finding[] Guarded(string name, Func<IEnumerable<Finding>> check)
    {
        try
        {
            return [.. check()];
        }
        catch (Exception error) when (error is InputException or RunFailedException)
        {
            string line = WithoutPointer(error.Message);
            // The advice after a list of devices is the cure, and the list is not.
            string mark =
                line.Contains("; libtorch sees ", StringComparison.Ordinal) || !line.Contains(", expected ", StringComparison.Ordinal)
                    ? "; "
                    : ", expected ";
            return
            [
                line.Split(mark, 2) is [var found, var cure]
                    ? new(name, found, mark == "; " ? cure : $"provide {cure}")
                    : new(name, line, SendUs),
            ];
        }
        catch (ExternalException error)
        {
            return [new(name, error.Message.Split('\n')[0], DeviceFaults.Behind(error)?.Cure ?? SendUs)];
        }
    }

    /// <summary>A refusal without its last words, which point to this command.</summary>
    private static string WithoutPointer(string line)
    {
        int pointer = line.LastIndexOf("'gossip doctor", StringComparison.Ordinal);
        return pointer < 0 ? line : line[..Math.Max(0, line.LastIndexOfAny(['.', ';', ','], pointer))];
    }
}
